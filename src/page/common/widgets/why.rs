//! The *Why?* card: the rule behind a decision, and the numbers that were compared.

use super::citation::citation;
use raftglass_text::panels::events as text;
use raftglass_view::common::why::{Card, Compared};
use yew::{Html, classes, html};

/// Renders the Raft rule behind a server's decision, and the values that it compared.
pub fn reason(card: &Card) -> Html {
    html! {
        <>
            <p class="why-rule"><b>{ card.server.to_string() }</b><strong>{ card.rule.name }</strong></p>
            if !card.rule.section.is_empty() {
                <p class="why-section">{ citation(card.rule.section) }</p>
            }
            <p class="why-says">{ card.rule.says }</p>
            if !card.compared.is_empty() {
                { comparison(&card.sides, &card.compared) }
            }
        </>
    }
}

/// Renders the values behind a decision. Comparisons have the names of the two `sides` as column headings.
/// Single values get a separate table, because screen readers apply a column's heading to all cells below it.
pub fn comparison(sides: &(String, String), lines: &[Compared]) -> Html {
    let groups = lines.chunk_by(|one, next| one.is_comparison() == next.is_comparison());
    html! { <div class="why-values">{ for groups.map(|group| table(sides, group)) }</div> }
}

fn table((one, other): &(String, String), lines: &[Compared]) -> Html {
    html! {
        <table class="why-compared">
            if lines.iter().all(Compared::is_comparison) {
                <caption class="unseen">{ text::COMPARED }</caption>
                <thead><tr><td></td><th scope="col">{ one }</th><td></td><th scope="col">{ other }</th></tr></thead>
            }
            <tbody>{ for lines.iter().map(line) }</tbody>
        </table>
    }
}

fn line(line: &Compared) -> Html {
    let Compared { name, one, sign, other, decides } = line;
    html! {
        <tr class={classes!(decides.then_some("decides"))}>
            <th scope="row">
                { name }
                if *decides {
                    <span class="unseen">{" "}{ text::DECIDED }</span>
                }
            </th>
            <td>{ one }</td>
            if line.is_comparison() {
                <td class="sign-of">{ *sign }</td>
                <td>{ other }</td>
            }
        </tr>
    }
}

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

/// Renders the values that a decision compared as a table, with the names of the two sides as column
/// headings.
pub fn comparison((one, other): &(String, String), lines: &[Compared]) -> Html {
    html! {
        <table class="why-compared">
            <caption class="unseen">{ text::COMPARED }</caption>
            <thead><tr><td></td><th scope="col">{ one }</th><td></td><th scope="col">{ other }</th></tr></thead>
            <tbody>{ for lines.iter().map(line) }</tbody>
        </table>
    }
}

fn line(line: &Compared) -> Html {
    let Compared { name, one, sign, other, decides } = line;
    // A value without a counterpart spans the whole row.
    let single_value = sign.is_empty() && other.is_empty();
    html! {
        <tr class={classes!(decides.then_some("decides"))}>
            <th scope="row">
                { name }
                if *decides {
                    <span class="unseen">{" "}{ text::DECIDED }</span>
                }
            </th>
            if single_value {
                <td colspan="3" class="alone">{ one }</td>
            } else {
                <><td>{ one }</td><td class="sign-of">{ *sign }</td><td>{ other }</td></>
            }
        </tr>
    }
}

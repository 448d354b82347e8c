//! Draws the logs of exam questions as coloured entries: in sentences, and in the table of servers.

use raftglass_exam::Table;
use raftglass_practice::{Prompt, Question};
use raftglass_raft::Term;
use raftglass_text::learn::practice::log_markup::{Segment, segments, spoken};
use raftglass_view::common::views::term_colour;
use yew::{Html, html};

/// Renders a sentence whose logs were marked by [`raftglass_text::learn::practice::log_markup::with_marked_logs`].
pub fn sentence(text: &str) -> Html {
    let segment = |segment| match segment {
        Segment::Text(text) => Html::from(text),
        Segment::Log(log) => html! {
            <span class="drawn-log" role="img" aria-label={spoken(&log)}>{ for log.iter().copied().map(entry) }</span>
        },
    };
    segments(text).map(segment).collect()
}

/// Renders an entry as a box in the colour of its term. Term 0 gives an empty box, for a missing entry.
fn entry(term: Term) -> Html {
    labelled_entry(term, if term == Term::ZERO { "–".to_owned() } else { term.to_string() })
}

/// Renders `text` as a box in the colour of `term`.
pub fn labelled_entry(term: Term, text: String) -> Html {
    html! { <span class={format!("drawn-entry term-{}", term_colour(term))}>{ text }</span> }
}

/// Renders the table of a question's servers or message delays, if it has one.
pub fn table(question: &Question) -> Option<Html> {
    let Table { heads, rows } = Table::of(question)?;
    // The columns of log entries come last, and have indexes as their headers.
    let first_entry = heads.iter().take_while(|head| !head.starts_with('1')).count();
    let cell = |(column, text): (usize, &String)| match text.parse() {
        _ if column < first_entry => html! { <td class="value">{ text }</td> },
        Ok(term) => html! { <td>{ entry(Term(term)) }</td> },
        Err(_) => html! { <td></td> },
    };
    let row = |(name, cells): &(String, Vec<String>)| {
        html! { <tr><th scope="row">{ name }</th>{ for cells.iter().enumerate().map(cell) }</tr> }
    };
    Some(html! {
        <table class={matches!(question.asked, Prompt::Timing(_)).then_some("delays")}>
            <tr><td></td>{ for heads.iter().map(|head| html! { <th scope="col">{ head }</th> }) }</tr>
            { for rows.iter().map(row) }
        </table>
    })
}

//! Renders the question sheet and answer key for questions generated from a trace, using the trace's server
//! names.

use super::answer_table::answer_table;
use super::points;
use super::print::{answer_html, numbered, page, question_html, sheet_section};
use raftglass_practice::{QuestionKind, Seed, Traced};
use raftglass_raft::ServerId;
use raftglass_text::Numbering;
use raftglass_text::common::html_escaping::escaped;
use raftglass_text::learn::exams as labels;
use raftglass_trace::Trace;

/// Renders the question sheet for questions about a trace as an HTML document. The seed is omitted.
#[must_use]
pub fn traced_sheet(trace: &Trace, questions: &[Traced]) -> String {
    let item = |traced: &Traced| {
        let logs = if traced.question.name.kind == QuestionKind::Message {
            ""
        } else {
            labels::JUST_BEFORE.as_str()
        };
        const ASSUMED: &str = "<p class=\"assumed\">";
        let about = format!("{ASSUMED}{} {} ", trace_location(trace, traced), escaped(logs));
        with_trace_names(trace, traced, &question_html(&traced.question)).replacen(ASSUMED, &about, 1)
    };
    let total_points = questions.iter().map(|traced| points(&traced.question)).sum();
    page(
        &labels::TITLE,
        &sheet_section(&labels::TITLE, total_points, &numbered(None, questions.iter().map(item))),
    )
}

/// Renders the answer key for questions about a trace as an HTML document, with the seed, a table of the
/// answers and explanations.
#[must_use]
pub fn traced_key(trace: &Trace, questions: &[Traced], seed: Seed) -> String {
    let item = |traced: &Traced| {
        format!(
            "{}<br>{}",
            with_trace_names(trace, traced, &answer_html(&traced.question, "", true)),
            trace_location(trace, traced)
        )
    };
    let seed = escaped(&labels::seed_of_trace(seed.number()));
    let marking = escaped(&labels::MARKING);
    let row = questions.iter().map(|traced| traced.question.clone()).collect();
    let table = answer_table(&[(labels::ANSWER_ROW.to_string(), row)]);
    let answers = numbered(None, questions.iter().map(item));
    page(
        &labels::KEY,
        &format!("<h1>{}</h1>\n<p>{seed}</p>\n<p>{marking}</p>\n{table}{answers}", escaped(&labels::KEY)),
    )
}

/// Returns the line number and description of the question's trace event, as HTML. A note follows if
/// the traced program numbers its entries differently from the question.
fn trace_location(trace: &Trace, Traced { test, event, .. }: &Traced) -> String {
    let Some(test) = trace.tests.get(*test) else { return String::new() };
    let line = test.events.get(*event).map(|event| labels::at_line(trace, test, event));
    escaped(&line.into_iter().chain(Numbering::of(trace).note()).collect::<Vec<_>>().join(" "))
}

/// Replaces the server names in `html` with those of the trace.
fn with_trace_names(trace: &Trace, traced: &Traced, html: &str) -> String {
    let name =
        |(number, server): (u8, &ServerId)| Some((ServerId::new(number)?, escaped(&trace.name_of(*server))));
    let names = (1..).zip(&traced.servers).filter_map(name).collect();
    Trace::with_names(names).rename(html)
}

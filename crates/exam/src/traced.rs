//! Questions about the run of another Raft, to print: its servers are called as in the trace.

use super::points;
use super::print::{answer, asked, numbered, page, section_of};
use raftglass_practice::{Kind, Seed, Traced};
use raftglass_raft::ServerId;
use raftglass_text::exams as labels;
use raftglass_text::markup::escaped;
use raftglass_trace::Trace;

/// The sheet, which does not have the seed.
#[must_use]
pub fn traced_sheet(trace: &Trace, questions: &[Traced]) -> String {
    let one = |traced: &Traced| {
        let logs = if traced.question.name.kind == Kind::Message { "" } else { labels::JUST_BEFORE.say() };
        const ASSUMED: &str = "<p class=\"assumed\">";
        let about = format!("{ASSUMED}{} {} ", place(trace, traced), escaped(logs));
        renamed(trace, traced, &asked(&traced.question)).replacen(ASSUMED, &about, 1)
    };
    let all = questions.iter().map(|traced| points(&traced.question)).sum();
    page(&labels::TITLE, &section_of(&labels::TITLE, all, &numbered(None, questions.iter().map(one))))
}

/// The right answers with their reasons, and the seed.
#[must_use]
pub fn traced_key(trace: &Trace, questions: &[Traced], seed: Seed) -> String {
    let one = |traced: &Traced| {
        format!("{}<br>{}", renamed(trace, traced, &answer(&traced.question, "")), place(trace, traced))
    };
    let seed = escaped(&labels::seed_of_trace(seed.number()));
    let marking = escaped(&labels::MARKING);
    let answers = numbered(None, questions.iter().map(one));
    page(
        &labels::KEY,
        &format!("<h1>{}</h1>\n<p>{seed}</p>\n<p>{marking}</p>\n{answers}", escaped(&labels::KEY)),
    )
}

/// The line of the trace, with what happens there.
fn place(trace: &Trace, Traced { test, event, .. }: &Traced) -> String {
    let Some(test) = trace.tests.get(*test) else { return String::new() };
    escaped(&test.events.get(*event).map(|event| labels::at_line(trace, test, event)).unwrap_or_default())
}

/// A part of the page with the servers' names of the trace.
fn renamed(trace: &Trace, traced: &Traced, html: &str) -> String {
    let name =
        |(number, server): (u8, &ServerId)| Some((ServerId::new(number)?, escaped(&trace.name_of(*server))));
    let names = (1..).zip(&traced.servers).filter_map(name).collect();
    Trace::with_names(names).rename(html)
}

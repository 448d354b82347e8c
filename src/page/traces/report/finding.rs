//! The verdict on a test in a trace: its first fault, the values that show it, and where to look for its
//! cause.

use crate::page::common::message::Msg;
use crate::page::common::message::imports::TraceMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::why::comparison;
use raftglass_text::learn::lessons::Lesson;
use raftglass_text::write_raft::results::{capitalized, sentence};
use raftglass_text::{Label, learn, traces as text};
use raftglass_trace::{
    Event, Fault, FaultPlace, Judgement, LabReport, OldVote, Test, TestOutcome, Trace, old_vote,
};
use raftglass_view::traces::{comparisons, lesson};
use yew::{Callback, Html, html};

/// Renders the verdict on a test: the lab's if it failed there, or else how it ended, any hangs, and its first fault if it has one.
pub fn verdict(trace: &Trace, test: &Test, judgement: &Judgement) -> Html {
    if let Some(LabReport { failure: Some(failure), remarks, .. }) = &test.report {
        return html! {
            <>
                <p class="found at-fault">{ sentence(failure) }</p>
                { for remarks.iter().map(|remark| html! { <p class="found-remark">{ sentence(remark) }</p> }) }
            </>
        };
    }
    let outcome = test.outcome(judgement);
    // The list of tests already shows the tester's result beside an error.
    let ending = text::ending(trace, test, judgement)
        .filter(|_| outcome != TestOutcome::Wrong || !test.failure_messages.is_empty());
    let hangs = test.judged_hangs().map(|(hang, is_lasting)| text::judged_hang(trace, hang, is_lasting));
    let open =
        ending.into_iter().chain(hangs).chain(text::not_judged(trace, test, judgement, text::Locator::Line));
    html! {
        <>
            { for open.map(|text| html! { <p class="found is-open">{ text }</p> }) }
            if let Some((event, fault)) = judgement.fault() {
                <p class="hint">{ heading(fault, test.is_harmless(judgement, fault)) }</p>
                <p class="found at-fault">{ text::finding(trace, test, &test.events[event], fault, text::Locator::Line).sentence }</p>
            }
            if outcome == TestOutcome::Ok {
                <p class="found">{ text::ok_verdict(test, judgement) }</p>
            } else if let Some(unchecked) = text::unchecked(judgement).filter(|_| outcome == TestOutcome::Harmless) {
                <p class="hint">{ unchecked }</p>
            }
        </>
    }
}

fn heading(fault: &Fault, is_harmless: bool) -> Label {
    match fault.place() {
        FaultPlace::Liveness => text::STEP_MISSING,
        _ if is_harmless => text::HARMLESS_STEP,
        _ => text::FIRST_WRONG,
    }
}

/// Renders the evidence for a test's first fault, and the hints.
pub fn details(trace: &Trace, file: &str, test: &Test, judgement: &Judgement, on: &Callback<Msg>) -> Html {
    let fault = judgement.fault().and_then(|(event, fault)| Some((test.events.get(event)?, fault)));
    html! {
        <>
            if let Some(fault) = fault {
                { view_fault(trace, test, file, fault, old_vote(test, judgement), on) }
                <p class="hint">{ if test.is_harmless(judgement, fault.1) { text::HARMLESS } else { text::CORRECT_FIRST } }</p>
            }
            if let Some(report) = test.report.as_ref().filter(|report| report.failure.is_some()) {
                <div class="found-story">{ for report.story.iter().map(|line| story_line(line)) }</div>
            } else {
                { for text::hints(trace, test, judgement).into_iter().map(|hint| html! { <p>{ hint }</p> }) }
            }
            if test.may_fail_in_service(judgement) {
                <p class="found-at">{ for text::SERVICE_LESSONS.into_iter().filter_map(Lesson::named).map(lesson_link) }</p>
            }
        </>
    }
}

fn story_line(line: &str) -> Html {
    match line.starts_with(' ') {
        true => html! { <p class="found-step">{ line.trim_start() }</p> },
        false => html! { <p>{ capitalized(line) }</p> },
    }
}

/// Renders a link that opens `lesson` in a new tab, so that the trace stays open.
fn lesson_link(lesson: &Lesson) -> Html {
    html! { <a href={format!("?lesson={}", lesson.name)} target="_blank">{ learn::lesson_title(&lesson.title) }</a> }
}

fn view_fault(
    trace: &Trace,
    test: &Test,
    file: &str,
    (event, fault): (&Event, &Fault),
    stale_vote: Option<OldVote>,
    on: &Callback<Msg>,
) -> Html {
    let section = text::finding(trace, test, event, fault, text::Locator::Line).section;
    let numbers = comparisons(trace, fault);
    // The lesson for `NotElected` only applies if a vote from an earlier term was counted.
    let lesson = lesson(fault).filter(|_| stale_vote.is_some() || !matches!(fault, Fault::NotElected { .. }));
    // The lesson for `AppliedEarly` is about a follower.
    let lesson = lesson.filter(|_| !test.applies_as_leader(event, fault));
    html! {
        <>
            if let Some(stale_vote) = stale_vote {
                <p class="found-cause">
                    { text::old_vote(trace, &stale_vote) }{ " " }
                    { Button::new(text::SHOW_VOTE, TraceMsg::SelectEvent(stale_vote.event).into()).view(on) }
                </p>
            }
            if let Some((_, cause)) = text::loss(trace, fault, text::Locator::Line) {
                <p class="found-cause">{ cause }</p>
            }
            <p class="found-at">
                <strong>{ text::line_of(event.line, file) }</strong>
                <span>{ text::place_in_code(event, fault) }</span>
                { citation(section) }
                { for lesson.map(lesson_link) }
            </p>
            if !numbers.is_empty() {
                <div class="found-numbers">{ for numbers.iter().map(|item| comparison(&item.sides, &item.lines)) }</div>
            }
        </>
    }
}

//! The verdict on a test in a trace: its first fault, the values that show it, and where to look for its
//! cause.

use crate::page::message::Msg;
use crate::page::message::imports::TraceMsg;
use crate::page::widgets::buttons::Button;
use crate::page::widgets::citation::citation;
use crate::page::widgets::why::comparison;
use raftglass_text::{Sentence, status_and_search_labels, traces as words};
use raftglass_trace::{Event, Fault, FaultPlace, Judgement, OldVote, Test, Trace, old_vote};
use raftglass_view::shell::trace::{comparisons, lesson};
use yew::{Callback, Html, html};

/// Renders the verdict on a test: its first fault if it has one, and any hangs.
pub fn finding(trace: &Trace, file: &str, test: &Test, judgement: &Judgement, on: &Callback<Msg>) -> Html {
    let summary = match judgement.fault().and_then(|(event, fault)| Some((test.events.get(event)?, fault))) {
        Some(wrong) => view_fault(trace, file, wrong, old_vote(test, judgement), on),
        None => view_no_fault(trace, test, judgement),
    };
    html! { <>{ summary }{ for test.hangs.iter().map(|hang| html! { <p>{ words::hang(trace, hang) }</p> }) }</> }
}

fn view_no_fault(trace: &Trace, test: &Test, judgement: &Judgement) -> Html {
    let not_judged = words::not_judged(trace, test, judgement);
    let failure_reason = words::why_failed(trace, test, judgement);
    let is_inconclusive = not_judged.is_some() || failure_reason.is_some() || !test.hangs.is_empty();
    let class = if is_inconclusive { "found is-open" } else { "found" };
    let sentence = not_judged.unwrap_or_else(|| words::nothing_wrong(test.events.len(), judgement.unsure));
    html! {
        <>
            <p {class}>{ sentence }</p>
            if let Some(failure_reason) = failure_reason {
                <p>{ failure_reason }</p>
            }
        </>
    }
}

fn view_fault(
    trace: &Trace,
    file: &str,
    (event, fault): (&Event, &Fault),
    stale_vote: Option<OldVote>,
    on: &Callback<Msg>,
) -> Html {
    let Sentence { sentence, section } = words::fault(trace, fault);
    let numbers = comparisons(trace, fault);
    let heading =
        if fault.place() == FaultPlace::Liveness { words::STEP_MISSING } else { words::FIRST_WRONG };
    // The lesson for `NotElected` only applies if a vote from an earlier term was counted.
    let lesson = lesson(fault).filter(|_| stale_vote.is_some() || !matches!(fault, Fault::NotElected { .. }));
    html! {
        <>
            <p class="hint">{ heading }</p>
            <p class="found at-fault">{ sentence }</p>
            if let Some(stale_vote) = stale_vote {
                <p class="found-cause">
                    { words::old_vote(trace, &stale_vote) }{ " " }
                    { Button::new(words::SHOW_VOTE, TraceMsg::SelectEvent(stale_vote.event).into()).view(on) }
                </p>
            }
            <p class="found-at">
                <strong>{ words::line_of(event.line, file) }</strong>
                <span>{ words::place_in_code(event, fault) }</span>
                { citation(section) }
                if let Some(lesson) = lesson {
                    // Opens in a new tab, so that the trace stays open.
                    <a href={format!("?lesson={}", lesson.name)} target="_blank">{ status_and_search_labels::lesson(&lesson.title) }</a>
                }
            </p>
            if !numbers.is_empty() {
                <div class="found-numbers">{ for numbers.iter().map(|item| comparison(&item.sides, &item.lines)) }</div>
            }
            <p class="hint">{ words::CORRECT_FIRST }</p>
        </>
    }
}

//! The verdict on a test: its first mistake, the numbers that show it, and where to look for its cause.

use crate::page::message::Msg;
use crate::page::message::arrivals::TraceMsg;
use crate::page::widgets::buttons::Button;
use crate::page::widgets::cited::cited;
use crate::page::widgets::why::comparison;
use raftglass_text::{Sentence, hints, traces as words};
use raftglass_trace::{Event, Fault, FaultPlace, Judgement, OldVote, Test, Trace, old_vote};
use raftglass_view::shell::trace::{comparisons, lesson};
use yew::{Callback, Html, html};

pub fn finding(trace: &Trace, file: &str, test: &Test, judgement: &Judgement, on: &Callback<Msg>) -> Html {
    let found = match judgement.fault().and_then(|(event, fault)| Some((test.events.get(event)?, fault))) {
        Some(wrong) => mistake(trace, file, wrong, old_vote(test, judgement), on),
        None => no_mistake(trace, test, judgement),
    };
    html! { <>{ found }{ for test.hangs.iter().map(|hang| html! { <p>{ words::hang(trace, hang) }</p> }) }</> }
}

fn no_mistake(trace: &Trace, test: &Test, judgement: &Judgement) -> Html {
    let not_judged = words::not_judged(trace, test, judgement);
    let why = words::why_failed(trace, test, judgement);
    let is_open = not_judged.is_some() || why.is_some() || !test.hangs.is_empty();
    let class = if is_open { "found is-open" } else { "found" };
    let sentence = not_judged.unwrap_or_else(|| words::nothing_wrong(test.events.len(), judgement.unsure));
    html! {
        <>
            <p {class}>{ sentence }</p>
            if let Some(why) = why {
                <p>{ why }</p>
            }
        </>
    }
}

fn mistake(
    trace: &Trace,
    file: &str,
    (event, fault): (&Event, &Fault),
    old: Option<OldVote>,
    on: &Callback<Msg>,
) -> Html {
    let Sentence { sentence, section } = words::fault(trace, fault);
    let numbers = comparisons(trace, fault);
    let above = if fault.place() == FaultPlace::Liveness { words::STEP_MISSING } else { words::FIRST_WRONG };
    // An earlier vote that was counted is what this lesson is about.
    let lesson = lesson(fault).filter(|_| old.is_some() || !matches!(fault, Fault::NotElected { .. }));
    html! {
        <>
            <p class="hint">{ above }</p>
            <p class="found at-fault">{ sentence }</p>
            if let Some(old) = old {
                <p class="found-cause">
                    { words::old_vote(trace, &old) }{ " " }
                    { Button::new(words::SHOW_VOTE, TraceMsg::SelectEvent(old.event).into()).view(on) }
                </p>
            }
            <p class="found-at">
                <strong>{ words::line_of(event.line, file) }</strong>
                <span>{ words::place_in_code(event, fault) }</span>
                { cited(section) }
                if let Some(lesson) = lesson {
                    // Beside the trace, which stays open.
                    <a href={format!("?lesson={}", lesson.name)} target="_blank">{ hints::lesson(&lesson.title) }</a>
                }
            </p>
            if !numbers.is_empty() {
                <div class="found-numbers">{ for numbers.iter().map(|one| comparison(&one.sides, &one.lines)) }</div>
            }
            <p class="hint">{ words::CORRECT_FIRST }</p>
        </>
    }
}

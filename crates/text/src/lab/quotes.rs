//! Quotes the requests and replies behind a failure from the run's trace.

use crate::traces::Locator;
use raftglass_lab::{Assessment, Failure, Review, WrongStep};
use raftglass_trace::{EventKind, Fault, Json};
use std::collections::BTreeSet;

/// Number of characters that are kept at each end of a long message. Its entries are usually in the middle.
const KEPT_CHARS: usize = 130;

/// Quotes the calls behind the failure: a heading, and indented items. `delivered` is the number of the call that a
/// schedule's deciding step delivers, if any.
pub(super) fn deciding_calls(
    assessment: &Assessment<'_>,
    trace: &str,
    delivered: Option<u64>,
    locator: Locator,
) -> Vec<String> {
    let Some(review) = assessment.review else { return Vec::new() };
    let mut calls = review.test().into_iter().flat_map(|test| test.calls());
    let delivered = delivered.and_then(|number| calls.find(|(_, call)| call.number == Some(number)));
    let mut lines = BTreeSet::from_iter(delivered.map(|(event, _)| event.line));
    if let Some(step) = assessment.unsafe_cause().or_else(|| review.unsafe_step()) {
        let needs_input = lines.is_empty();
        lines.extend(last_input(review, step).filter(|_| needs_input));
        lines.insert(step.line);
        if let Fault::Answer { earlier, .. }
        | Fault::LostLog { earlier, .. }
        | Fault::SecondVote { earlier, .. } = step.fault
        {
            lines.extend(earlier.map(|earlier| earlier.loss.map_or(earlier.line, |loss| loss.line)));
        }
    } else if let Some(failure) = assessment.failure.filter(|failure| failure.is_lack_of_progress())
        && let Some((accepted, rejected)) = review.repeated_rejection()
    {
        // A stall's hint already quotes the rejection.
        let has_hint = matches!(failure, Failure::Stall(_)) && accepted.is_none();
        let heading = t!(
            "a follower keeps rejecting its leader at one index. Its last acceptance, if any, and its last rejection:"
        );
        return block(heading, trace, accepted.into_iter().chain((!has_hint).then_some(rejected)), locator);
    }
    block(t!("the messages behind this, as they were sent:"), trace, lines.into_iter(), locator)
}

/// Returns the line of the last message that a server received before a wrong commit, apply or election.
fn last_input(review: &Review, step: WrongStep<'_>) -> Option<usize> {
    let (events, server) = (&review.test()?.events, step.fault.server());
    let event = events.get(step.event)?;
    let time = event.call().map_or(event.time, |call| call.sent);
    let time = match step.fault {
        // A commit shows only in the next request, but its apply is immediate.
        Fault::NotCommitted { says, .. } => {
            let is_apply = |kind: &EventKind| matches!(kind, EventKind::Apply { server: at, index, .. } if (*at, *index) == (server, says.0));
            events.iter().rfind(|event| event.time <= time && is_apply(&event.what))?.time
        }
        Fault::NotElected { .. }
        | Fault::SecondLeader { .. }
        | Fault::AppliedEarly { .. }
        | Fault::OtherCommand { .. } => time,
        _ => return None,
    };
    review.last_received(server, time)
}

fn block(heading: &str, trace: &str, lines: impl Iterator<Item = usize>, locator: Locator) -> Vec<String> {
    let items: Vec<String> = lines.filter_map(|line| quote(trace, line, locator)).flatten().collect();
    (!items.is_empty()).then(|| heading.to_owned()).into_iter().chain(items).collect()
}

/// Quotes the request and the reply in a line of the trace. Returns `None` if it has no call.
fn quote(trace: &str, line: usize, locator: Locator) -> Option<Vec<String>> {
    let (call, _) = Json::read(trace.lines().nth(line.checked_sub(1)?)?)?;
    let server = |name| call.get(name)?.as_u64().map(|number| format!("S{number}"));
    let message = |name| call.field(name).map(|field| shortened(field.raw));
    let (from, to) = (server("from")?, server("at").or_else(|| server("to"))?);
    let (rpc, args) = (super::shorten(call.get("rpc")?.as_str()?), message("args")?);
    let place = locator.place(line);
    let request = t!("  {from} to {to} {place}: {rpc} {args}", from, to, place, rpc, args);
    let reply = message("reply").map(|reply| t!("    {to} replies {reply}", to, reply));
    Some([request].into_iter().chain(reply).collect())
}

/// Leaves out the middle of a long message.
fn shortened(json: &str) -> String {
    let mut starts = json.char_indices().map(|(start, _)| start);
    match (starts.nth(KEPT_CHARS), starts.nth_back(KEPT_CHARS)) {
        (Some(head), Some(tail)) => format!("{} … {}", &json[..head], &json[tail..]),
        _ => json.to_owned(),
    }
}

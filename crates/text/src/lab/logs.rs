//! Lists the servers' logs around the entry that a failure concerns.

use super::story::command_name;
use crate::Numbering;
use raftglass_lab::{Assessment, Harm, MilestoneKind, Review, TRACE_EPOCH};
use raftglass_raft::{Body, Index, Log, Message};
use raftglass_trace::{Condition, Fault, Request, ServerState};

/// Maximum number of entries that are shown of a log.
const MAX_ENTRIES: u64 = 8;

/// Lists the logs just before the trace's `time`, which is described as `when`. Empty if they are unknown or empty.
pub(super) fn logs(assessment: &Assessment<'_>, harm: Option<&Harm>, time: u64, when: &str) -> Vec<String> {
    let Some(review) = assessment.review else { return Vec::new() };
    let test = review.test().filter(|test| test.unread.is_none());
    let mut states = test.and_then(|test| test.states_at(&[time]).pop()).unwrap_or_default();
    let focus = focus(assessment, harm, &states);
    states.retain(|state| {
        !is_contradicted(review, state) && harm.is_none_or(|harm| !lacks_applied_command(harm, state, time))
    });
    if states.iter().all(|state| state.log.last_index() == Index::ZERO) {
        return Vec::new();
    }
    let heading = t!("the logs before {when}, as the messages show them (index:command@term):", when);
    [heading].into_iter().chain(states.iter().map(|state| row(review, state, focus))).collect()
}

/// Describes a log around the index `focus`, or else its end.
fn row(review: &Review, state: &ServerState, focus: Option<Index>) -> String {
    let ServerState { server, condition, term, log, may_have_more, .. } = state;
    let (server, numbering) = (review.trace.name_of(*server), Numbering::of(&review.trace));
    if *condition == Condition::Unknown {
        return t!("  {server}: unknown", server);
    }
    let length = log.last_index().0;
    let omitted = focus
        .map_or(length, |focus| length.min(focus.0.saturating_add(MAX_ENTRIES / 2)))
        .saturating_sub(MAX_ENTRIES);
    let entries = log.iter_from(Index(omitted + 1)).take(MAX_ENTRIES as usize).map(|(index, entry)| {
        format!("{}:{}@{}", numbering.index(index), command_name(entry).unwrap_or_default(), entry.term)
    });
    let mut words = Vec::from_iter((omitted > 0).then(|| "…".to_owned()).into_iter().chain(entries));
    words.extend(words.is_empty().then(|| t!("empty").to_owned()));
    if omitted + MAX_ENTRIES < length {
        words.push("…".to_owned());
    } else if *may_have_more {
        words.push(t!("(and perhaps unsent entries)").to_owned());
    }
    t!("  {server} in term {term}: {entries}", server, term, entries = words.join(" "))
}

/// Returns the index in question. A vote has none, because it depends on the end of each log.
fn focus(assessment: &Assessment<'_>, harm: Option<&Harm>, states: &[ServerState]) -> Option<Index> {
    if let Some(step) = assessment.unsafe_cause() {
        let request = assessment.review?.test()?.events.get(step.event)?.call().map(|call| &call.request);
        return match (step.fault, request) {
            (Fault::NotCommitted { says, .. }, _) => Some(*says),
            (Fault::AppliedEarly { index, .. }, _) => Some(Index(*index)),
            (_, Some(Request::Message(Message { body: Body::AppendEntries { prev_log, .. }, .. }))) => {
                Some(prev_log.index)
            }
            _ => None,
        };
    }
    let mut commands = harm.iter().flat_map(|harm| &harm.commands);
    commands.find_map(|(command, _)| states.iter().find_map(|state| position(&state.log, command))).or_else(
        || {
            let longest = states.iter().map(|state| &state.log).max_by_key(|log| log.last_index())?;
            let conflicts = |index, term| {
                states.iter().any(|state| state.log.term_at(index).is_some_and(|own| own != term))
            };
            longest
                .iter_from(Index(1))
                .find(|(index, entry)| conflicts(*index, entry.term))
                .map(|(index, _)| index)
        },
    )
}

fn position(log: &Log, command: &str) -> Option<Index> {
    log.iter_from(Index(1))
        .find(|(_, entry)| command_name(entry).as_deref() == Some(command))
        .map(|(index, _)| index)
}

/// Returns whether a message of the server shows another log than the one that Figure 2 gives it. If the step that
/// changed the log is known, the table is from before it.
fn is_contradicted(review: &Review, state: &ServerState) -> bool {
    review.judgement.faults().any(|(_, fault)| {
        let concerns_log = match fault {
            Fault::Answer { vote, said, right, .. } => !vote && !said.agreed && right.agreed,
            fault => matches!(
                fault,
                Fault::LostLog { .. }
                    | Fault::WrongLastEntry { .. }
                    | Fault::ChangedEntry { .. }
                    | Fault::ChangedTerm { .. }
            ),
        };
        concerns_log && fault.server() == state.server && fault.loss().is_none()
    })
}

/// Returns whether the server applies a command that it got before `time`, but that its supposed log lacks.
fn lacks_applied_command(harm: &Harm, state: &ServerState, time: u64) -> bool {
    harm.commands.iter().any(|(command, milestones)| {
        // The trace's reader adds 1 to the number of each server.
        let own =
            || milestones.iter().filter(|milestone| milestone.server.number() + 1 == state.server.number());
        own().any(|milestone| matches!(milestone.kind, MilestoneKind::Applied(_)))
            && own().any(|milestone| TRACE_EPOCH + milestone.time.0 < time)
            && position(&state.log, command).is_none()
    })
}

//! Checks a RequestVote against its sender's state, and infers a sender's state from its requests.

use super::possible_state::PossibleState;
use crate::facts::Facts;
use crate::model::{Call, Fault, Request, SkipReason, last_entry_id};
use raftglass_raft::{Body, EntryId, Index, Message};

/// Returns the fault, if any, in sending `call` from `state`. Only RequestVote is checked.
///
/// `SecondVote`: the sender has voted for another server in the request's term. `LostLog`: it starts a new
/// term with a log less up-to-date than its known one. `WrongLastEntry`: it starts a new term with a last entry
/// that it cannot have.
pub(crate) fn request_fault(facts: &Facts<'_>, state: &PossibleState, call: &Call) -> Option<Fault> {
    let Request::Message(message) = &call.request else { return None };
    let Body::RequestVote { last_log } = message.body else { return None };
    let (server, term, had) = (message.from, message.term, state.server.log().last());
    match state.server.voted_for() {
        Some(voted_for) if state.server.term() == term && voted_for != server => {
            Some(Fault::SecondVote { server, term, voted_for, earlier: None })
        }
        _ if state.server.term() < term && last_log < had => {
            Some(Fault::LostLog { server, had, says: last_log, earlier: None })
        }
        // In traces with recorded start states (etcd), the terms of entries are inferred and so prove nothing.
        _ if state.server.term() < term && facts.test.told.is_empty() && cannot_end_with(state, last_log) => {
            Some(Fault::WrongLastEntry { server, had, says: last_log, earlier: None })
        }
        _ => None,
    }
}

/// Returns why a call that the trace lacks may explain the [`request_fault`] in `call`; `None` if none can.
pub(crate) fn hidden_explanation(facts: &Facts<'_>, fault: &Fault, call: &Call) -> Option<SkipReason> {
    let end = call.end();
    match fault {
        // Only a request of the entry's term or a later one can have changed the end of the log.
        Fault::LostLog { server, had, .. } => {
            let since = facts.before_entries_of(had.term);
            let is_recorded = facts.all_elections_recorded(*server, since, end);
            facts.hidden_call(since, end).or((!is_recorded).then_some(SkipReason::UncertainState))
        }
        Fault::WrongLastEntry { says, .. } => facts.hidden_call(facts.before_entries_of(says.term), end),
        _ => None,
    }
}

/// Returns whether `last` has a later term than the entry at the same index of a non-empty log, or than any
/// entry that the log can have.
fn cannot_end_with(state: &PossibleState, last: EntryId) -> bool {
    let had = state.server.log().last();
    let may_be_hidden = last.index != had.index && state.hidden_entries_term >= Some(last.term);
    had.index > Index::ZERO && last.term > had.term && !may_be_hidden && state.pending_snapshot.is_none()
}

/// Returns the sender's state after it has sent `message`.
///
/// A request of an earlier term changes nothing. A later term implies a vote for itself if the sender asks
/// for votes in that term. If the log lacks the last entry that the request names, it is replaced by the reconstructed log that
/// ends there. An AppendEntries makes unrecorded entries of its term possible; the first RequestVote of a
/// term rules them out unless the sender may win.
pub(crate) fn state_after_sending(
    facts: &Facts<'_>,
    state: &PossibleState,
    message: &Message,
) -> PossibleState {
    let (term, current) = (message.term, state.server.term());
    if term < current {
        return state.clone();
    }
    let sender = if term == current {
        state.clone()
    } else if facts.elections.contains(&(message.from, term)) {
        state.as_candidate(facts, term)
    } else {
        // The election may be missing from the trace, or the server may act as leader without one.
        PossibleState { hidden_vote: true, hidden_entries_term: Some(term), ..state.in_term(facts, term) }
    };
    let (last, hidden_entries_term) = match &message.body {
        Body::RequestVote { last_log } if term > current => {
            (*last_log, sender.hidden_entries_term.filter(|_| facts.may_lead(message.from, term)))
        }
        Body::AppendEntries { prev_log, entries, .. } => (last_entry_id(*prev_log, entries), Some(term)),
        _ => return sender,
    };
    let sender = PossibleState {
        pending_snapshot: sender.pending_snapshot.filter(|snapshot_index| last.index < *snapshot_index),
        ..sender
    };
    if sender.server.log().contains(last)
        && (last == sender.server.log().last() || hidden_entries_term == sender.hidden_entries_term)
    {
        return PossibleState { hidden_entries_term, ..sender };
    }
    match facts.log_up_to(last).filter(|_| !sender.server.log().contains(last)) {
        Some(log) => sender.with_log(facts, log, hidden_entries_term),
        None => PossibleState { hidden_entries_term, ..sender },
    }
}

//! State transitions for a handled request: the states that are consistent with the observed reply, including
//! tolerated deviations from Figure 2 and unrecorded events.

use super::possible_state::PossibleState;
use crate::facts::Facts;
use crate::model::{Call, Reply, Request};
use raftglass_raft::{Body, EntryId, Index, Message, Term};

/// Assumed maximum time from a candidate's vote for itself to its requests on a busy machine, in microseconds.
const MAX_SEND_DELAY: u64 = 1_000_000;

/// Returns the states that can follow `state` given the observed reply to `call`, each with whether it is
/// assumed, that is, needs an unrecorded event or cannot be verified. Empty if nothing explains the reply.
///
/// A state is not assumed if the reference server gives the same reply directly, after an election or a term
/// that the trace shows elsewhere, or after its unrecorded entries are filled in up to `prevLogIndex`.
/// Neither are three tolerated deviations: deleting a conflicting entry on rejection, ignoring a candidate
/// while there is a leader (§6), and refusing a vote in a term whose leader is known.
///
/// Only if none of these fits are `explain_refusal`, `explain_by_missing_append` and an unfilled reply tried,
/// in that order. Requests to the server itself, unparsed requests and rejections of misplaced entries are
/// always assumed.
///
/// `covered` is the highest index that a snapshot may have replaced.
pub(crate) fn next_states(
    facts: &Facts<'_>,
    state: &PossibleState,
    call: &Call,
    covered: Index,
) -> Vec<(PossibleState, bool)> {
    let Some((_, observed)) = call.handled() else { return Vec::new() };
    let message = match &call.request {
        Request::Message(message) if message.from != message.to => message,
        Request::Snapshot { term, last, .. } => return after_snapshot(facts, state, *term, *last),
        _ => return vec![(state.clone(), true)],
    };
    let is_empty = observed == Reply::default();
    // If the term is 0 or was filled in early, check the rest of the reply as if the term were correct.
    let has_stale_term = observed.term == Term::ZERO || facts.term_filled_in_early(message, observed);
    let current = message.term.max(state.server.term());
    let observed = if has_stale_term { Reply { term: current, ..observed } } else { observed };
    // A follower may reject a malformed request.
    if call.misplaced.is_some() && observed == (Reply { term: current, agreed: false }) {
        let is_new = message.term > state.server.term();
        return vec![(if is_new { state.in_term(facts, current) } else { state.clone() }, true)];
    }
    let mut states = Vec::new();
    let if_reply_matches = |state: &PossibleState| {
        state
            .expected_reply(facts, message)
            .filter(|expected| expected.reply == observed)
            .map(|expected| expected.after)
    };
    let (server, current) = (state.server.id(), state.server.term());
    states.extend(if_reply_matches(state).map(|after| (after, false)));
    // The server may have started an election, or learned of a later term from a reply.
    if observed.term > current {
        if facts.elections.contains(&(server, observed.term)) {
            states.extend(
                if_reply_matches(&state.as_candidate(facts, observed.term)).map(|after| (after, false)),
            );
        }
        if observed.term > message.term {
            let known = facts.has_election(observed.term);
            states
                .extend(if_reply_matches(&state.in_term(facts, observed.term)).map(|after| (after, !known)));
        }
    }
    if let Body::AppendEntries { prev_log, .. } = &message.body
        && observed.agreed
        && prev_log.index > state.server.log().last_index()
        && state.hidden_entries_term.is_some_and(|hidden_term| hidden_term >= prev_log.term)
        && let Some(log) = facts.log_up_to(*prev_log).filter(|log| log.contains(state.server.log().last()))
    {
        states.extend(
            if_reply_matches(&state.with_log(facts, log, state.hidden_entries_term))
                .map(|after| (after, false)),
        );
    }
    let truncated = states.iter().filter_map(|(after, _)| truncate_conflict(facts, after, message, observed));
    states.extend(truncated.map(|after| (after, false)).collect::<Vec<_>>());
    let keeps_term = message.term > current && observed == Reply { term: current, agreed: false };
    if keeps_term
        && matches!(message.body, Body::RequestVote { .. })
        && facts.may_ignore_candidate(server, current)
    {
        states.push((state.clone(), false));
    }
    // A server that knows the leader of this term may refuse a vote in it: the election is decided.
    let is_decided = state.server.leader().is_some() && message.term == current;
    let refuses = matches!(message.body, Body::RequestVote { .. })
        && observed == Reply { term: current, agreed: false };
    if states.is_empty() && is_decided && refuses {
        states.push((state.clone(), false));
    }
    if states.is_empty() {
        let by_missing_append =
            || explain_by_missing_append(facts, state, message, observed, facts.last_gap(call));
        // A refusal without a term may be due to any later term. A server that is shutting down may also
        // reply without processing the request.
        let may_refuse = || current > Term::ZERO && facts.may_have_later_term(message.term, call);
        let unchanged = || (is_empty && (!facts.has_starts || may_refuse())).then(|| state.clone());
        let after = explain_refusal(facts, state, call, observed, covered)
            .or_else(by_missing_append)
            .or_else(unchanged);
        states.extend(after.map(|after| (after, true)));
        // The server may also have processed the request, and only left the reply empty.
        if is_empty && !states.is_empty() {
            states.extend(next_states_without_reply(facts, state, call));
        }
    }
    states
}

/// Returns the state in which a follower, on rejecting an AppendEntries for a term conflict at
/// `prevLogIndex`, has also deleted that entry and all that follow; `None` for any other reply. This is safe
/// because the leader does not have the entry.
fn truncate_conflict(
    facts: &Facts<'_>,
    after: &PossibleState,
    message: &Message,
    observed: Reply,
) -> Option<PossibleState> {
    let Body::AppendEntries { prev_log, .. } = &message.body else { return None };
    let conflicts = after.server.log().term_at(prev_log.index).is_some_and(|term| term != prev_log.term);
    (conflicts && !observed.agreed && after.server.term() == message.term).then(|| {
        let mut log = after.log();
        log.truncate_from(prev_log.index);
        after.with_log(facts, log, after.hidden_entries_term)
    })
}

/// Returns the state after a request that was interrupted by a crash and has no recorded reply, assuming that
/// it took full effect. The list has at most one element, and its `bool` (the state is assumed, not verified)
/// is always `true`.
pub(crate) fn next_states_without_reply(
    facts: &Facts<'_>,
    state: &PossibleState,
    call: &Call,
) -> Vec<(PossibleState, bool)> {
    let Request::Message(message) = &call.request else { return Vec::new() };
    state.expected_reply(facts, message).map(|expected| (expected.after, true)).into_iter().collect()
}

/// Returns the state after a refusal in the request's own term that only unrecorded state can explain; `None`
/// if none can. `covered` is the highest index that a snapshot may have replaced.
///
/// A vote may be refused because of unrecorded entries, or an unrecorded vote for the server itself. An
/// AppendEntries may be rejected because a snapshot covers `prevLogIndex`.
pub(super) fn explain_refusal(
    facts: &Facts<'_>,
    state: &PossibleState,
    call: &Call,
    observed: Reply,
    covered: Index,
) -> Option<PossibleState> {
    let Request::Message(message) = &call.request else { return None };
    let current = state.server.term();
    if observed.agreed || observed.term != message.term || observed.term < current {
        return None;
    }
    let refused =
        || if observed.term > current { state.in_term(facts, observed.term) } else { state.clone() };
    match &message.body {
        Body::RequestVote { last_log } => {
            let longer = state.with_longer_log(facts, *last_log);
            let refuses = |longer: PossibleState| {
                longer.expected_reply(facts, message).is_some_and(|expected| expected.reply == observed)
            };
            if longer.is_some_and(refuses) {
                return Some(refused());
            }
            // The server may have voted for itself in an election that left no request in the trace.
            let since = facts.before_term(message.to, message.term);
            let until = call.handled()?.0.saturating_add(MAX_SEND_DELAY);
            let may_have_voted = state.hidden_vote
                || !facts.all_elections_recorded(message.to, since, until)
                || facts.later_term_follows_soon(call)
                || call.handled()?.1.term > current
                    && facts.may_have_stood_silently(message.to, message.term, until);
            let vote_is_free = observed.term > current || state.server.voted_for().is_none();
            (may_have_voted && vote_is_free).then(|| PossibleState { hidden_vote: true, ..refused() })
        }
        // An entry that a snapshot has replaced cannot be compared.
        Body::AppendEntries { prev_log, .. } => {
            // A missing line may have added an entry, and declared the whole log committed.
            let committed = match facts.last_gap(call) {
                Some(_) => state.server.log().last_index().next(),
                None => state.server.commit_index(),
            };
            let covered = covered.max(committed);
            (facts.may_have_snapshots && covered > Index::ZERO && prev_log.index <= covered).then(refused)
        }
        _ => None,
    }
}

/// Returns the state after a reply that an unrecorded AppendEntries, sent no later than `gap` in
/// microseconds, can explain; `None` if none can.
///
/// The missing request either added the entry at `prevLogIndex` (explains an acceptance), deleted it (a
/// rejection), or deleted the voter's last entry (a granted vote).
fn explain_by_missing_append(
    facts: &Facts<'_>,
    state: &PossibleState,
    message: &Message,
    observed: Reply,
    gap: Option<u64>,
) -> Option<PossibleState> {
    let last = state.server.log().last();
    // An unreadable line may be a restart, in which a leader loses its unsaved entries.
    let may_have_restarted = facts.test.torn > 0 && facts.leads(message.to, last.term);
    let other_log = match &message.body {
        Body::AppendEntries { prev_log, .. }
            if observed.agreed && facts.may_have_been_sent(*prev_log, gap?) =>
        {
            facts.log_up_to(*prev_log)?
        }
        Body::AppendEntries { prev_log, .. }
            if !observed.agreed && facts.may_have_overwritten(*prev_log, observed.term, gap?) =>
        {
            let mut log = state.log();
            log.truncate_from(prev_log.index);
            log
        }
        Body::RequestVote { last_log }
            if observed.agreed
                && (may_have_restarted || facts.may_have_overwritten(last, observed.term, gap?)) =>
        {
            facts.log_up_to(*last_log)?
        }
        _ => return None,
    };
    let other = state.with_log(facts, other_log, Some(observed.term));
    other
        .expected_reply(facts, message)
        .filter(|expected| expected.reply == observed)
        .map(|expected| expected.after)
}

/// Returns the states after an InstallSnapshot (§7) of `term` that ends at `last`. Its reply is not checked,
/// and each `bool` (the state is assumed, not verified) is `false`.
///
/// The log is unchanged if it contains `last`. Otherwise the snapshot has replaced the log (if that log can be
/// reconstructed), or it is pending until the service installs it. A request of an older term may also have been
/// ignored, as Figure 13 requires; the reply does not show whether it was.
fn after_snapshot(
    facts: &Facts<'_>,
    state: &PossibleState,
    term: Term,
    last: EntryId,
) -> Vec<(PossibleState, bool)> {
    let same = if term > state.server.term() { state.in_term(facts, term) } else { state.clone() };
    if same.server.log().contains(last) {
        return vec![(same, false)];
    }
    let replaced = facts.log_up_to(last).map(|log| same.with_log(facts, log, None));
    let replaced = replaced.map(|replaced| (PossibleState { pending_snapshot: None, ..replaced }, false));
    replaced
        .into_iter()
        .chain([(PossibleState { pending_snapshot: Some(last.index), ..same }, false)])
        .chain((term < state.server.term()).then(|| (state.clone(), false)))
        .collect()
}

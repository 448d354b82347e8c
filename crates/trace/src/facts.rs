//! Inferences from a whole test that all checks share: membership, elections, leaders' logs and completeness
//! of the trace.

mod bootstrap;
mod leader_stickiness;
mod log_reconstruction;
mod missing_calls;
mod shared_counter;
mod silent_candidates;
mod stale_reply_terms;
mod unrecorded_crashes;

use crate::infer_rpcs::rpc_kinds::{is_stateless_rpc, is_unparsed_call};
use crate::model::{
    Call, Event, EventKind, MAX_FIRST_REQUEST_DELAY, Request, ServerState, Test, earliest_times,
};
use bootstrap::bootstrap_log;
use leader_stickiness::may_ignore_candidates;
use log_reconstruction::{MAX_LEADERS_SEARCHED, leader_logs, reconstruct_log};
use raftglass_raft::{Body, EntryId, Index, Log, Message, ServerId, ServerSet, Term};
use shared_counter::uncounted_senders;
use silent_candidates::SilentCandidates;
use stale_reply_terms::adopts_term_after_reply;
use std::collections::{BTreeMap, BTreeSet};
use unrecorded_crashes::{stopping_periods, unrecorded_crashes};

/// Properties of a test, computed from all of its events before any server is replayed.
pub(crate) struct Facts<'a> {
    pub(crate) test: &'a Test,
    /// Servers that start, send or receive in the test. Majorities are computed from this set.
    pub(crate) members: ServerSet,
    /// Candidate and term of every recorded RequestVote, delivered or not.
    pub(crate) elections: BTreeSet<(ServerId, Term)>,
    /// Candidate and term of every election in which a majority granted its vote, whether or not the replies
    /// arrived.
    elected: BTreeSet<(ServerId, Term)>,
    /// Each leader's log, reconstructed up to the last entry that it sent in its term. See `leader_logs`.
    leader_logs: BTreeMap<(Term, ServerId), Log>,
    /// Earliest send time of a request of each term, in microseconds. The leader of the term is assumed to
    /// have done nothing before.
    term_starts: BTreeMap<Term, u64>,
    /// The times of `term_starts` in ascending order, each with the highest term that had started by then.
    highest_terms: Vec<(u64, Term)>,
    /// The states in `Test::told`, by server and time in microseconds.
    recorded_starts: BTreeMap<(ServerId, u64), &'a ServerState>,
    /// Time, in microseconds, at which each server started to handle its first request of each term.
    first_requests: BTreeMap<(ServerId, Term), u64>,
    /// Whether all servers begin with empty state, as opposed to a trace that starts mid-run.
    pub(crate) starts_fresh: bool,
    /// The entries with which a server may begin although its disk is empty. See `bootstrap_log`.
    pub(crate) bootstrap: Option<Log>,
    /// Send time, in microseconds, of the first delivered call that is not understood. Always `None` under
    /// `assuming_complete`.
    pub(crate) first_unparsed: Option<u64>,
    /// Sequence numbers of the calls whose handler has a line.
    pub(crate) handled_numbers: BTreeSet<u64>,
    /// See `last_replies`.
    pub(crate) last_replies: BTreeMap<(ServerId, Term), u64>,
    /// Whether any handled call has a sequence number, in which case missing calls are detectable.
    pub(crate) is_numbered: bool,
    /// Whether `gaps` lists every missing line: calls have sequence numbers, or completeness is assumed.
    pub(crate) knows_gaps: bool,
    /// Earliest and latest send time, in microseconds, of the calls whose lines are missing or unreadable.
    /// Sorted.
    pub(crate) gaps: Vec<(u64, u64)>,
    /// Servers that may have started an unrecorded election even where no line is known to be missing.
    hidden_candidates: ServerSet,
    /// Whether a leader sends a non-empty snapshot.
    pub(crate) sends_snapshots: bool,
    /// Whether logs may be compacted, which Figure 2 does not model. Only a trace that records snapshots,
    /// from its start and without unreadable lines, can rule this out.
    pub(crate) may_have_snapshots: bool,
    /// Whether the test records the start of any server.
    pub(crate) has_starts: bool,
    /// Whether a vote refusal carries the term from before the server adopted the request's term. See
    /// `adopts_term_after_reply`.
    stale_term_in_vote_refusals: Option<bool>,
    /// Whether an AppendEntries rejection carries the term from before the server adopted the request's term.
    stale_term_in_append_refusals: Option<bool>,
    /// Whether the traced implementation's followers may ignore a RequestVote while they have a leader (§6).
    followers_ignore_candidates: bool,
    /// Whether the traced implementation's leaders may ignore a RequestVote of a later term (§6).
    leaders_ignore_candidates: bool,
    /// See `unrecorded_crashes`.
    unrecorded_crashes: BTreeMap<(ServerId, u64), u64>,
    /// See `stopping_periods`.
    pub(crate) stopping_periods: BTreeMap<(ServerId, u64), u64>,
    silent_candidates: SilentCandidates,
}

impl<'a> Facts<'a> {
    /// Computes the facts conservatively, allowing for undetected missing lines.
    pub(crate) fn of(test: &'a Test) -> Facts<'a> {
        Facts::new(test, false)
    }

    /// Computes the facts under two optimistic assumptions: only the lines known to be missing are missing, and
    /// unparsed calls have no effect. A fault found only this way is reported as suspected (`Judgement::doubt`).
    pub(crate) fn assuming_complete(test: &'a Test) -> Facts<'a> {
        Facts::new(test, true)
    }

    fn new(test: &'a Test, assume_complete: bool) -> Facts<'a> {
        let calls = || test.calls().map(|(_, call)| call);
        let handled = |call: &&Call| call.handled().is_some();
        let members = test.members();
        let bootstrap = bootstrap_log(test, members);
        let starts_fresh = bootstrap.is_some() || starts_fresh(test, members);
        let unparsed = test.calls().filter(|(event, _)| !assume_complete && is_unparsed_call(event));
        let first_unparsed = unparsed.map(|(_, call)| call.sent).min();
        let unparsed_times = test.events.iter().filter(|event| assume_complete && is_unparsed_call(event));
        let unparsed_times: BTreeSet<u64> = unparsed_times.map(|event| event.time).collect();
        let gaps = test.gaps.iter().copied().filter(|gap| !unparsed_times.contains(gap));
        // One numbered call suffices: calls that a crashed server still sends have no number.
        let is_numbered = calls().filter(handled).any(|call| call.number.is_some());
        // A missing call is assumed to have been sent after the last call of the sequence before the gap.
        let sent: BTreeSet<u64> =
            calls().filter(|call| call.number.is_some() || !is_numbered).map(|call| call.sent).collect();
        let gaps: Vec<_> =
            gaps.map(|gap| (sent.range(..gap).next_back().copied().unwrap_or(0), gap)).collect();
        let snapshot =
            |call: &Call| matches!(call.request, Request::Snapshot { last, .. } if last.index > Index(0));
        let sends_snapshots = calls().any(snapshot);
        let is_complete =
            starts_fresh && first_unparsed.is_none() && test.torn == 0 && (is_numbered || assume_complete);
        let term_starts = earliest_times(calls().filter_map(|call| Some((call.parties()?.2, call.sent))));
        let first_requests = earliest_times(test.calls().filter_map(|(event, call)| {
            call.handled().and(call.parties()).map(|(_, to, term)| ((to, term), event.time))
        }));
        // Reversed, so that the first of two states with the same key is kept.
        let recorded_starts = test.told.iter().rev().map(|(time, state)| ((state.server, *time), state));
        Facts {
            test,
            members,
            elections: calls().filter_map(election).collect(),
            elected: elected(test, members),
            leader_logs: leader_logs(test),
            highest_terms: highest_terms(&term_starts),
            term_starts,
            recorded_starts: recorded_starts.collect(),
            first_requests,
            starts_fresh,
            bootstrap,
            first_unparsed,
            handled_numbers: calls().filter(handled).filter_map(|call| call.number).collect(),
            last_replies: last_replies(test),
            is_numbered,
            knows_gaps: is_numbered || assume_complete,
            gaps,
            hidden_candidates: if is_numbered { hidden_candidates(test, members) } else { members },
            sends_snapshots,
            may_have_snapshots: sends_snapshots || !(test.rules_out_snapshots && is_complete),
            has_starts: test.has_starts(),
            stale_term_in_vote_refusals: adopts_term_after_reply(test, true),
            stale_term_in_append_refusals: adopts_term_after_reply(test, false),
            followers_ignore_candidates: may_ignore_candidates(test, false),
            leaders_ignore_candidates: may_ignore_candidates(test, true),
            unrecorded_crashes: unrecorded_crashes(test),
            stopping_periods: stopping_periods(test),
            silent_candidates: SilentCandidates::of(test),
        }
    }

    /// Returns the state that the trace records for a start of `server` at `time`, in microseconds.
    pub(crate) fn recorded_start(&self, server: ServerId, time: u64) -> Option<&'a ServerState> {
        self.recorded_starts.get(&(server, time)).copied()
    }

    /// Returns whether the trace shows that all servers share the counter of the calls, and so a clock.
    pub(crate) fn shares_counter(&self) -> bool {
        self.is_numbered && uncounted_senders(self.test, self.members).is_empty()
    }

    /// Returns whether any server requests votes in `term`.
    pub(crate) fn has_election(&self, term: Term) -> bool {
        self.members.iter().any(|candidate| self.elections.contains(&(candidate, term)))
    }

    /// Returns the highest term of the requests that had been sent by `time`, in microseconds.
    fn highest_term_at(&self, time: u64) -> Option<Term> {
        let started = self.highest_terms.partition_point(|(start, _)| *start <= time);
        self.highest_terms.get(started.checked_sub(1)?).map(|(_, term)| *term)
    }

    /// Returns whether `server` has started no unrecorded election between `since` and `until`, in microseconds.
    pub(crate) fn all_elections_recorded(&self, server: ServerId, since: u64, until: u64) -> bool {
        !self.hidden_candidates.contains(server) && self.hidden_call(since, until).is_none()
    }

    /// Returns whether the receiver of `call` starts to handle a request of a later term at most
    /// `MAX_FIRST_REQUEST_DELAY` after replying. Only the lowest such term is considered. If so, an election
    /// of its own may have ended before it sent any request.
    pub(crate) fn later_term_follows_soon(&self, call: &Call) -> bool {
        let (Some((_, server, term)), Some((end, _))) = (call.parties(), call.handled()) else {
            return false;
        };
        let mut later = self.first_requests.range((server, term)..).skip(1);
        later.next().is_some_and(|((to, _), time)| {
            *to == server && *time <= end.saturating_add(MAX_FIRST_REQUEST_DELAY)
        })
    }

    /// Returns whether any server may be in a term above `term` by the end of `call`.
    pub(crate) fn may_have_later_term(&self, term: Term, call: &Call) -> bool {
        let end = call.end().saturating_add(MAX_FIRST_REQUEST_DELAY);
        self.last_gap(call).is_some() || self.highest_term_at(end) > Some(term)
    }

    /// Returns whether `server`, in `term`, may refuse a RequestVote of a later term without adopting that
    /// term (§6).
    pub(crate) fn may_ignore_candidate(&self, server: ServerId, term: Term) -> bool {
        if self.leads(server, term) {
            self.leaders_ignore_candidates
        } else {
            self.followers_ignore_candidates
        }
    }

    /// Returns whether `server` sent an AppendEntries in `term` and its log could be reconstructed.
    pub(crate) fn leads(&self, server: ServerId, term: Term) -> bool {
        self.leader_logs.contains_key(&(term, server))
    }

    /// Returns whether `server` acted as leader of `term` or was granted a majority in it, and so may hold
    /// entries that it never sent.
    pub(crate) fn may_lead(&self, server: ServerId, term: Term) -> bool {
        self.leads(server, term) || self.elected.contains(&(server, term))
    }

    /// Returns whether the trace shows that another server won `term`, and that `server` did not stand in it.
    pub(crate) fn is_won_by_other(&self, server: ServerId, term: Term) -> bool {
        // In a trace that starts mid-run, unseen members may make the majority larger.
        self.starts_fresh
            && self.has_starts
            && !self.elections.contains(&(server, term))
            && self.members.iter().any(|other| self.elected.contains(&(other, term)))
    }

    /// Returns the log of `leader` in `term`, as reconstructed from its requests; `None` if it sent no usable
    /// AppendEntries in that term.
    pub(crate) fn log_of(&self, leader: ServerId, term: Term) -> Option<&Log> {
        self.leader_logs.get(&(term, leader))
    }

    /// Returns the log of the leader of the highest term, which has every committed entry.
    pub(crate) fn last_leader_log(&self) -> Option<&Log> {
        self.leader_logs.values().next_back()
    }

    /// Returns the latest time in microseconds, up to the end of `call`, at which a line of the trace may be
    /// missing; `None` if none can be.
    ///
    /// This is `u64::MAX` if the test starts mid-run. It is the end of the call if gaps are undetectable,
    /// unless the trace records start states (etcd), which implies that it has all messages.
    pub(crate) fn last_gap(&self, call: &Call) -> Option<u64> {
        if !self.starts_fresh {
            return Some(u64::MAX);
        }
        let end = call.end();
        if !self.knows_gaps && self.test.told.is_empty() {
            return Some(end);
        }
        let before = self.gaps.partition_point(|(earliest, _)| *earliest <= end);
        self.gaps.get(before.checked_sub(1)?).map(|(_, latest)| end.min(*latest))
    }

    /// Returns the logs of the leaders of terms `entry.term..=term` whose term had started by `time`, in
    /// microseconds: latest first, at most `MAX_LEADERS_SEARCHED`.
    fn leader_logs_since(&self, entry: EntryId, term: Term, time: u64) -> impl Iterator<Item = &Log> {
        let newest = self.highest_term_at(time).min(Some(term)).zip(ServerId::new(ServerId::MAX));
        let leaders = newest.into_iter().flat_map(|newest| self.leader_logs.range(..=newest).rev());
        let leaders = leaders.take_while(move |((leader_term, _), _)| *leader_term >= entry.term);
        let known = leaders.filter(move |((leader_term, _), _)| {
            self.term_starts.get(leader_term).is_some_and(|start| *start <= time)
        });
        known.map(|(_, log)| log).take(MAX_LEADERS_SEARCHED)
    }

    /// Returns whether a leader of a term up to `term` may have overwritten `entry` by `time`, in
    /// microseconds, because its log has a different entry at that index.
    pub(crate) fn may_have_overwritten(&self, entry: EntryId, term: Term, time: u64) -> bool {
        let replaces = |log: &Log| log.last_index() >= entry.index && !log.contains(entry);
        self.leader_logs_since(entry, term, time).any(replaces)
    }

    /// Returns whether `entry` may have been sent by `time`, in microseconds, because a request of its term
    /// had been sent by then, or the election of that term's leader is not recorded.
    pub(crate) fn may_have_been_sent(&self, entry: EntryId, time: u64) -> bool {
        let is_elected =
            |server| self.leads(server, entry.term) && self.elections.contains(&(server, entry.term));
        !self.members.iter().any(is_elected)
            || self.term_starts.get(&entry.term).is_some_and(|start| *start <= time)
    }

    /// Returns the log that ends with `last`, which is unique by Log Matching; `None` if it cannot be
    /// reconstructed from the leaders' requests.
    pub(crate) fn log_up_to(&self, last: EntryId) -> Option<Log> {
        reconstruct_log(&self.leader_logs, last)
    }
}

/// Returns whether every member has a start event before it sends or handles a call.
pub(crate) fn has_all_starts(test: &Test, members: ServerSet) -> bool {
    let mut started = ServerSet::EMPTY;
    let mut has_begun = |event: &Event| match &event.what {
        EventKind::Start(server) => {
            started.insert(*server);
            true
        }
        EventKind::Call(call) => call.parties().is_none_or(|(from, to, _)| {
            started.contains(from) && (call.handled().is_none() || started.contains(to))
        }),
        _ => true,
    };
    test.events.iter().all(&mut has_begun) && started == members
}

/// Returns whether all servers can be assumed to begin with empty state.
///
/// The start events are complete if [`has_all_starts`] holds. That alone
/// decides if the trace records start states or has no Figure 2 request. Otherwise the earliest request must
/// name an empty log position. With complete start events, its term must also be at most 1, or it must be
/// numbered with no earlier gap. Without them, it must be a RequestVote of a term of at most 1.
fn starts_fresh(test: &Test, members: ServerSet) -> bool {
    let has_starts = has_all_starts(test, members);
    if !test.told.is_empty() {
        return has_starts;
    }
    // A request of term 0 may have no arguments at all.
    let requests = test.messages().filter(|(.., message)| message.term > Term::ZERO);
    let Some((_, call, Message { term, body, .. })) = requests.min_by_key(|(_, call, _)| call.sent) else {
        return has_starts;
    };
    let (last, is_vote_request) = match body {
        Body::RequestVote { last_log } => (last_log, true),
        Body::AppendEntries { prev_log, .. } => (prev_log, false),
        _ => return has_starts,
    };
    // The trace may begin at a restart of all servers, which then keep their terms and logs.
    let has_no_earlier_gap = || call.number.is_some() && test.gaps.first().is_none_or(|gap| *gap > call.sent);
    *last == EntryId::default()
        && (has_starts || is_vote_request)
        && (*term <= Term(1) || has_starts && has_no_earlier_gap())
}

/// Returns the [`uncounted_senders`] and the senders of unparsed calls, which may be RequestVotes, or all members if
/// such a sender is unknown. The code that writes the trace cannot decode the arguments of a kind of call that was
/// never delivered.
fn hidden_candidates(test: &Test, members: ServerSet) -> ServerSet {
    let mut senders = uncounted_senders(test, members);
    for (_, call) in test.calls() {
        match &call.request {
            Request::Other { from: Some(from), name, .. } if !is_stateless_rpc(name) => {
                _ = senders.insert(*from)
            }
            Request::Other { from: None, name, .. } if !is_stateless_rpc(name) => return members,
            _ => {}
        }
    }
    senders
}

/// Returns the candidate and term if `call` is a RequestVote.
fn election(call: &Call) -> Option<(ServerId, Term)> {
    match &call.request {
        Request::Message(Message { from, term, body: Body::RequestVote { .. }, .. }) => Some((*from, *term)),
        _ => None,
    }
}

/// Returns the candidate and term of every election in which a majority granted its vote.
fn elected(test: &Test, members: ServerSet) -> BTreeSet<(ServerId, Term)> {
    let mut votes: BTreeMap<(ServerId, Term), ServerSet> = BTreeMap::new();
    for (_, call) in test.calls().filter(|(_, call)| call.is_accepted()) {
        if let (Some(election), Some((candidate, voter, _))) = (election(call), call.parties())
            && voter != candidate
        {
            votes.entry(election).or_insert(ServerSet::EMPTY).insert(voter);
        }
    }
    // The candidate also votes for itself.
    votes.retain(|_, voters| voters.len() + 1 >= members.majority());
    votes.into_keys().collect()
}

/// Returns the times in `term_starts` in ascending order, each with the highest term that had started by then.
fn highest_terms(term_starts: &BTreeMap<Term, u64>) -> Vec<(u64, Term)> {
    let mut starts: Vec<(u64, Term)> = term_starts.iter().map(|(term, start)| (*start, *term)).collect();
    starts.sort_unstable();
    let mut highest = Term::ZERO;
    for (_, term) in &mut starts {
        highest = highest.max(*term);
        *term = highest;
    }
    starts
}

/// Returns, for each server and term, the start of the last handler that agreed to a request of that term.
fn last_replies(test: &Test) -> BTreeMap<(ServerId, Term), u64> {
    let mut last = BTreeMap::new();
    for (event, call) in test.calls() {
        if let Some(((_, server, term), (_, reply))) = call.parties().zip(call.handled())
            && reply.term == term
            && reply.agreed
        {
            last.insert((server, term), event.time.saturating_sub(test.blur));
        }
    }
    last
}

//! Checks that leaders were elected and commit only what they may, and that terms have one leader and entries
//! one command.
//!
//! For each leader and term, a reference server (this project's Raft) receives the same votes and
//! acknowledgements at their earliest possible arrival times. Each AppendEntries is compared with that
//! server's role and commit index at the time of sending.

use super::known_commit::KnownCommit;
use super::replies::possible_state::reference_output;
use crate::facts::Facts;
use crate::infer_rpcs::rpc_kinds::may_acknowledge;
use crate::model::{Call, Check, Coverage, Fault, Reply, Request, SkipReason, Test};
use raftglass_raft::{
    AppendReply, Body, Decision, Durable, EntryId, Index, Message, Options, Output, Payload, Raft, Role,
    Rules, ServerId, Term, Timer,
};
use std::collections::BTreeMap;

/// An event at a leader, with the event index of its call. At equal times replies come first, which favors
/// the leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum LeaderEvent {
    ReplyArrives(usize),
    SendsAppend(usize),
}

/// Returns the faults in leaders' requests, each with its event index.
///
/// `matched` holds the follower's possible match index for each accepted AppendEntries. It can exceed the
/// last entry sent, and some implementations return it in the reply. `known_commit` holds the commit indexes
/// that servers learned as followers, and is extended with those that they reach as leaders.
pub(crate) fn check(
    facts: &Facts<'_>,
    matched: &BTreeMap<usize, Index>,
    known_commit: &mut BTreeMap<ServerId, KnownCommit>,
    coverage: &mut Coverage,
) -> Vec<(usize, Fault)> {
    let mut faults = Vec::new();
    // The commit index of any leader, if servers pass it on to each other.
    let mut shared = KnownCommit::default();
    for ((term, server), mut events) in leader_events(facts) {
        events.sort_unstable();
        let known = known_commit.entry(server).or_default();
        let mut leader = ReferenceLeader::new(facts, server, term);
        for (time, leader_event) in events {
            match leader_event {
                LeaderEvent::ReplyArrives(event_index) => {
                    if let Some(call) = facts.test.call(event_index) {
                        leader.receive_reply(call, matched.get(&event_index).copied().unwrap_or_default());
                    }
                    known.add(time, leader.raft.commit_index());
                    if facts.test.shares_commit_index {
                        shared.add(time, leader.raft.commit_index());
                    }
                }
                LeaderEvent::SendsAppend(event_index) => {
                    let Some(call) = facts.test.call(event_index) else { continue };
                    let fault = leader.fault(call, known.known_at(time).max(shared.known_at(time)));
                    faults.extend(fault.map(|fault| (event_index, fault)));
                }
            }
        }
    }
    for known in known_commit.values_mut() {
        shared.0.iter().for_each(|(time, index)| known.add(*time, *index));
    }
    faults.retain(|(event_index, fault)| {
        let reason = facts.test.call(*event_index).and_then(|call| hidden_explanation(facts, fault, call));
        if let Some(reason) = reason {
            let line = Some(facts.test.events[*event_index].line);
            // The reference server commits nothing unless it is elected.
            coverage.limit(Check::Commits, reason, line);
            if matches!(fault, Fault::NotElected { .. }) {
                coverage.limit(Check::Elections, reason, line);
            }
        }
        reason.is_none()
    });
    faults.extend(second_leaders(facts.test));
    faults.extend(changed_entries(facts.test));
    faults
}

/// Returns why a call that the trace lacks may hold the vote or the acknowledgement that `fault` misses.
fn hidden_explanation(facts: &Facts<'_>, fault: &Fault, call: &Call) -> Option<SkipReason> {
    let (server, _, term) = call.parties()?;
    match fault {
        Fault::NotCommitted { says, .. } => facts.hidden_commit((server, term), *says, call.sent),
        // No missing line can elect a server in a term that another has won.
        _ if facts.knows_gaps && facts.is_won_by_other(server, term) => None,
        _ => facts.hidden_call(facts.before_term(server, term), call.sent),
    }
}

/// Returns, for each term and leader, the arrivals of replies and the sends of AppendEntries, unsorted and
/// each with its time in microseconds.
fn leader_events(facts: &Facts<'_>) -> BTreeMap<(Term, ServerId), Vec<(u64, LeaderEvent)>> {
    let arrivals = facts.test.replies_heard();
    // A request that is not in Figure 2 may acknowledge an earlier one, at any time after its delivery.
    let has_other_requests = facts.test.calls().any(|(_, call)| may_acknowledge(call));
    let mut leader_events: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (event_index, event) in facts.test.events.iter().enumerate() {
        let Some((call, Message { from, to, term, body })) = event.message() else { continue };
        if from == to || !facts.leads(*from, *term) {
            continue;
        }
        let events = leader_events.entry((*term, *from)).or_default();
        let open_since = call.unanswered_at().or(call.is_partly_acknowledged().then_some(event.time));
        if let Some(arrives) =
            open_since.filter(|_| has_other_requests).or(arrivals.get(&event_index).copied())
        {
            // With a coarse clock, this is the latest possible time, and the leader may have acted a tick earlier.
            let arrives = arrives.saturating_sub(facts.test.ambiguity.resolution.tick).max(call.sent);
            events.push((arrives, LeaderEvent::ReplyArrives(event_index)));
        }
        if matches!(body, Body::AppendEntries { .. }) {
            events.push((call.sent, LeaderEvent::SendsAppend(event_index)));
        }
    }
    leader_events
}

/// An instance of this project's Raft that stands in for one traced leader in one term, to show whether that
/// leader was elected and what it may commit.
struct ReferenceLeader<'a> {
    facts: &'a Facts<'a>,
    raft: Raft,
    disk: Durable,
    /// Latest `Decision::WaitForOwnTerm`, which explains why entries stored on a majority are not committed
    /// (§5.4.2).
    commit_blocker: Option<Decision>,
}

impl<'a> ReferenceLeader<'a> {
    /// Creates a candidate of `term` whose log is the leader's reconstructed log without the entries of
    /// `term`.
    fn new(facts: &'a Facts<'a>, server: ServerId, term: Term) -> ReferenceLeader<'a> {
        let mut log = facts.log_of(server, term).cloned().unwrap_or_default();
        let own = log.first_of_term_at(log.last_index()).filter(|_| log.last().term == term);
        if let Some(first) = own {
            log.truncate_from(first);
        }
        let disk = Durable::recovered(Term(term.0.saturating_sub(1)), None, log);
        let mut output = Output::default();
        let mut raft =
            Raft::start(server, facts.members, Options::default(), Rules::default(), &disk, &mut output);
        raft.timeout(Timer::Election, &mut output);
        let mut leader = ReferenceLeader { facts, raft, disk, commit_blocker: None };
        leader.complete_writes(output);
        leader
    }

    /// Completes the writes in `output` immediately and updates `commit_blocker`. Messages are discarded,
    /// since the trace already has them.
    fn complete_writes(&mut self, mut output: Output) {
        output.complete_writes(&mut self.disk);
        let mut more = reference_output();
        self.raft.written(&self.disk, &mut more);
        let decisions = output.decisions.into_iter().chain(more.decisions).flatten();
        let mut blockers = decisions.filter(|decision| matches!(decision, Decision::WaitForOwnTerm { .. }));
        self.commit_blocker = blockers.next_back().or(self.commit_blocker);
    }

    /// Delivers the reply to `call` to the reference server, unless it is of a later term. A request without a
    /// reply counts as accepted. An acceptance covers the entries sent, or up to `matched` if that is higher,
    /// and a rejection only up to `matched`.
    fn receive_reply(&mut self, call: &Call, matched: Index) {
        let Request::Message(Message { from, to, term, body }) = &call.request else { return };
        let reply = call.handled().map_or(Reply { term: *term, agreed: true }, |(_, reply)| reply);
        if reply.term > *term || !reply.agreed && matched == Index::ZERO {
            return;
        }
        let body = match body {
            Body::AppendEntries { prev_log, entries, .. } => {
                let sent = if reply.agreed { prev_log.index.plus(entries.len()) } else { Index::ZERO };
                let match_index = sent.max(matched);
                self.append_up_to(match_index);
                Body::AppendEntriesReply(AppendReply::Matched { match_index })
            }
            _ => Body::RequestVoteReply { vote_granted: true },
        };
        let mut output = reference_output();
        self.raft.receive(Message { from: *to, to: *from, term: *term, body }, &mut output);
        self.complete_writes(output);
    }

    /// Appends empty commands up to `index`, in place of client requests, which are never recorded. Does
    /// nothing if `index` is beyond the leader's reconstructed log.
    fn append_up_to(&mut self, index: Index) {
        let missing = index.0.saturating_sub(self.raft.log().last_index().0);
        let known =
            self.facts.log_of(self.raft.id(), self.raft.term()).map_or(Index::ZERO, |log| log.last_index());
        if missing > 0 && index <= known {
            let mut output = reference_output();
            let commands = (0..missing as usize).map(|_| [0_u8; 0].as_slice());
            if self.raft.propose_all(commands, &mut output).is_ok() {
                self.complete_writes(output);
            }
        }
    }

    /// Checks the AppendEntries in `call` against the reference server's current state. Returns `NotElected`
    /// if that server is still a candidate, `NotCommitted` if `leaderCommit` exceeds both its commit index
    /// and `known` (the highest that the leader can have learned), and otherwise `None`.
    fn fault(&self, call: &Call, known: Index) -> Option<Fault> {
        let Request::Message(Message { from, term, body: Body::AppendEntries { leader_commit, .. }, .. }) =
            &call.request
        else {
            return None;
        };
        let (server, term, claimed) = (*from, *term, *leader_commit);
        match self.raft.role() {
            Role::Candidate(candidate) => {
                let (votes, majority) = (candidate.votes(), self.facts.members.majority());
                Some(Fault::NotElected { server, term, votes, majority })
            }
            _ if claimed > known.max(self.raft.commit_index()) => {
                Some(Fault::NotCommitted { server, says: claimed, known, why: self.commit_blocker })
            }
            _ => None,
        }
    }
}

/// Finds AppendEntries from a server other than the first one that sent any in that term.
///
/// "At most one leader can be elected in a given term" (Figure 3, Election Safety).
fn second_leaders(test: &Test) -> Vec<(usize, Fault)> {
    let appends = test.messages().filter(|(_, call, _)| call.prev_log().is_some());
    let mut leaders = BTreeMap::new();
    let mut faults = Vec::new();
    for (event_index, _, Message { from, term, .. }) in appends {
        let leader = *leaders.entry(*term).or_insert(*from);
        if leader != *from {
            faults.push((event_index, Fault::SecondLeader { server: *from, leader, term: *term }));
        }
    }
    faults
}

/// Finds AppendEntries with an entry whose payload differs from the first one sent with that index and term.
///
/// "If two entries in different logs have the same index and term, then they store the same command" (§5.3).
fn changed_entries(test: &Test) -> Vec<(usize, Fault)> {
    let mut payloads: BTreeMap<EntryId, (&Payload, usize)> = BTreeMap::new();
    let mut faults = Vec::new();
    for (event_index, _, Message { from, body, .. }) in test.messages() {
        let Body::AppendEntries { prev_log, entries, .. } = body else { continue };
        for (entry, offset) in entries.iter().zip(1..) {
            let id = EntryId { index: prev_log.index.plus(offset), term: entry.term };
            let (payload, earlier) = *payloads.entry(id).or_insert((&entry.payload, event_index));
            if *payload != entry.payload {
                let earlier_line = test.events[earlier].line;
                faults.push((event_index, Fault::ChangedEntry { server: *from, entry: id, earlier_line }));
                break;
            }
        }
    }
    faults
}

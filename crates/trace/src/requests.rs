//! Judges what leaders say: one of this project's own servers is given the same votes and acknowledgements, and is asked
//! whether it leads, and what it has committed.

use super::event::{Call, EventKind, Reply, Request, Test};
use super::facts::{Facts, arrivals};
use super::verdict::Fault;
use raftglass_raft::{
    AppendReply, Body, Decision, Durable, EntryId, Index, Message, Options, Output, Payload, Raft, Role,
    Rules, ServerId, Term, Timer,
};
use std::collections::BTreeMap;

/// From when on a server can know that so much is committed: the later, the more.
#[derive(Clone, Debug, Default)]
pub(super) struct Learned(BTreeMap<u64, Index>);

impl Learned {
    pub(super) fn add(&mut self, time: u64, index: Index) {
        if index > self.known_at(time) {
            while let Some((later, _)) = self.0.range(time..).next().filter(|(_, known)| **known <= index) {
                let later = *later;
                self.0.remove(&later);
            }
            self.0.insert(time, index);
        }
    }

    pub(super) fn known_at(&self, time: u64) -> Index {
        self.0.range(..=time).next_back().map_or(Index::ZERO, |(_, index)| *index)
    }
}

/// What concerns a leader, at one moment. In this order where moments are equal.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Moment {
    Hears(usize),
    Says(usize),
}

/// What is wrong with the requests of leaders, by the numbers of their events. What leaders commit is added to what they have
/// learned as followers. Followers may tell them how far their logs are `matched`, which can be further than by what was sent.
pub(super) fn judge(
    facts: &Facts<'_>,
    matched: &BTreeMap<usize, Index>,
    learned: &mut BTreeMap<ServerId, Learned>,
) -> Vec<(usize, Fault)> {
    let mut faults = Vec::new();
    for ((term, server), mut moments) in reigns(facts) {
        moments.sort_unstable();
        let known = learned.entry(server).or_default();
        let mut leader = Leadership::new(facts, server, term);
        for (time, moment) in moments {
            match moment {
                Moment::Hears(number) => {
                    if let Some(call) = call(facts.test, number) {
                        leader.hears(call, matched.get(&number).copied().unwrap_or_default());
                    }
                    known.add(time, leader.raft.commit_index());
                }
                Moment::Says(number) => {
                    let Some(call) = call(facts.test, number) else { continue };
                    let fault = leader.fault(call, known.known_at(time));
                    faults.extend(fault.map(|fault| (number, fault)));
                }
            }
        }
    }
    // A line that is missing may have told of the vote or the acknowledgement. Only numbers show that none is.
    let whole_until = if facts.knows_gaps { facts.whole_until } else { 0 };
    faults.retain(|(number, _)| call(facts.test, *number).is_some_and(|call| call.sent <= whole_until));
    faults.extend(second_leaders(facts.test));
    faults.extend(changed_entries(facts.test));
    faults
}

fn call(test: &Test, number: usize) -> Option<&Call> {
    match &test.events.get(number)?.what {
        EventKind::Call(call) => Some(call),
        _ => None,
    }
}

/// What each leader of each term has heard and said.
fn reigns(facts: &Facts<'_>) -> BTreeMap<(Term, ServerId), Vec<(u64, Moment)>> {
    let arrivals = arrivals(facts.test);
    let mut reigns: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (number, event) in facts.test.events.iter().enumerate() {
        let EventKind::Call(call) = &event.what else { continue };
        let Request::Message(Message { from, to, term, body }) = &call.request else { continue };
        if from == to || !facts.leads(*from, *term) {
            continue;
        }
        let moments = reigns.entry((*term, *from)).or_default();
        if let Some(arrives) = arrivals.get(&number) {
            moments.push((*arrives, Moment::Hears(number)));
        }
        if matches!(body, Body::AppendEntries { .. }) {
            moments.push((call.sent, Moment::Says(number)));
        }
    }
    reigns
}

/// One of this project's own servers in the place of a leader.
struct Leadership<'a> {
    facts: &'a Facts<'a>,
    raft: Raft,
    disk: Durable,
    /// Why it has not committed what a majority has.
    waits: Option<Decision>,
}

impl<'a> Leadership<'a> {
    /// It stands for election, with the log that the leader had then.
    fn new(facts: &'a Facts<'a>, server: ServerId, term: Term) -> Leadership<'a> {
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
        let mut leadership = Leadership { facts, raft, disk, waits: None };
        leadership.write(output);
        leadership
    }

    /// Its disk is done at once, and what it sends is in the trace already.
    fn write(&mut self, mut output: Output) {
        output.complete_writes(&mut self.disk);
        let mut more = Output::explained();
        self.raft.written(&self.disk, &mut more);
        let decisions = output.decisions.into_iter().chain(more.decisions).flatten();
        let mut waits = decisions.filter(|decision| matches!(decision, Decision::WaitForOwnTerm { .. }));
        self.waits = waits.next_back().or(self.waits);
    }

    fn hears(&mut self, call: &Call, matched: Index) {
        let Request::Message(Message { from, to, term, body }) = &call.request else { return };
        let Some((_, Reply { agreed: true, term: said })) = call.handled() else { return };
        if said > *term {
            return;
        }
        let body = match body {
            Body::AppendEntries { prev_log, entries, .. } => {
                let match_index = prev_log.index.plus(entries.len()).max(matched);
                self.append_up_to(match_index);
                Body::AppendEntriesReply(AppendReply::Matched { match_index })
            }
            _ => Body::RequestVoteReply { vote_granted: true },
        };
        let mut output = Output::explained();
        self.raft.receive(Message { from: *to, to: *from, term: *term, body }, &mut output);
        self.write(output);
    }

    /// The entries of its own term come from clients, whom no line shows.
    fn append_up_to(&mut self, index: Index) {
        let lacks = index.0.saturating_sub(self.raft.log().last_index().0);
        let known =
            self.facts.log_of(self.raft.id(), self.raft.term()).map_or(Index::ZERO, |log| log.last_index());
        if lacks > 0 && index <= known {
            let mut output = Output::explained();
            let commands = (0..lacks as usize).map(|_| [0_u8; 0].as_slice());
            if self.raft.propose_all(commands, &mut output).is_ok() {
                self.write(output);
            }
        }
    }

    /// What is wrong with it that this is said now.
    fn fault(&self, call: &Call, known: Index) -> Option<Fault> {
        let Request::Message(Message { from, term, body: Body::AppendEntries { leader_commit, .. }, .. }) =
            &call.request
        else {
            return None;
        };
        let (server, term, says) = (*from, *term, *leader_commit);
        match self.raft.role() {
            Role::Candidate(candidate) => {
                let (votes, majority) = (candidate.votes(), self.facts.members.majority());
                Some(Fault::NotElected { server, term, votes, majority })
            }
            _ if says > known.max(self.raft.commit_index()) => {
                Some(Fault::NotCommitted { server, says, known, why: self.waits })
            }
            _ => None,
        }
    }
}

/// All that leaders have sent, by the numbers of the events.
fn sent_by_leaders(test: &Test) -> impl Iterator<Item = (usize, &Message)> {
    test.events.iter().enumerate().filter_map(|(number, event)| match &event.what {
        EventKind::Call(call) => match &call.request {
            Request::Message(message) if matches!(message.body, Body::AppendEntries { .. }) => {
                Some((number, message))
            }
            _ => None,
        },
        _ => None,
    })
}

/// "At most one leader can be elected in a given term" (Figure 3, Election Safety).
fn second_leaders(test: &Test) -> Vec<(usize, Fault)> {
    let mut leaders = BTreeMap::new();
    let mut faults = Vec::new();
    for (number, Message { from, term, .. }) in sent_by_leaders(test) {
        let leader = *leaders.entry(*term).or_insert(*from);
        if leader != *from {
            faults.push((number, Fault::SecondLeader { server: *from, leader, term: *term }));
        }
    }
    faults
}

/// "If two entries in different logs have the same index and term, then they store the same command" (§5.3).
fn changed_entries(test: &Test) -> Vec<(usize, Fault)> {
    let mut payloads: BTreeMap<EntryId, &Payload> = BTreeMap::new();
    let mut faults = Vec::new();
    for (number, Message { from, body, .. }) in sent_by_leaders(test) {
        let Body::AppendEntries { prev_log, entries, .. } = body else { continue };
        for (entry, place) in entries.iter().zip(1..) {
            let id = EntryId { index: prev_log.index.plus(place), term: entry.term };
            if *payloads.entry(id).or_insert(&entry.payload) != &entry.payload {
                faults.push((number, Fault::ChangedEntry { server: *from, entry: id }));
                break;
            }
        }
    }
    faults
}

//! A correct Raft server after Figures 2 and 13 of the paper. It shares no code with this project's Raft,
//! which the judge uses as its reference. Times are in microseconds.

use super::log::{Entry, EntryId, Log};
use super::random::Random;
use super::style::{PreVote, SelfCalls, Style};
use std::collections::BTreeSet;
use std::ops::Range;

const HEARTBEAT_INTERVAL: u64 = 50_000;
const ELECTION_TIMEOUT: Range<u64> = 150_000..300_000;

#[derive(Clone, Debug)]
pub struct Request {
    pub from: usize,
    pub to: usize,
    pub term: u64,
    pub body: Body,
}

#[derive(Clone, Debug)]
pub enum Body {
    PreVote { last: EntryId },
    Vote { last: EntryId },
    Append { prev: EntryId, entries: Vec<Entry>, commit: usize },
    Snapshot { last: EntryId },
}

#[derive(Clone, Copy, Debug)]
pub struct Reply {
    pub term: u64,
    pub agreed: bool,
    /// Index of the entry that the leader should send next, after a refused AppendEntries.
    pub retry_from: Option<usize>,
}

/// An effect of a step of a server.
pub enum Output {
    Send(Request),
    Apply(usize, Entry),
    ApplySnapshot(EntryId),
    TakeSnapshot(usize),
    Elected,
    /// A case occurred that the test has to cover.
    Covered(&'static str),
}

/// The persistent state.
#[derive(Clone, PartialEq, Default)]
pub struct Disk {
    pub term: u64,
    pub vote: Option<usize>,
    pub log: Log,
}

enum Role {
    Follower,
    PreCandidate { votes: BTreeSet<usize> },
    Candidate { votes: BTreeSet<usize> },
    Leader { next: Vec<usize>, matched: Vec<usize> },
}

pub struct Server {
    id: usize,
    cluster_size: usize,
    style: Style,
    random: Random,
    pub disk: Disk,
    role: Role,
    /// Index of the last entry that is committed.
    commit: usize,
    /// Index of the last entry that is applied. It exceeds `commit` only through `Style::applies_alone`.
    applied: usize,
    /// Time of the next heartbeat of a leader, or else of the election timeout.
    deadline: u64,
    /// Time until which pre-votes are refused, because a leader has sent a request.
    has_leader_until: u64,
    pub outputs: Vec<Output>,
}

impl Server {
    pub fn start(
        id: usize,
        cluster_size: usize,
        style: Style,
        disk: Disk,
        mut random: Random,
        now: u64,
    ) -> Server {
        let snapshot = Some(disk.log.snapshot).filter(|last| style.applies_own_snapshot && last.index > 0);
        Server {
            id,
            cluster_size,
            style,
            deadline: now + random.range(ELECTION_TIMEOUT),
            random,
            commit: disk.log.snapshot.index,
            applied: disk.log.snapshot.index,
            disk,
            role: Role::Follower,
            has_leader_until: 0,
            outputs: Vec::from_iter(snapshot.map(Output::ApplySnapshot)),
        }
    }

    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    pub fn tick(&mut self, now: u64) {
        if now < self.deadline {
            return;
        }
        if self.style.self_calls == SelfCalls::Ping && !self.is_leader() {
            self.call_itself(0, Body::Vote { last: EntryId::default() });
        }
        if self.is_leader() {
            self.deadline = now + HEARTBEAT_INTERVAL;
            if self.style.self_calls == SelfCalls::Broadcasts {
                let heartbeat =
                    Body::Append { prev: self.disk.log.last(), entries: Vec::new(), commit: self.commit };
                self.call_itself(self.disk.term, heartbeat);
            }
            self.replicate_to_all();
        } else if self.style.pre_vote == PreVote::Off {
            self.start_election(now);
        } else {
            self.reset_election_timer(now);
            self.role = Role::PreCandidate { votes: BTreeSet::from([self.id]) };
            self.broadcast(self.disk.term + 1, &Body::PreVote { last: self.disk.log.last() });
        }
    }

    /// Appends a command, or a no-op for `None`, if the server is the leader.
    pub fn propose(&mut self, command: Option<u64>) {
        if self.is_leader() {
            self.disk.log.overwrite(self.disk.log.last().index + 1, Entry { term: self.disk.term, command });
            if self.style.applies_alone {
                self.apply_up_to(self.disk.log.last().index);
            }
            if self.style.sends_at_once {
                self.replicate_to_all();
            }
        }
    }

    pub fn handle_request(&mut self, request: &Request, now: u64) -> Reply {
        if !matches!(request.body, Body::PreVote { .. }) {
            self.adopt_term(request.term, now);
        }
        let mut retry_from = None;
        let agreed = match &request.body {
            _ if request.term < self.disk.term || request.term == 0 => false,
            _ if request.from == self.id => true,
            Body::PreVote { last } => {
                let has_leader = self.is_leader() || now < self.has_leader_until;
                request.term > self.disk.term && *last >= self.disk.log.last() && !has_leader
            }
            Body::Vote { last } => {
                let is_free = self.disk.vote.is_none_or(|vote| vote == request.from);
                let grants = is_free && *last >= self.disk.log.last();
                if grants {
                    self.disk.vote = Some(request.from);
                    self.reset_election_timer(now);
                }
                grants
            }
            Body::Append { prev, entries, commit } => {
                self.follow_leader(now);
                retry_from = self.append(*prev, entries, *commit).err();
                retry_from.is_none()
            }
            Body::Snapshot { last } => {
                self.follow_leader(now);
                if last.index > self.commit {
                    self.disk.log.compact(*last);
                    (self.commit, self.applied) = (last.index, last.index);
                    self.outputs
                        .extend([Output::ApplySnapshot(*last), Output::Covered("installed snapshot")]);
                }
                true
            }
        };
        Reply { term: self.disk.term, agreed, retry_from }
    }

    pub fn handle_reply(&mut self, request: &Request, reply: Reply, now: u64) {
        self.adopt_term(reply.term, now);
        let is_pre_vote = matches!(request.body, Body::PreVote { .. });
        if request.term != self.disk.term + u64::from(is_pre_vote) || request.to == self.id {
            return;
        }
        let (peer, majority) = (request.to, self.cluster_size / 2 + 1);
        match (&mut self.role, &request.body) {
            (Role::PreCandidate { votes }, Body::PreVote { .. }) if reply.agreed => {
                votes.insert(peer);
                if votes.len() >= majority {
                    self.outputs.push(Output::Covered("won pre-vote"));
                    self.start_election(now);
                }
            }
            (Role::Candidate { votes }, Body::Vote { .. }) if reply.agreed => {
                votes.insert(peer);
                if votes.len() >= majority {
                    self.become_leader(now);
                }
            }
            (Role::Leader { next, matched }, Body::Append { prev, entries, .. }) => match reply.retry_from {
                None => self.record_match(peer, prev.index + entries.len()),
                // A refusal of any other request is stale.
                Some(index) if prev.index + 1 == next[peer] => {
                    next[peer] = index.max(matched[peer] + 1).min(self.disk.log.last().index + 1);
                    if next[peer] < prev.index {
                        self.outputs.push(Output::Covered("fast backtracking"));
                    }
                    self.replicate(peer);
                }
                Some(_) => {}
            },
            (Role::Leader { .. }, Body::Snapshot { last }) => self.record_match(peer, last.index),
            _ => {}
        }
    }

    fn reset_election_timer(&mut self, now: u64) {
        self.deadline = now + self.random.range(ELECTION_TIMEOUT);
    }

    fn adopt_term(&mut self, term: u64, now: u64) {
        if term > self.disk.term {
            if self.is_leader() {
                self.reset_election_timer(now);
            }
            (self.disk.term, self.disk.vote, self.role) = (term, None, Role::Follower);
        }
    }

    fn follow_leader(&mut self, now: u64) {
        self.role = Role::Follower;
        self.has_leader_until = now + ELECTION_TIMEOUT.start;
        self.reset_election_timer(now);
    }

    fn start_election(&mut self, now: u64) {
        (self.disk.term, self.disk.vote) = (self.disk.term + 1, Some(self.id));
        self.role = Role::Candidate { votes: BTreeSet::from([self.id]) };
        self.reset_election_timer(now);
        let request = Body::Vote { last: self.disk.log.last() };
        self.broadcast(self.disk.term, &request);
        if self.style.self_calls == SelfCalls::Broadcasts {
            self.call_itself(self.disk.term, request);
        }
    }

    fn become_leader(&mut self, now: u64) {
        let next = vec![self.disk.log.last().index + 1; self.cluster_size];
        self.role = Role::Leader { next, matched: vec![0; self.cluster_size] };
        self.deadline = now;
        self.outputs.push(Output::Elected);
        if self.style.no_op {
            self.propose(None);
        }
    }

    /// Stores the entries of an AppendEntries, or returns the index from which the leader should retry.
    fn append(&mut self, prev: EntryId, entries: &[Entry], leader_commit: usize) -> Result<(), usize> {
        let log = &mut self.disk.log;
        let snapshot = log.snapshot.index;
        if prev.index < snapshot {
            if self.style.refuses_before_snapshot {
                self.outputs.push(Output::Covered("refusal before a snapshot"));
                return Err(snapshot + 1);
            }
            // A snapshot has only committed entries, which the leader of the current term has, too.
            self.outputs.push(Output::Covered("acceptance before a snapshot"));
        } else if !log.contains(prev) {
            let term_at = |index| log.id_at(index).map(|id| id.term);
            let first_of_term =
                (snapshot + 1..prev.index).find(|index| term_at(*index) == term_at(prev.index));
            let fast = first_of_term.unwrap_or(prev.index);
            return Err(if self.style.fast_backtracking { fast } else { prev.index });
        }
        for (index, entry) in (prev.index + 1..).zip(entries).filter(|(index, _)| *index > snapshot) {
            if !log.contains(EntryId { term: entry.term, index }) && log.overwrite(index, *entry) {
                self.outputs.push(Output::Covered("overwritten entry"));
            }
        }
        if entries.len() > 1 {
            self.outputs.push(Output::Covered("batch"));
        }
        self.commit_up_to(leader_commit.min(prev.index + entries.len()));
        Ok(())
    }

    /// Records that `peer` has the leader's log up to `index`, and commits what a majority has.
    fn record_match(&mut self, peer: usize, index: usize) {
        let Role::Leader { next, matched } = &mut self.role else { return };
        if index <= matched[peer] {
            return;
        }
        let last = self.disk.log.last().index;
        (matched[peer], matched[self.id], next[peer]) = (index, last, index + 1);
        let mut sorted = matched.clone();
        sorted.sort_unstable();
        let on_majority = EntryId { term: self.disk.term, index: sorted[(self.cluster_size - 1) / 2] };
        let commits = on_majority.index > self.commit && self.disk.log.contains(on_majority);
        if commits {
            self.commit_up_to(on_majority.index);
        }
        if commits && self.style.sends_at_once {
            self.replicate_to_all();
        } else if index < last {
            self.replicate(peer);
        }
    }

    fn apply_up_to(&mut self, index: usize) {
        while self.applied < index {
            self.outputs.push(Output::Apply(self.applied + 1, self.disk.log.after(self.applied)[0]));
            self.applied += 1;
        }
    }

    /// Applies the entries up to `index`, and takes a snapshot if one is due.
    fn commit_up_to(&mut self, index: usize) {
        self.commit = self.commit.max(index);
        self.apply_up_to(self.commit);
        let log = &mut self.disk.log;
        if self.style.snapshot_every.is_some_and(|every| self.commit >= log.snapshot.index + every) {
            log.compact(log.id_at(self.commit).unwrap());
            self.outputs.push(Output::TakeSnapshot(self.commit));
        }
    }

    fn peers(&self) -> impl Iterator<Item = usize> + use<> {
        let id = self.id;
        (0..self.cluster_size).filter(move |peer| *peer != id)
    }

    fn call_itself(&mut self, term: u64, body: Body) {
        self.outputs.push(Output::Send(Request { from: self.id, to: self.id, term, body }));
    }

    fn broadcast(&mut self, term: u64, body: &Body) {
        for to in self.peers() {
            self.outputs.push(Output::Send(Request { from: self.id, to, term, body: body.clone() }));
        }
    }

    fn replicate_to_all(&mut self) {
        self.peers().for_each(|peer| self.replicate(peer));
    }

    fn replicate(&mut self, to: usize) {
        let Role::Leader { next, .. } = &self.role else { return };
        let log = &self.disk.log;
        let body = match log.id_at(next[to] - 1) {
            Some(prev) => {
                let entries = log.after(prev.index).iter().take(self.style.max_batch).copied().collect();
                Body::Append { prev, entries, commit: self.commit }
            }
            None => Body::Snapshot { last: log.snapshot },
        };
        self.outputs.push(Output::Send(Request { from: self.id, to, term: self.disk.term, body }));
    }
}

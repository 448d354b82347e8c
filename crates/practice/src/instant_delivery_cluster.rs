//! A minimal cluster without time or randomness: messages are delivered immediately or dropped, and disk
//! writes complete immediately. Its behavior depends only on the rules of the paper, which keeps generated
//! questions stable.

use raftglass_raft::{
    Apply, Body, Durable, EntryId, Index, Message, Options, Output, Raft, Role, Rules, ServerId, ServerSet,
    Term, Timer,
};
use std::collections::VecDeque;

/// A cluster of Raft servers. No message is in flight between two method calls.
#[derive(Clone, Debug)]
pub(super) struct Cluster {
    members: ServerSet,
    servers: Vec<Member>,
    /// The side of the partition that contains S1. All other servers form the second side.
    side: ServerSet,
    /// Terms of all entries that were ever committed, starting at index 1.
    committed: Vec<Term>,
    /// Every application of an entry by a server, in order.
    applied: Vec<(ServerId, EntryId)>,
    options: Options,
    rules: Rules,
    /// Server whose incoming messages are recorded in `inbox`.
    recorded_server: Option<ServerId>,
    inbox: Vec<HandledMessage>,
}

#[derive(Clone, Debug)]
struct Member {
    id: ServerId,
    disk: Durable,
    /// `None` while the server is down.
    raft: Option<Raft>,
    output: Output,
}

/// A delivered message, with the receiver's reply and its state before and after.
#[derive(Clone, Debug)]
pub(super) struct HandledMessage {
    pub(super) message: Message,
    pub(super) before: Raft,
    pub(super) after: Raft,
    pub(super) reply: Option<Body>,
}

/// Result of a campaign: one candidate's election attempts, repeated until it wins or cannot win.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Election {
    /// Servers that voted for the candidate, including itself.
    pub(super) votes: ServerSet,
    /// Whether the candidate became leader.
    pub(super) won: bool,
    /// Number of election timeouts that the campaign took.
    pub(super) attempts: usize,
    /// Term of the last attempt.
    pub(super) term: Term,
}

impl Cluster {
    /// Starts one server from each disk, numbered from S1.
    pub(super) fn new(disks: impl Iterator<Item = Durable>, options: Options) -> Cluster {
        Cluster::with_rules(disks, options, Rules::default())
    }

    /// Starts one server from each disk, with `rules` instead of the paper's.
    pub(super) fn with_rules(
        disks: impl Iterator<Item = Durable>,
        options: Options,
        rules: Rules,
    ) -> Cluster {
        let disks: Vec<Durable> = disks.collect();
        let members = ServerSet::up_to(u8::try_from(disks.len()).unwrap_or(u8::MAX));
        let member = |(id, disk)| Member { id, disk, raft: None, output: Output::default() };
        let servers = members.iter().zip(disks).map(member).collect();
        let mut cluster = Cluster {
            members,
            servers,
            side: members,
            committed: Vec::new(),
            applied: Vec::new(),
            options,
            rules,
            recorded_server: None,
            inbox: Vec::new(),
        };
        members.iter().for_each(|id| cluster.restart(id));
        cluster
    }

    pub(super) fn members(&self) -> ServerSet {
        self.members
    }

    /// Returns a server's Raft state, or `None` if it is down.
    pub(super) fn raft(&self, id: ServerId) -> Option<&Raft> {
        self.servers.get(id.position())?.raft.as_ref()
    }

    /// Returns a server's durable state.
    pub(super) fn disk(&self, id: ServerId) -> Option<&Durable> {
        self.servers.get(id.position()).map(|member| &member.disk)
    }

    pub(super) fn is_leader(&self, id: ServerId) -> bool {
        self.raft(id).is_some_and(|raft| matches!(raft.role(), Role::Leader(_)))
    }

    /// Returns the highest index that was ever committed.
    pub(super) fn committed(&self) -> Index {
        Index(self.committed.len() as u64)
    }

    /// Returns every application of an entry by a server, in order.
    pub(super) fn applied(&self) -> &[(ServerId, EntryId)] {
        &self.applied
    }

    /// Makes all leaders send heartbeats until no term, log or commitIndex changes.
    pub(super) fn send_heartbeats(&mut self) {
        // With a changed rule, the state may never converge.
        const MAX_ROUNDS: usize = 20;
        let state = |cluster: &Cluster| -> Vec<(Term, EntryId, Index)> {
            let running = cluster.servers.iter().filter_map(|member| member.raft.as_ref());
            running.map(|raft| (raft.term(), raft.log().last(), raft.commit_index())).collect()
        };
        for _ in 0..MAX_ROUNDS {
            let before = state(self);
            for id in self.members.iter() {
                if self.is_leader(id) {
                    self.time_out(id);
                }
            }
            if state(self) == before {
                return;
            }
        }
    }

    pub(super) fn crash(&mut self, id: ServerId) {
        if let Some(member) = self.servers.get_mut(id.position()) {
            (member.raft, member.output) = (None, Output::default());
        }
    }

    pub(super) fn restart(&mut self, id: ServerId) {
        let (members, options, rules) = (self.members, self.options, self.rules);
        if let Some(Member { disk, raft, output, .. }) = self.servers.get_mut(id.position()) {
            *raft = Some(Raft::start(id, members, options, rules, disk, output));
        }
    }

    /// Returns whether the network has no partition.
    pub(super) fn is_fully_connected(&self) -> bool {
        self.side == self.members
    }

    /// Returns a new cluster that starts from the same disks with `options`.
    pub(super) fn restarted(&self, options: Options) -> Cluster {
        Cluster::new(self.servers.iter().map(|member| member.disk.clone()), options)
    }

    /// Partitions the network into `side` and the rest. Returns `false` if nothing changes.
    pub(super) fn partition(&mut self, side: ServerSet) -> bool {
        let has_first = self.members.iter().next().is_some_and(|first| side.contains(first));
        let side = self.members.iter().filter(|server| side.contains(*server) == has_first).collect();
        std::mem::replace(&mut self.side, side) != side
    }

    /// Returns whether two servers are on the same side of the partition.
    pub(super) fn can_reach(&self, from: ServerId, to: ServerId) -> bool {
        self.side.contains(from) == self.side.contains(to)
    }

    /// Fires a server's timer: a leader sends heartbeats, any other server starts an election.
    pub(super) fn time_out(&mut self, id: ServerId) {
        let timer = if self.is_leader(id) { Timer::Heartbeat } else { Timer::Election };
        self.call(id, |raft, output| raft.timeout(timer, output));
    }

    /// Submits a client command to a server. Returns whether it was accepted.
    pub(super) fn propose(&mut self, id: ServerId, command: &str) -> bool {
        self.call(id, |raft, output| raft.propose(command.as_bytes(), output).is_ok()).unwrap_or(false)
    }

    /// Starts elections on `candidate` until it wins or further attempts cannot help. That is the case when
    /// no reachable server is in a newer term or has voted for another candidate: any remaining refusal is
    /// due to the log, which only a leader changes.
    pub(super) fn campaign(&mut self, candidate: ServerId) -> Election {
        let mut attempts = 0;
        loop {
            self.time_out(candidate);
            attempts += 1;
            let term = self.raft(candidate).map(Raft::term).unwrap_or_default();
            let reachable = || {
                let reachable = self.servers.iter().filter(|member| self.can_reach(candidate, member.id));
                reachable.filter_map(|member| member.raft.as_ref())
            };
            let votes: ServerSet = reachable()
                .filter(|raft| raft.term() == term && raft.voted_for() == Some(candidate))
                .map(Raft::id)
                .collect();
            let is_final = |raft: &Raft| {
                raft.term() == term && raft.voted_for().is_none_or(|voted_for| voted_for == candidate)
            };
            let won = self.is_leader(candidate);
            if won || self.raft(candidate).is_none() || reachable().all(is_final) {
                return Election { votes, won, attempts, term };
            }
        }
    }

    /// Like [`campaign`](Cluster::campaign), but continues if `candidate` has only adopted a newer term in which
    /// no reachable server has voted. Released questions depend on `campaign` stopping there.
    pub(super) fn campaign_as_candidate(&mut self, candidate: ServerId) -> Election {
        let first = self.campaign(candidate);
        if first.votes.contains(candidate) {
            return first;
        }
        let next = self.campaign(candidate);
        Election { attempts: first.attempts + next.attempts, ..next }
    }

    /// Returns whether a Raft safety property appears to be violated. This is a quick estimate; the
    /// simulator's safety check is authoritative.
    pub(super) fn may_violate_safety(&self) -> bool {
        let running = || self.servers.iter().filter_map(|member| member.raft.as_ref());
        let terms = |raft: &Raft, to: Index| -> Vec<Term> {
            raft.log().iter_from(Index(1)).take(to.0 as usize).map(|(_, entry)| entry.term).collect()
        };
        let leaders = || running().filter(|raft| matches!(raft.role(), Role::Leader(_)));
        let newest = leaders().max_by_key(|raft| raft.term());
        let two_leaders =
            |one: &Raft| leaders().any(|other| other.id() != one.id() && other.term() == one.term());
        let lacks = |raft: &Raft| !terms(raft, raft.log().last_index()).starts_with(&self.committed);
        let differs = |raft: &Raft| {
            let mine = terms(raft, raft.commit_index());
            mine.iter().zip(&self.committed).any(|(mine, committed)| mine != committed)
        };
        let mismatched = |one: &Raft| {
            running().any(|other| {
                let (mine, theirs) = (terms(one, Index(u64::MAX)), terms(other, Index(u64::MAX)));
                let same = mine.iter().zip(&theirs).map(|(mine, theirs)| mine == theirs);
                let same: Vec<bool> = same.collect();
                same.iter()
                    .rposition(|same| *same)
                    .is_some_and(|last| same.iter().take(last).any(|same| !same))
            })
        };
        newest.is_some_and(lacks)
            || leaders().any(two_leaders)
            || running().any(differs)
            || running().any(mismatched)
    }

    /// Replaces the durable state of a server that is down.
    pub(super) fn set_disk(&mut self, id: ServerId, durable: Durable) {
        if let Some(member) = self.servers.get_mut(id.position()) {
            member.disk = durable;
        }
    }

    /// Runs `call` on the Raft state of server `id`, then delivers all resulting messages. Returns `None` if
    /// the server is down.
    fn call<T>(&mut self, id: ServerId, call: impl FnOnce(&mut Raft, &mut Output) -> T) -> Option<T> {
        let Member { raft, output, .. } = self.servers.get_mut(id.position())?;
        let result = call(raft.as_mut()?, output);
        let mut queue = VecDeque::new();
        self.process_output(id, &mut queue);
        self.deliver_all(queue);
        Some(result)
    }

    /// Delivers `queue` and all resulting messages. Messages that cross the partition or go to a crashed
    /// server are dropped.
    fn deliver_all(&mut self, mut queue: VecDeque<Message>) {
        // With changed rules, servers may reply to each other forever.
        const MAX_ROUNDS: usize = 2_000;
        for _ in 0..MAX_ROUNDS {
            let Some(message) = queue.pop_front() else { return };
            let (from, to, before) = (message.from, message.to, queue.len());
            let Some(Member { raft: Some(raft), output, .. }) = self.servers.get_mut(to.position()) else {
                continue;
            };
            if self.side.contains(from) != self.side.contains(to) {
                continue;
            }
            let recorded = (self.recorded_server == Some(to)).then(|| (message.clone(), raft.clone()));
            raft.receive(message, output);
            self.process_output(to, &mut queue);
            if let Some((message, raft)) = recorded
                && let Some(after) = self.raft(to).cloned()
            {
                let reply = queue.iter().skip(before).find(|reply| reply.to == from);
                let reply = reply.map(|reply| reply.body.clone());
                self.inbox.push(HandledMessage { message, before: raft, after, reply });
            }
        }
    }

    /// Starts recording the messages delivered to `to`, and discards earlier recordings.
    pub(super) fn record_inbox(&mut self, to: ServerId) {
        (self.recorded_server, self.inbox) = (Some(to), Vec::new());
    }

    /// Returns the recorded messages, oldest first.
    pub(super) fn inbox(&self) -> &[HandledMessage] {
        &self.inbox
    }

    /// Delivers a delayed copy of a message.
    pub(super) fn deliver(&mut self, copy: Message) {
        self.deliver_all(VecDeque::from([copy]));
    }

    /// Completes a server's writes, queues its messages, and records the entries that it applied and
    /// committed.
    fn process_output(&mut self, id: ServerId, queue: &mut VecDeque<Message>) {
        let Some(Member { disk, raft: Some(raft), output, .. }) = self.servers.get_mut(id.position()) else {
            return;
        };
        while !output.writes.is_empty() {
            output.complete_writes(disk);
            raft.written(disk, output);
        }
        output.release(disk, |message| queue.push_back(message));
        output.timers.clear();
        let applies = output.applies.drain(..);
        let entry = |apply: Apply| (id, EntryId { term: apply.entry.term, index: apply.index });
        self.applied.extend(applies.map(entry));
        let known = self.committed.len() as u64;
        let new = (known + 1..=raft.commit_index().0).filter_map(|index| raft.log().term_at(Index(index)));
        self.committed.extend(new);
    }
}

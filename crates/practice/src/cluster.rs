//! Servers that hear each other at once, or not at all, and whose disks are done at once: the algorithm without time and
//! without chance. What they say depends on nothing but the rules of the paper, so that a question stays as it is.

use raftglass_raft::{
    Apply, Body, Durable, EntryId, Index, Message, Options, Output, Raft, Role, Rules, ServerId, ServerSet,
    Term, Timer,
};
use std::collections::VecDeque;

/// Some servers, at a moment at which nothing is on its way.
#[derive(Clone, Debug)]
pub(super) struct Cluster {
    members: ServerSet,
    servers: Vec<Member>,
    /// These hear each other, and the others hear each other. S1 is one of them.
    side: ServerSet,
    /// The terms of all entries that were ever committed, from index 1 on.
    committed: Vec<Term>,
    /// Which server has applied which entry, in this order.
    applied: Vec<(ServerId, EntryId)>,
    options: Options,
    rules: Rules,
    /// Whose messages are noted.
    listener: Option<ServerId>,
    inbox: Vec<HandledMessage>,
}

#[derive(Clone, Debug)]
struct Member {
    id: ServerId,
    disk: Durable,
    /// `None` while it is down.
    raft: Option<Raft>,
    output: Output,
}

/// A message that a server was handed, and what it did.
#[derive(Clone, Debug)]
pub(super) struct HandledMessage {
    pub(super) message: Message,
    pub(super) before: Raft,
    pub(super) after: Raft,
    pub(super) reply: Option<Body>,
}

/// What came of an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Election {
    /// Who has voted for the candidate, itself included.
    pub(super) votes: ServerSet,
    /// Whether it leads.
    pub(super) won: bool,
    /// How often its timer had to run out.
    pub(super) tries: usize,
    /// The term of the last try.
    pub(super) term: Term,
}

impl Cluster {
    /// Servers that have just started with these disks, from S1 on.
    pub(super) fn of(disks: impl Iterator<Item = Durable>, options: Options) -> Cluster {
        Cluster::changed(disks, options, Rules::default())
    }

    /// The same with other rules than the paper's.
    pub(super) fn changed(disks: impl Iterator<Item = Durable>, options: Options, rules: Rules) -> Cluster {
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
            listener: None,
            inbox: Vec::new(),
        };
        members.iter().for_each(|id| cluster.restart(id));
        cluster
    }

    pub(super) fn members(&self) -> ServerSet {
        self.members
    }

    /// A server that runs.
    pub(super) fn raft(&self, id: ServerId) -> Option<&Raft> {
        self.servers.get(id.position())?.raft.as_ref()
    }

    /// What a server's disk holds.
    pub(super) fn disk(&self, id: ServerId) -> Option<&Durable> {
        self.servers.get(id.position()).map(|member| &member.disk)
    }

    pub(super) fn leads(&self, id: ServerId) -> bool {
        self.raft(id).is_some_and(|raft| matches!(raft.role(), Role::Leader(_)))
    }

    /// How many entries were ever committed.
    pub(super) fn committed(&self) -> Index {
        Index(self.committed.len() as u64)
    }

    /// Which server has applied which entry, each time that it did.
    pub(super) fn applied(&self) -> &[(ServerId, EntryId)] {
        &self.applied
    }

    /// All leaders send heartbeats until these change nothing.
    pub(super) fn send_heartbeats(&mut self) {
        // Where a rule is off they may do so for ever.
        const MOST: usize = 20;
        let state = |cluster: &Cluster| -> Vec<(Term, EntryId, Index)> {
            let running = cluster.servers.iter().filter_map(|member| member.raft.as_ref());
            running.map(|raft| (raft.term(), raft.log().last(), raft.commit_index())).collect()
        };
        for _ in 0..MOST {
            let before = state(self);
            for id in self.members.iter() {
                if self.leads(id) {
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

    /// Whether the network has no partition.
    pub(super) fn is_whole(&self) -> bool {
        self.side == self.members
    }

    /// All servers restart, with other options.
    pub(super) fn restarted(&self, options: Options) -> Cluster {
        Cluster::of(self.servers.iter().map(|member| member.disk.clone()), options)
    }

    /// Partitions the network into these servers and the rest; `false` if nothing changes.
    pub(super) fn partition(&mut self, side: ServerSet) -> bool {
        let has_first = self.members.iter().next().is_some_and(|first| side.contains(first));
        let side = self.members.iter().filter(|server| side.contains(*server) == has_first).collect();
        std::mem::replace(&mut self.side, side) != side
    }

    /// Whether two servers hear each other while both run.
    pub(super) fn hears(&self, from: ServerId, to: ServerId) -> bool {
        self.side.contains(from) == self.side.contains(to)
    }

    /// A server's own timer runs out: a leader sends heartbeats, another server starts an election.
    pub(super) fn time_out(&mut self, id: ServerId) {
        let timer = if self.leads(id) { Timer::Heartbeat } else { Timer::Election };
        self.call(id, |raft, output| raft.timeout(timer, output));
    }

    /// A client sends a server a command; `false` if it does not take it.
    pub(super) fn propose(&mut self, id: ServerId, command: &str) -> bool {
        self.call(id, |raft, output| raft.propose(command.as_bytes(), output).is_ok()).unwrap_or(false)
    }

    /// A server stands for election until it wins, or until more tries change nothing: nobody is in a newer term, and
    /// nobody has given the vote of this one to another. Who refuses then does so for its log, which only a leader changes.
    pub(super) fn campaign(&mut self, candidate: ServerId) -> Election {
        let mut tries = 0;
        loop {
            self.time_out(candidate);
            tries += 1;
            let term = self.raft(candidate).map(Raft::term).unwrap_or_default();
            let heard = || {
                let heard = self.servers.iter().filter(|member| self.hears(candidate, member.id));
                heard.filter_map(|member| member.raft.as_ref())
            };
            let votes: ServerSet = heard()
                .filter(|raft| raft.term() == term && raft.voted_for() == Some(candidate))
                .map(Raft::id)
                .collect();
            let is_last = |raft: &Raft| {
                raft.term() == term && raft.voted_for().is_none_or(|voted_for| voted_for == candidate)
            };
            let won = self.leads(candidate);
            if won || self.raft(candidate).is_none() || heard().all(is_last) {
                return Election { votes, won, tries, term };
            }
        }
    }

    /// Whether something may be wrong that Raft rules out. It is a first look: the simulator's safety check decides.
    pub(super) fn is_suspicious(&self) -> bool {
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

    /// What a server's disk holds from now on, while it is down.
    pub(super) fn set_disk(&mut self, id: ServerId, durable: Durable) {
        if let Some(member) = self.servers.get_mut(id.position()) {
            member.disk = durable;
        }
    }

    /// Calls a server, and lets all messages that follow from it arrive.
    fn call<T>(&mut self, id: ServerId, call: impl FnOnce(&mut Raft, &mut Output) -> T) -> Option<T> {
        let Member { raft, output, .. } = self.servers.get_mut(id.position())?;
        let result = call(raft.as_mut()?, output);
        let mut mail = VecDeque::new();
        self.carry_out(id, &mut mail);
        self.deliver_all(mail);
        Some(result)
    }

    /// Delivers messages, and those that follow from them. What comes to somebody who does not hear its sender is lost.
    fn deliver_all(&mut self, mut mail: VecDeque<Message>) {
        // Servers that follow other rules may answer each other for ever.
        const MOST: usize = 2_000;
        for _ in 0..MOST {
            let Some(message) = mail.pop_front() else { return };
            let (from, to, before) = (message.from, message.to, mail.len());
            let Some(Member { raft: Some(raft), output, .. }) = self.servers.get_mut(to.position()) else {
                continue;
            };
            if self.side.contains(from) != self.side.contains(to) {
                continue;
            }
            let noted = (self.listener == Some(to)).then(|| (message.clone(), raft.clone()));
            raft.receive(message, output);
            self.carry_out(to, &mut mail);
            if let (Some((message, raft)), Some(after)) = (noted, self.raft(to).cloned()) {
                let reply = mail.iter().skip(before).find(|reply| reply.to == from);
                let reply = reply.map(|reply| reply.body.clone());
                self.inbox.push(HandledMessage { message, before: raft, after, reply });
            }
        }
    }

    /// Starts to record the messages delivered to this server.
    pub(super) fn record_inbox(&mut self, to: ServerId) {
        (self.listener, self.inbox) = (Some(to), Vec::new());
    }

    /// The recorded messages, oldest first.
    pub(super) fn inbox(&self) -> &[HandledMessage] {
        &self.inbox
    }

    /// A copy of a message arrives that was on its way for longer.
    pub(super) fn hand_over(&mut self, copy: Message) {
        self.deliver_all(VecDeque::from([copy]));
    }

    /// Carries out a server's output, as its host would.
    fn carry_out(&mut self, id: ServerId, mail: &mut VecDeque<Message>) {
        let Some(Member { disk, raft: Some(raft), output, .. }) = self.servers.get_mut(id.position()) else {
            return;
        };
        while !output.writes.is_empty() {
            output.complete_writes(disk);
            raft.written(disk, output);
        }
        output.release(disk, |message| mail.push_back(message));
        output.timers.clear();
        let applies = output.applies.drain(..);
        let entry = |apply: Apply| (id, EntryId { term: apply.entry.term, index: apply.index });
        self.applied.extend(applies.map(entry));
        let known = self.committed.len() as u64;
        let new = (known + 1..=raft.commit_index().0).filter_map(|index| raft.log().term_at(Index(index)));
        self.committed.extend(new);
    }
}

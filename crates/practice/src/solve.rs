//! Answers to what somebody else asks of a scene that he has written down: the servers are made from its disks, and say it.

mod answered;
mod manual_server;
mod together;
mod whole;

pub use together::Existence;
pub(super) use together::{differs, falls};

use super::committed::{Committed, Copies};
use super::scene::{Scene, ServerInScene};
use raftglass_raft::{
    AppendReply, Body, Durable, Entry, EntryId, Index, Log, Message, Options, Output, Raft, Rules, ServerId,
    ServerSet, Term, Timer,
};

impl Scene {
    /// The votes that each running server can get once all have restarted, however often it tries.
    #[must_use]
    pub fn votes(&self) -> Vec<(ServerId, ServerSet)> {
        let cluster = self.cluster();
        self.running().map(|server| (server.id, cluster.clone().campaign(server.id).votes)).collect()
    }

    /// A server that can be elected without an entry; the entry is lost then.
    #[must_use]
    pub fn lost_to(&self, entry: EntryId) -> Option<ServerId> {
        let cluster = self.cluster();
        let mut lacking = self.running().filter(|server| !server.has(entry));
        lacking.find(|server| cluster.clone().campaign(server.id).won).map(|server| server.id)
    }

    /// A server that can be elected with an entry, and then commits it.
    #[must_use]
    pub fn committed_by(&self, entry: EntryId) -> Option<ServerId> {
        let cluster = self.cluster();
        let commits = |server: &ServerId| {
            let mut cluster = cluster.clone();
            let took = cluster.campaign(*server).won && cluster.propose(*server, "next");
            took && cluster.raft(*server).is_some_and(|raft| raft.commit_index() >= entry.index)
        };
        self.running().filter(|server| server.has(entry)).map(|server| server.id).find(commits)
    }

    /// The entries of a leader, and how far it has committed them, once it has heard from each other server how far their
    /// logs agree. If nobody says what its commitIndex was when it was elected, it knew of all older entries that cannot be
    /// lost. `None` where [`commit_index`](Scene::commit_index) is.
    #[must_use]
    pub fn committed(&self, leader: ServerId) -> Option<(Committed, Index)> {
        let seen = self.server(leader)?;
        let copies = |entry| {
            let on = self.set(|server| server.has(entry));
            Copies { entry, on, lost_to: self.lost_to(entry) }
        };
        let entries: Vec<Copies> = seen.entries().map(copies).collect();
        let safe = |copies: &&Copies| copies.entry.term < seen.term && copies.lost_to.is_none();
        let known = entries.iter().take_while(safe).last().map_or(Index::ZERO, |copies| copies.entry.index);
        let known = seen.commit.unwrap_or(known);
        let commit = self.commit_index(leader)?.max(known);
        Some((Committed { leader, term: seen.term, known: Some(known), entries }, commit))
    }

    /// commitIndex that a leader is taken to have had when it was elected, where nobody says it and it decides what it is now.
    #[must_use]
    pub fn assumed_commit(&self, leader: ServerId) -> Option<Index> {
        let is_unknown = self.server(leader)?.commit.is_none();
        let (_, commit) = self.committed(leader)?;
        (is_unknown && commit > self.commit_index(leader)?).then_some(commit)
    }

    /// commitIndex of a server that leads in its term, has proposed the entries of that term, and has heard from each other
    /// server how far their logs agree. `None` if there is no such server, or it has never been in a term.
    #[must_use]
    pub fn commit_index(&self, leader: ServerId) -> Option<Index> {
        let seen = self.server(leader)?;
        let members = self.set(|_| true);
        let before = Term(seen.term.0.checked_sub(1)?);
        let (own, older): (Vec<EntryId>, Vec<EntryId>) = seen.entries().partition(|id| id.term == seen.term);
        let mut log = Log::default();
        for entry in older {
            log.append(Entry::command(entry.term, *b"x"));
        }
        let mut disk = Durable::recovered(before, None, log);
        let mut output = Output::default();
        let mut raft = Raft::start(leader, members, Options::default(), Rules::default(), &disk, &mut output);
        let mut settle = |raft: &mut Raft, output: &mut Output| {
            while !output.writes.is_empty() {
                output.complete_writes(&mut disk);
                raft.written(&disk, output);
            }
        };
        raft.timeout(Timer::Election, &mut output);
        settle(&mut raft, &mut output);
        let others = || self.servers.iter().filter(|server| server.id != leader);
        let says = |from, body| Message { from, to: leader, term: seen.term, body };
        for voter in others() {
            raft.receive(says(voter.id, Body::RequestVoteReply { vote_granted: true }), &mut output);
        }
        for _ in own {
            raft.propose(b"x".as_slice(), &mut output).ok()?;
        }
        settle(&mut raft, &mut output);
        for follower in others() {
            let reply = AppendReply::Matched { match_index: seen.agrees_with(follower) };
            raft.receive(says(follower.id, Body::AppendEntriesReply(reply)), &mut output);
        }
        Some(raft.commit_index())
    }
}

impl ServerInScene {
    /// Its log, with entries that say nothing but their terms.
    fn as_log(&self) -> Log {
        let mut log = Log::default();
        for term in &self.log {
            log.append(Entry::command(*term, *b"x"));
        }
        log
    }

    /// The last index up to which two logs are equal.
    #[must_use]
    pub fn agrees_with(&self, other: &ServerInScene) -> Index {
        let equal = self.log.iter().zip(&other.log).take_while(|(mine, theirs)| mine == theirs);
        Index(equal.count() as u64)
    }
}

//! What a leader keeps about its followers.

use super::progress::Progress;
use super::reads::Reads;
use crate::ids::{Index, ServerId, ServerSet};
use crate::message::ReadId;
use crate::output::{Output, ReadOutcome};
use std::mem;

/// What a leader knows (Figure 2, "Volatile state on leaders"), reinitialized after each election.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leader {
    members: ServerSet,
    /// How many of them are a majority.
    majority: usize,
    /// One for each member in order, the leader's own place included but unused, so that a look-up is one step.
    followers: Vec<Progress>,
    /// The last index of the leader's own log that is durable: what it may count itself for.
    durable_index: Index,
    /// Who has answered since the quorum was last checked; nobody where it is not checked.
    heard: ServerSet,
    transferee: Option<ServerId>,
    reads: Reads,
}

impl Leader {
    /// "Reinitialized after election" (Figure 2, State): nextIndex is one past the last index, matchIndex is 0.
    pub(super) fn elected(members: ServerSet, last_index: Index, durable_index: Index) -> Leader {
        let places = members.iter().last().map_or(0, |server| server.position() + 1);
        Leader {
            members,
            majority: members.majority(),
            followers: vec![Progress::new(last_index.next()); places],
            durable_index,
            heard: ServerSet::EMPTY,
            transferee: None,
            reads: Reads::default(),
        }
    }

    /// What is known about a follower; `None` for a server that is not a member.
    #[must_use]
    pub fn progress(&self, follower: ServerId) -> Option<&Progress> {
        self.followers.get(follower.position()).filter(|_| self.members.contains(follower))
    }

    pub(crate) fn progress_mut(&mut self, follower: ServerId) -> Option<&mut Progress> {
        self.followers.get_mut(follower.position()).filter(|_| self.members.contains(follower))
    }

    /// The last index of the leader's own log that is durable.
    #[must_use]
    pub fn durable_index(&self) -> Index {
        self.durable_index
    }

    /// More of the leader's own log is durable; `true` if that is news.
    pub(crate) fn advance_durable(&mut self, index: Index) -> bool {
        let news = index > self.durable_index;
        self.durable_index = self.durable_index.max(index);
        news
    }

    /// The highest N for which "N > commitIndex, a majority of matchIndex\[i\] ≥ N" (Figure 2, Leaders). The leader counts
    /// itself with what is durable of its own log.
    #[must_use]
    pub fn majority_index(&self, commit_index: Index) -> Option<Index> {
        let match_indexes = || self.followers.iter().map(Progress::match_index).chain([self.durable_index]);
        let on_majority = |n: &Index| match_indexes().filter(|matched| matched >= n).count() >= self.majority;
        match_indexes().filter(|n| *n > commit_index).filter(on_majority).max()
    }

    /// The servers whose disks are known to hold the log up to `index`.
    #[must_use]
    pub fn stored_on(&self, index: Index, me: ServerId) -> ServerSet {
        self.members.iter().filter(|server| self.matched(*server, me) >= index).collect()
    }

    /// Who has answered since the leader last checked that it has a quorum
    /// ([`Options::check_quorum`](crate::Options::check_quorum)); nobody where it does not check.
    #[must_use]
    pub fn heard(&self) -> ServerSet {
        self.heard
    }

    pub(crate) fn hear(&mut self, follower: ServerId) {
        self.heard.insert(follower);
    }

    pub(crate) fn take_heard(&mut self) -> ServerSet {
        mem::take(&mut self.heard)
    }

    /// The server to which it transfers its leadership.
    #[must_use]
    pub fn transferee(&self) -> Option<ServerId> {
        self.transferee
    }

    /// The old name of [`transferee`](Leader::transferee).
    #[deprecated(note = "use `transferee`")]
    #[must_use]
    pub fn heir(&self) -> Option<ServerId> {
        self.transferee
    }

    /// Returns the one until now.
    pub(crate) fn set_transferee(&mut self, to: Option<ServerId>) -> Option<ServerId> {
        mem::replace(&mut self.transferee, to)
    }

    pub(crate) fn await_read(&mut self, read: ReadId, me: ServerId) {
        self.reads.push(read, me);
    }

    /// The newest of the reads that wait.
    #[must_use]
    pub fn newest_read(&self) -> Option<ReadId> {
        self.reads.newest()
    }

    pub(crate) fn confirm_reads(&mut self, by: ServerId, read: ReadId) {
        self.reads.confirm(by, read);
    }

    /// Takes out the reads that a majority has confirmed, with who did.
    pub(crate) fn take_confirmed(&mut self) -> Vec<(ReadId, ServerSet)> {
        self.reads.take_confirmed(self.majority)
    }

    /// Reads that wait will not be served here.
    pub(crate) fn abandon_reads(&mut self, output: &mut Output) {
        output.reads.extend(self.reads.take().map(|read| ReadOutcome { read, index: None }));
    }

    /// How far a server's disk is known to hold the log.
    pub(crate) fn matched(&self, server: ServerId, me: ServerId) -> Index {
        if server == me {
            return self.durable_index;
        }
        self.progress(server).map_or(Index::ZERO, Progress::match_index)
    }
}

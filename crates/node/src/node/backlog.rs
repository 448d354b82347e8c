//! Keeps a server that still has to apply its log, and so cannot answer clients, from becoming the leader while
//! another server could.

use super::{Clock, Disk, Node, Service, Transport};
use raftglass_raft::{Body, Index, Message};
use std::time::Duration;

/// Number of election timeouts for which a server that is still applying entries lets others campaign.
const MAX_SKIPPED_TIMEOUTS: u8 = 3;

/// Number of entries above which a backlog counts as long before the server has tried to apply it.
const LONG_BACKLOG: u64 = 1000;

/// The state with which a node postpones its elections.
#[derive(Default)]
pub(super) struct Backlog {
    /// The highest commit index that any leader has sent.
    leader_commit: Index,
    /// Election timeouts skipped since the last message from a leader.
    skipped_timeouts: u8,
    /// A leader's TimeoutNow, which is dropped unless the next turn clears the backlog. The leader repeats it.
    timeout_now: Option<Message>,
}

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    /// Returns the number of entries that this server must apply before it can answer a new request. After a
    /// start, that is its whole log until it learns the commit index. A new leader that appends a no-op counts all
    /// entries of earlier terms, because clients may have been told that they are committed.
    pub fn backlog(&self) -> u64 {
        let committed = self.raft.commit_index().max(self.backlog.leader_commit);
        let target = if committed == Index::ZERO { self.raft.log().last_index() } else { committed };
        let inherited = self.last_inherited().unwrap_or_default();
        target.max(inherited).0.saturating_sub(self.raft.last_applied().0)
    }

    /// Returns the index of the last entry before a leader's no-op, while that is uncommitted.
    fn last_inherited(&self) -> Option<Index> {
        let log = self.raft.log();
        let has_noop = self.raft.is_leader() && self.raft.options().noop_on_election;
        if !has_noop || log.term_at(self.raft.commit_index()) == Some(self.raft.term()) {
            return None;
        }
        log.first_of_term_at(log.last_index()).map(Index::previous)
    }

    /// Tracks the leader's commit index. Returns `message`, or `None` if it offers the leadership to this server
    /// while it is not ready.
    pub(super) fn filter_by_backlog(&mut self, message: Message) -> Option<Message> {
        match message.body {
            Body::AppendEntries { leader_commit, .. } if message.term >= self.raft.term() => {
                self.backlog.leader_commit = self.backlog.leader_commit.max(leader_commit);
                self.backlog.skipped_timeouts = 0;
            }
            Body::TimeoutNow if message.term == self.raft.term() && !self.is_ready_to_lead() => {
                self.backlog.timeout_now = Some(message);
                return None;
            }
            _ => {}
        }
        Some(message)
    }

    /// Accepts a postponed offer of the leadership if the backlog has been applied.
    pub(super) fn accept_transfer_if_ready(&mut self) {
        if let Some(message) = self.backlog.timeout_now.take().filter(|_| self.is_ready_to_lead()) {
            self.raft.receive(message, &mut self.output);
            self.needs_turn = true;
        }
    }

    fn is_ready_to_lead(&self) -> bool {
        if self.raft.leader().is_some() { !self.has_more_to_apply() } else { self.backlog() == 0 }
    }

    /// Decides whether to skip the election timeout that has just expired. The server still votes, and skips
    /// only a few timeouts, because no other server may be able to win.
    pub(super) fn skip_election_timeout(&mut self) -> bool {
        if self.raft.is_leader() || self.raft.members().len() == 1 {
            return false;
        }
        let limit = if self.has_more_to_apply() {
            // A whole election timeout has not been enough.
            MAX_SKIPPED_TIMEOUTS
        } else {
            // Without a leader, waiting does not shorten the backlog. It only lets a ready server go first, and
            // only if the servers draw their timeouts from a common range.
            let has_common_range = self.host.shortest_election_timeout() < Duration::MAX;
            u8::from(has_common_range && self.backlog() > LONG_BACKLOG)
        };
        let skips = self.backlog.skipped_timeouts < limit;
        if skips {
            self.backlog.skipped_timeouts += 1;
            self.raft.forget_leader();
        }
        skips
    }
}

//! The check-quorum extension ([`Options::check_quorum`](super::Options::check_quorum)): a leader steps down
//! if no majority replies within an election timeout (Ongaro's thesis, §6.2). The same timer aborts a failed
//! leadership transfer. Followers with this option reply to heartbeats before their writes finish, so that a
//! slow disk does not look like a failure.

use super::decision::{Decision, Ignored};
use super::entry::Entry;
use super::ids::{EntryId, ServerId};
use super::output::{Output, Timer, TimerReason};
use super::role::Role;
use super::server::Raft;
use std::mem;

impl Raft {
    /// Handles the election timer of a leader: aborts a pending leadership transfer and, with `check_quorum`,
    /// steps down unless a majority has replied.
    pub(super) fn leader_election_timeout(&mut self, output: &mut Output) {
        let aborted = self.abort_transfer(output);
        if self.options.check_quorum {
            self.check_quorum(output);
        } else if !aborted {
            self.ignore(self.id, Ignored::TimerNotRunning, output);
        }
    }

    /// "A leader steps down if an election timeout elapses without a successful round of heartbeats to a majority of
    /// its cluster" (Ongaro's thesis, §6.2).
    fn check_quorum(&mut self, output: &mut Output) {
        let me = self.id;
        let majority = self.members.majority();
        let Role::Leader(leader) = &mut self.role else { return };
        let mut heard = leader.take_heard();
        heard.insert(me);
        if heard.len() >= majority {
            output.arm(Timer::Election, TimerReason::HeardFromMajority);
        } else {
            output.explain(|| Decision::LoseQuorum { heard, majority });
            self.become_follower(None, output);
        }
    }

    /// Records a reply from `follower` for the next quorum check.
    pub(super) fn record_contact(&mut self, follower: ServerId) {
        if self.options.check_quorum
            && let Role::Leader(leader) = &mut self.role
        {
            leader.record_contact(follower);
        }
    }

    /// Acknowledges the durable prefix of the log, even an empty one, if the reply to the previous heartbeat
    /// still waits for the disk. Otherwise a leader that checks its quorum would count a follower with a slow
    /// disk as failed.
    ///
    /// `entries` and `matched` are the current request's entries and the last entry that it covers. Does
    /// nothing unless that request is a heartbeat and `check_quorum` is set.
    pub(super) fn acknowledge_durable_prefix(
        &mut self,
        leader: ServerId,
        matched: EntryId,
        entries: &[Entry],
        output: &mut Output,
    ) {
        if !self.options.check_quorum || !entries.is_empty() {
            return;
        }
        let previous_ack = mem::replace(&mut self.last_heartbeat_ack, matched.index);
        let durable = self.durable_entry();
        if durable.index < previous_ack {
            self.acknowledge(leader, durable, output);
        }
    }
}

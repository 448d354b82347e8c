//! Option [`Options::check_quorum`](super::Options::check_quorum): a leader that hears from no majority for an election timeout
//! steps down (Ongaro's thesis, §6.2). The same timer ends a transfer of leadership that has failed. So that a slow disk is not
//! taken for silence, followers with this option answer heartbeats before it has caught up.

use super::decision::{Decision, Ignored};
use super::entry::Entry;
use super::ids::{EntryId, ServerId};
use super::output::{Output, Timer, TimerReason};
use super::role::Role;
use super::server::Raft;
use std::mem;

impl Raft {
    /// The election timer of a leader has fired.
    pub(super) fn leader_election_timeout(&mut self, output: &mut Output) {
        let gave_up = self.give_up_transfer(output);
        if self.options.check_quorum {
            self.check_quorum(output);
        } else if !gave_up {
            self.ignore(self.id, Ignored::TimerNotRunning, output);
        }
    }

    /// "A leader steps down if an election timeout elapses without a successful round of heartbeats to a majority of
    /// its cluster" (Ongaro's thesis, §6.2).
    fn check_quorum(&mut self, output: &mut Output) {
        let (me, majority) = (self.id, self.members.majority());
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

    /// A follower has answered this leader.
    pub(super) fn note_heard(&mut self, follower: ServerId) {
        if self.options.check_quorum
            && let Role::Leader(leader) = &mut self.role
        {
            leader.hear(follower);
        }
    }

    /// A reply to a heartbeat waits for the disk, and a leader that checks its quorum would take a long wait for
    /// silence. So while the reply to the last heartbeat waits, the leader is told at once how much of its log is
    /// durable here, even if that is nothing.
    pub(super) fn show_life(
        &mut self,
        leader: ServerId,
        matched: EntryId,
        entries: &[Entry],
        output: &mut Output,
    ) {
        if !self.options.check_quorum || !entries.is_empty() {
            return;
        }
        let last_answer = mem::replace(&mut self.last_answer, matched.index);
        let durable = self.durable_entry();
        if durable.index < last_answer {
            self.acknowledge(leader, durable, output);
        }
    }
}

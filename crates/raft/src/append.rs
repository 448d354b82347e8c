//! The receiver's side of the AppendEntries RPC (Figure 2; §5.3).

use super::decision::{Decision, Ignored};
use super::entry::Entry;
use super::ids::{EntryId, Index, ServerId, Term};
use super::message::{AppendReply, Body};
use super::output::{Output, Timer, TimerReason};
use super::role::Role;
use super::rules::CheckPrevLog;
use super::server::Raft;
use std::iter;

impl Raft {
    /// Handles an AppendEntries RPC, following the steps of its "Receiver implementation" (Figure 2). A
    /// heartbeat, which has no entries, goes through the same steps (§5.2).
    pub(super) fn handle_append_entries(
        &mut self,
        leader: ServerId,
        term: Term,
        prev_log: EntryId,
        entries: &[Entry],
        leader_commit: Index,
        output: &mut Output,
    ) {
        // Step 1: "Reply false if term < currentTerm" (§5.1).
        if term < self.term() {
            let reply = Body::AppendEntriesReply(AppendReply::StaleTerm);
            return self.refuse_stale_term(leader, term, Some(reply), output);
        }
        if matches!(self.role, Role::Leader(_)) {
            return self.ignore(leader, Ignored::SecondLeader, output);
        }
        let known = self.count_known(prev_log.index, entries);
        if !self.can_come_from_leader(prev_log, entries, known) {
            return self.ignore(leader, Ignored::Impossible, output);
        }
        self.follow(leader, output);

        // Step 2: "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (§5.3).
        let checked = match self.rules.check_prev_log {
            CheckPrevLog::Always => true,
            CheckPrevLog::ExceptHeartbeats => !entries.is_empty(),
            CheckPrevLog::Never => false,
        };
        let success = !checked || self.log().contains(prev_log);
        if !success {
            self.refuse_entries(leader, prev_log, output);
            if self.rules.reply_false_at_once {
                return;
            }
        }

        // Step 3: "If an existing entry conflicts with a new one (same index but different terms), delete the existing
        // entry and all that follow it" (§5.3).
        let kept = if self.rules.truncate_only_on_conflict { known } else { 0 };
        let new_entries = entries.get(kept..).unwrap_or_default();
        let from = prev_log.index.plus(kept).next();
        if let (Some(theirs), Some(mine)) = (new_entries.first(), self.log().term_at(from)) {
            let to = self.log().last_index();
            output.explain(|| Decision::Truncate { from, to, mine, theirs: theirs.term });
            self.truncate_from(from);
        }

        // Step 4: "Append any new entries not already in the log".
        for entry in new_entries {
            self.append(entry.clone());
        }
        let last_new = EntryId {
            index: prev_log.index.plus(entries.len()),
            term: entries.last().map_or(prev_log.term, |entry| entry.term),
        };
        let matched = last_new.index;
        let new_entries = new_entries.len();
        output.explain(|| Decision::AcceptEntries { leader, prev_log, matched, new_entries });

        // Step 5: "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)".
        let mut bound = self.log().last_index();
        if self.rules.commit_to_last_new_entry {
            bound = bound.min(last_new.index);
        }
        let from = self.commit_index;
        let to = leader_commit.min(bound);
        if to > from {
            output.explain(|| Decision::FollowCommit { from, to, leader_commit, matched });
            self.commit_to(to, output);
        }

        if success {
            self.acknowledge_durable_prefix(leader, last_new, entries, output);
            self.acknowledge(leader, last_new, output);
        }
    }

    /// "If AppendEntries RPC received from new leader: convert to follower" (Figure 2, Candidates). Also
    /// resets the election timer.
    fn follow(&mut self, leader: ServerId, output: &mut Output) {
        if self.leader() != Some(leader) {
            let term = self.term();
            output.explain(|| Decision::AcceptLeader { leader, term });
            self.become_follower(Some(leader), output);
        }
        output.arm(Timer::Election, TimerReason::HeardFromLeader);
    }

    /// Counts the leading `entries`, which follow `prev_log_index`, that the log already has with the same
    /// index and term (§5.3, Log Matching).
    fn count_known(&self, prev_log_index: Index, entries: &[Entry]) -> usize {
        let known = |(offset, entry): &(usize, &Entry)| {
            self.log().term_at(prev_log_index.plus(offset + 1)) == Some(entry.term)
        };
        entries.iter().enumerate().take_while(known).count()
    }

    /// Returns whether a leader of the current term could have sent these entries, the first `known` of which
    /// are already in the log. Terms start at 1, never decrease, and do not exceed the leader's. Every leader
    /// has all committed entries (Figure 3, Leader Completeness), so it never replaces one.
    fn can_come_from_leader(&self, prev_log: EntryId, entries: &[Entry], known: usize) -> bool {
        let terms = entries.iter().map(|entry| entry.term);
        let in_order = iter::once(prev_log.term).chain(terms).chain([self.term()]).is_sorted();
        let first_new = prev_log.index.plus(known).next();
        let replaces_committed = known < entries.len() && first_new <= self.commit_index;
        in_order
            && entries.first().is_none_or(|first| first.term > Term::ZERO)
            && (!replaces_committed || self.rules.modified())
    }

    /// Rejects an AppendEntries whose `prev_log` is not in the log, with the conflict hint that lets the
    /// leader skip a whole term (§5.3).
    fn refuse_entries(&self, leader: ServerId, prev_log: EntryId, output: &mut Output) {
        let last = self.log().last();
        let mine = self.log().term_at(prev_log.index);
        output.explain(|| Decision::RefuseEntries { leader, prev_log, mine, last });
        let reply = AppendReply::Mismatch {
            prev_log_index: prev_log.index,
            conflict_term: mine,
            first_index: self.log().first_of_term_at(prev_log.index).unwrap_or(last.index.next()),
        };
        self.send(leader, Body::AppendEntriesReply(reply), output);
    }

    /// Replies that the log matches the leader's up to `matched`. The reply is held back until those entries
    /// are durable.
    pub(super) fn acknowledge(&self, leader: ServerId, matched: EntryId, output: &mut Output) {
        let gate = self.rules.acknowledgement_gate(self.term(), self.log(), matched);
        let reply = AppendReply::Matched { match_index: matched.index };
        self.send_gated(leader, gate, Body::AppendEntriesReply(reply), output);
    }
}

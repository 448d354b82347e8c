//! Checks that state is durable before a message depends on it, and survives restarts (Figure 2: "Updated on
//! stable storage before responding to RPCs").

use super::logs::{contains_entry, entry_id_at};
use super::shadow::RaftSnapshot;
use super::violation::Invariant;
use super::{InvariantChecker, WorldView};
use crate::server::Server;
use raftglass_raft::{AppendReply, Body, Durable, EntryId, Index, Message, ServerId, Term};

impl InvariantChecker {
    /// Records the vote on a server's changed disk. If the change, from log index `from` on, may affect
    /// committed entries, requests a check that they are still on a majority.
    pub(super) fn check_disk_change(&mut self, server: &Server, from: Index) {
        let durable = server.disk().durable();
        if let Some(candidate) = durable.vote() {
            self.elections.record_vote(server.id, candidate, durable.term(), &mut self.found);
        }
        self.needs_disk_count |= self.touches_committed(from);
    }

    /// Checks that a restarted server still has the term, vote and entries that its messages claimed.
    pub(super) fn check_survived_restart(&mut self, id: ServerId, now: RaftSnapshot) {
        let Some(shadow) = self.shadows.get_mut(id.position()) else { return };
        let vote_kept = self.elections.voted_for(id, shadow.max_sent_term, now.vote) != Some(false);
        if now.term < shadow.max_sent_term || now.term == shadow.max_sent_term && !vote_kept {
            self.found.add_single(Invariant::SurvivesRestart, id, shadow.max_sent_term, Index::ZERO);
        }
        if !shadow.log.contains(shadow.acknowledged) {
            let lost = shadow.acknowledged;
            self.found.add_single(Invariant::SurvivesRestart, id, lost.term, lost.index);
            shadow.acknowledged = shadow.log.last();
        }
    }

    /// Checks that the term, vote and entries that a sent message claims are on its sender's disk or in its
    /// log.
    pub(super) fn check_sent_message(&mut self, message: &Message, view: WorldView) {
        let Some(server) = view.server(message.from) else { return };
        let Message { from, to, term, .. } = *message;
        let durable = server.disk().durable();
        if let Some(shadow) = self.shadows.get_mut(from.position()) {
            shadow.max_sent_term = shadow.max_sent_term.max(term);
        }
        if durable.term() < term {
            self.found.add_single(Invariant::TermDurableFirst, from, term, Index::ZERO);
        }
        match &message.body {
            Body::RequestVote { .. } => self.check_sent_vote(from, from, term, durable),
            Body::RequestVoteReply { vote_granted: true } => self.check_sent_vote(from, to, term, durable),
            Body::AppendEntries { prev_log, entries, leader_commit } => {
                let last = entries.last().map(|entry| entry.term);
                let end = prev_log.index.plus(entries.len());
                let Some(shadow) = self.shadows.get(from.position()) else { return };
                let Some(state) = shadow.state else { return };
                // If the sender stepped down while the message waited for the disk, its log may have changed
                // since.
                let matches_log = !state.is_leader_in(term)
                    || contains_entry(&shadow.log, *prev_log)
                        && last.is_none_or(|term| contains_entry(&shadow.log, EntryId { term, index: end }));
                if !matches_log || *leader_commit > state.commit {
                    let to = [to].into_iter().collect();
                    self.found.add(Invariant::AppendEntriesFromLog, from, to, term, end);
                }
            }
            Body::AppendEntriesReply(AppendReply::Matched { match_index }) => {
                self.check_acknowledgement(message, *match_index, durable);
            }
            _ => {}
        }
    }

    /// Checks that a vote in a sent message is durable, and records it.
    fn check_sent_vote(&mut self, voter: ServerId, candidate: ServerId, term: Term, durable: &Durable) {
        let is_durable = if durable.term() > term {
            self.elections.voted_for(voter, term, Some(candidate)) == Some(true)
        } else {
            durable.term() == term && durable.vote() == Some(candidate)
        };
        if !is_durable {
            let to = [candidate].into_iter().collect();
            self.found.add(Invariant::VoteDurableFirst, voter, to, term, Index::ZERO);
        }
        self.elections.record_vote(voter, candidate, term, &mut self.found);
    }

    /// Checks that the entries that a follower acknowledged, up to `upto`, are durable and match the
    /// leader's.
    fn check_acknowledgement(&mut self, message: &Message, upto: Index, durable: &Durable) {
        let Message { from, to, term, .. } = *message;
        let leader = self.shadows.get(to.position());
        let current_leader =
            leader.filter(|shadow| shadow.state.is_some_and(|state| state.is_leader_in(term)));
        let on_disk = durable.log();
        // A former leader's log may have changed since, so it is not compared.
        let stored = current_leader.is_none_or(|leader| {
            let both_end_there = on_disk.last() == leader.log.last() && on_disk.last_index() == upto;
            both_end_there || on_disk.term_at(upto) == leader.log.term_at(upto)
        });
        if !stored || upto > on_disk.last_index() {
            let to = [to].into_iter().collect();
            self.found.add(Invariant::EntriesDurableFirst, from, to, term, upto);
        }
        let Some(shadow) = self.shadows.get_mut(from.position()) else { return };
        let current = shadow.state.is_some_and(|state| state.term == term);
        if current && upto > shadow.acknowledged.index {
            shadow.acknowledged = entry_id_at(&shadow.log, upto);
        }
    }
}

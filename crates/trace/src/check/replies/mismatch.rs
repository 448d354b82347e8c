//! Judges a reply that no known state explains, and infers the server's state from it.

use super::possible_state::{ExpectedReply, PossibleState};
use super::{Hypothesis, ReplyChecker};
use crate::model::{Call, Fault, Reply, Request, Verdict, last_entry_id};
use raftglass_raft::{Body, Decision, Index, Log, Message};

impl ReplyChecker<'_> {
    /// Returns the verdict on a reply that no hypothesis (possible state) explains, and continues from a
    /// state inferred from that reply.
    ///
    /// The expected reply is computed from the first hypothesis only. The verdict is `Unsure` if `lost_track`
    /// is set, or if the reference server gives no reply or the observed one. `hypotheses` must not be empty.
    pub(super) fn on_mismatch(&mut self, call: &Call, observed: Reply) -> Verdict {
        let hypothesis = self.hypotheses.swap_remove(0);
        let Request::Message(message) = &call.request else { return Verdict::Unsure };
        // Correct a term that was filled in early, so that the fault is about the decision itself.
        let is_empty = observed == Reply::default();
        let is_early = !is_empty && self.facts.is_term_filled_in_early(message, observed) == Some(true);
        let observed = if is_early { Reply { term: message.term, ..observed } } else { observed };
        let expected_reply = hypothesis.state.expected_reply(self.facts, message);
        match expected_reply.as_ref().filter(|_| is_empty) {
            // The request may or may not have been processed.
            Some(expected) => {
                self.reset_to(expected.after.clone());
                self.hypotheses.push(Hypothesis { state: hypothesis.state, applied_early: Vec::new() });
            }
            None => self.resync(&hypothesis.state, message, observed),
        }
        let Some(ExpectedReply { reply: expected, decisions, .. }) = expected_reply else {
            return Verdict::Unsure;
        };
        if self.lost_track || expected == observed {
            return Verdict::Unsure;
        }
        Verdict::Wrong(Box::new(Fault::Answer {
            server: self.server,
            asked_by: message.from,
            vote: matches!(message.body, Body::RequestVote { .. }),
            term: message.term,
            said: observed,
            right: expected,
            why: deciding_reason(&decisions, observed, expected),
            earlier: None,
        }))
    }

    /// Infers a first state from a reply when nothing is known about the server, as in a trace that starts
    /// mid-run. Marks the state as uncertain (`lost_track`).
    pub(super) fn init_from_reply(&mut self, call: &Call, observed: Reply) {
        let Request::Message(message) = &call.request else { return };
        self.lost_track = true;
        let state = PossibleState::new(self.facts, self.server, observed.term, None, Log::default());
        self.resync(&state, message, observed);
    }

    /// Replaces all hypotheses (possible states) with one that is derived from `before` and assumes that the
    /// observed reply is correct.
    ///
    /// The term is that of the reply. A granted vote sets `votedFor`, an accepted AppendEntries replaces the
    /// log with the leader's up to the last entry sent, and a rejected one truncates it from `prevLogIndex`.
    /// The state allows for unrecorded entries and, unless it has just granted a vote, for an unrecorded
    /// vote.
    fn resync(&mut self, before: &PossibleState, message: &Message, observed: Reply) {
        let (mut vote, mut log) = (None, before.log());
        match &message.body {
            Body::RequestVote { .. } if observed.agreed => vote = Some(message.from),
            Body::AppendEntries { prev_log, entries, .. } if observed.agreed => {
                log = self.facts.log_up_to(last_entry_id(*prev_log, entries)).unwrap_or(log);
            }
            Body::AppendEntries { prev_log, .. } if prev_log.index > Index::ZERO => {
                log.truncate_from(prev_log.index)
            }
            _ => {}
        }
        let inferred = PossibleState::new(self.facts, self.server, observed.term, vote, log);
        self.reset_to(PossibleState {
            hidden_entries_term: Some(observed.term),
            hidden_vote: vote.is_none(),
            ..inferred
        });
    }
}

/// Returns the one of the reference server's `decisions` that explains the difference between the two
/// replies: the term adoption if their terms differ, and otherwise the last decision other than a commit
/// update.
fn deciding_reason(decisions: &[Decision], observed: Reply, expected: Reply) -> Option<Decision> {
    let adopts = |decision: &&Decision| matches!(decision, Decision::AdoptTerm { .. });
    let is_empty_refusal = observed == Reply::default() && expected.agreed;
    let about_term =
        decisions.iter().find(adopts).filter(|_| observed.term != expected.term && !is_empty_refusal);
    about_term
        .or_else(|| decisions.iter().rfind(|decision| !matches!(decision, Decision::FollowCommit { .. })))
        .copied()
}

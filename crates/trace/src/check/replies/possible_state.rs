//! A possible state of a traced server, held in a reference server (this project's Raft) that computes the
//! replies required by Figure 2.

use crate::facts::Facts;
use crate::model::{Reply, last_entry_id};
use raftglass_raft::{
    AppendReply, Body, Decision, Durable, Entry, EntryId, Index, Log, Message, Options, Output, Raft, Rules,
    ServerId, Term, Timer,
};

/// A possible state of a server, inferred from the trace so far.
///
/// The `with_*` methods, `in_term` and `restarted` rebuild the reference server from term, vote and log. This
/// resets its role, its known leader and its commit index.
#[derive(Clone, Debug)]
pub(crate) struct PossibleState {
    /// An instance of this project's Raft with the inferred term, vote and log, which computes the expected
    /// replies.
    pub(crate) server: Raft,
    /// Highest term of the unrecorded entries that may follow the known log; `None` if the log is known in
    /// full.
    ///
    /// Set if the server may have been leader, may have been killed mid-handler, or had its state inferred
    /// from a single reply.
    pub(crate) hidden_entries_term: Option<Term>,
    /// Whether the server may have voted for itself in an unrecorded election.
    pub(crate) hidden_vote: bool,
    /// Last index of a snapshot that the server has received but, in this state, not yet installed.
    pub(crate) pending_snapshot: Option<Index>,
}

/// Deduplication key: term, vote, known leader, last log entry, commit index, `hidden_entries_term`,
/// `hidden_vote` and `pending_snapshot`.
pub(crate) type StateKey =
    (Term, Option<ServerId>, Option<ServerId>, EntryId, Index, Option<Term>, bool, Option<Index>);

/// The reply that Figure 2 requires for a request, as computed by this project's Raft.
#[derive(Clone, Debug)]
pub(crate) struct ExpectedReply {
    /// State after the request.
    pub(crate) after: PossibleState,
    pub(crate) reply: Reply,
    /// Decisions that led to the reply.
    pub(crate) decisions: Vec<Decision>,
}

impl PossibleState {
    /// Creates a fully known state: a follower with this term, vote and log.
    pub(crate) fn new(
        facts: &Facts<'_>,
        id: ServerId,
        term: Term,
        vote: Option<ServerId>,
        log: Log,
    ) -> PossibleState {
        PossibleState {
            server: start_reference_server(id, facts, &Durable::recovered(term, vote, log)),
            hidden_entries_term: None,
            hidden_vote: false,
            pending_snapshot: None,
        }
    }

    /// Returns the state after a crash and restart: term, vote and log survive, and an unrecorded vote
    /// becomes possible.
    pub(crate) fn restarted(&self, facts: &Facts<'_>) -> PossibleState {
        // A killed process writes no line for the request that it was handling. Only call numbers rule that
        // out.
        let interrupted_term = (!facts.is_numbered).then_some(self.server.term());
        // The tester disconnects a server shortly before it detaches the disk, so an unrecorded election may
        // have been persisted.
        let hidden_entries_term = self.hidden_entries_term.max(interrupted_term);
        PossibleState { hidden_vote: true, ..self.with_log(facts, self.log(), hidden_entries_term) }
    }

    pub(crate) fn log(&self) -> Log {
        self.server.log().clone()
    }

    /// Returns this state with another log. `hidden_entries_term` is the highest term of the unrecorded
    /// entries that may follow that log, if any may.
    pub(crate) fn with_log(
        &self,
        facts: &Facts<'_>,
        log: Log,
        hidden_entries_term: Option<Term>,
    ) -> PossibleState {
        let (term, vote) = (self.server.term(), self.server.voted_for());
        let other = PossibleState::new(facts, self.server.id(), term, vote, log);
        PossibleState { server: other.server, hidden_entries_term, ..*self }
    }

    /// Returns this state after adopting `term` from a message, with no vote in that term.
    pub(crate) fn in_term(&self, facts: &Facts<'_>, term: Term) -> PossibleState {
        let other = PossibleState::new(facts, self.server.id(), term, None, self.log());
        PossibleState { server: other.server, hidden_vote: false, ..*self }
    }

    /// Returns this state after starting an election in `term`. If the server may have won it, unrecorded
    /// entries of `term` become possible.
    pub(crate) fn as_candidate(&self, facts: &Facts<'_>, term: Term) -> PossibleState {
        let mut candidate = if self.server.term().next() == term {
            self.clone()
        } else {
            self.in_term(facts, Term(term.0.saturating_sub(1)))
        };
        candidate.server.timeout(Timer::Election, &mut Output::default());
        candidate.hidden_vote = false;
        if facts.may_lead(self.server.id(), term) {
            candidate.hidden_entries_term = Some(term);
        }
        candidate
    }

    /// Returns this state with its log padded with no-ops until it is more up-to-date than a log that ends at
    /// `than`.
    ///
    /// Returns `None` unless the server may hold unrecorded entries of at least the last term of both logs,
    /// or if the known log is more than 10,000 entries shorter.
    pub(crate) fn with_longer_log(&self, facts: &Facts<'_>, than: EntryId) -> Option<PossibleState> {
        let term = self
            .hidden_entries_term
            .filter(|term| *term >= than.term && *term >= self.server.log().last().term)?;
        let mut log = self.log();
        let missing = than.index.0.saturating_sub(log.last_index().0);
        if missing > 10_000 {
            return None;
        }
        (0..=missing).for_each(|_| _ = log.append(Entry::noop(term)));
        Some(self.with_log(facts, log, self.hidden_entries_term))
    }

    /// Returns the reply that Figure 2 requires in this state, and the next state; `None` if the reference
    /// server does not reply.
    pub(crate) fn expected_reply(&self, facts: &Facts<'_>, message: &Message) -> Option<ExpectedReply> {
        self.deliver(message).or_else(|| {
            // The reference server ignores a request that conflicts with a committed entry. That is the
            // leader's fault, so retry with the commit index reset.
            self.with_log(facts, self.log(), self.hidden_entries_term).deliver(message)
        })
    }

    /// Delivers `message` to a copy of this state, and returns the reply with the next state; `None` if there
    /// is no reply. The next state drops the unrecorded entries, vote and snapshot that the message rules
    /// out.
    fn deliver(&self, message: &Message) -> Option<ExpectedReply> {
        let mut after = self.clone();
        let mut output = reference_output();
        after.server.receive(message.clone(), &mut output);
        let sent_reply = output.messages.last()?.message();
        let agreed = match &sent_reply.body {
            Body::RequestVoteReply { vote_granted } => *vote_granted,
            Body::AppendEntriesReply(reply) => matches!(reply, AppendReply::Matched { .. }),
            _ => return None,
        };
        let reply = Reply { term: sent_reply.term, agreed };
        let decisions = output.decisions.unwrap_or_default();
        after.hidden_vote &= message.term <= self.server.term();
        if agreed && self.overwrites_hidden_entries(message)
            || decisions.iter().any(|decision| matches!(decision, Decision::Truncate { .. }))
        {
            after.hidden_entries_term = None;
        }
        if let Body::AppendEntries { prev_log, entries, .. } = &message.body {
            let last = last_entry_id(*prev_log, entries).index;
            after.pending_snapshot =
                after.pending_snapshot.filter(|snapshot_index| !agreed || last < *snapshot_index);
        }
        Some(ExpectedReply { after, reply, decisions })
    }

    /// Returns whether `message` has an entry just past the known log with a term above
    /// `hidden_entries_term`. Such an entry would replace all unrecorded ones.
    fn overwrites_hidden_entries(&self, message: &Message) -> bool {
        let Body::AppendEntries { prev_log, entries, .. } = &message.body else { return false };
        let known = self.server.log().last_index().0.checked_sub(prev_log.index.0);
        let first = known.and_then(|known| entries.get(usize::try_from(known).ok()?));
        first.is_some_and(|entry| {
            self.hidden_entries_term.is_some_and(|hidden_entries_term| entry.term > hidden_entries_term)
        })
    }

    /// Returns the deduplication key. By Log Matching, the last entry stands for the whole log.
    pub(crate) fn key(&self) -> StateKey {
        let server = &self.server;
        let (last, commit) = (server.log().last(), server.commit_index());
        (
            server.term(),
            server.voted_for(),
            server.leader(),
            last,
            commit,
            self.hidden_entries_term,
            self.hidden_vote,
            self.pending_snapshot,
        )
    }
}

fn start_reference_server(id: ServerId, facts: &Facts<'_>, durable: &Durable) -> Raft {
    Raft::start(id, facts.members, Options::default(), Rules::default(), durable, &mut Output::default())
}

/// Returns an output for a reference server. It records decisions, but not all committed entries: a server that
/// was just started would apply its whole log.
pub(crate) fn reference_output() -> Output {
    let mut output = Output::explained();
    output.max_applies = 1;
    output
}

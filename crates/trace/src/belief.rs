//! What a server may be like, as far as a trace tells: one of this project's own servers, in the state that the lines before
//! lead to. It is asked what it would answer.

use super::event::{Reply, last_of};
use super::facts::Facts;
use raftglass_raft::{
    AppendReply, Body, Decision, Durable, Entry, EntryId, Index, Log, Message, Options, Output, Raft, Rules,
    ServerId, Term, Timer,
};

/// A state in which a server may be.
#[derive(Clone, Debug)]
pub(super) struct Belief {
    pub(super) server: Raft,
    /// Entries of terms up to this one may follow in its log that no line shows: it has led, or the trace begins late.
    pub(super) unseen: Option<Term>,
    /// It may have voted for itself in an election of which no line tells.
    pub(super) unseen_vote: bool,
    /// It was sent a snapshot up to here, and its log is still the one before.
    pub(super) lacks: Option<Index>,
}

/// What two beliefs differ in.
pub(super) type Key = (Term, Option<ServerId>, EntryId, Index, Option<Term>, bool, Option<Index>);

/// What Figure 2 has a server answer, and why.
#[derive(Clone, Debug)]
pub(super) struct Answer {
    pub(super) after: Belief,
    pub(super) reply: Reply,
    pub(super) decisions: Vec<Decision>,
}

impl Belief {
    /// A server in a state that is known.
    pub(super) fn new(
        facts: &Facts<'_>,
        id: ServerId,
        term: Term,
        vote: Option<ServerId>,
        log: Log,
    ) -> Belief {
        Belief {
            server: start(id, facts, &Durable::recovered(term, vote, log)),
            unseen: None,
            unseen_vote: false,
            lacks: None,
        }
    }

    /// What stays of it when it is stopped.
    pub(super) fn restarted(&self, facts: &Facts<'_>) -> Belief {
        let (term, vote) = (self.server.term(), self.server.voted_for());
        // A process that is killed has no lines for what it was about to answer, and only numbers tell that one is missing.
        let cut_short = (!facts.is_numbered).then_some(term);
        // The tester stops listening a moment before it takes the disk away.
        Belief {
            unseen: self.unseen.max(cut_short),
            unseen_vote: true,
            lacks: self.lacks,
            ..Belief::new(facts, self.server.id(), term, vote, self.log())
        }
    }

    pub(super) fn log(&self) -> Log {
        self.server.log().clone()
    }

    /// The same server with another log.
    pub(super) fn with_log(&self, facts: &Facts<'_>, log: Log, unseen: Option<Term>) -> Belief {
        let (term, vote) = (self.server.term(), self.server.voted_for());
        let other = Belief::new(facts, self.server.id(), term, vote, log);
        Belief { unseen, unseen_vote: self.unseen_vote, lacks: self.lacks, ..other }
    }

    /// The same server in a later term, into which a message has brought it.
    pub(super) fn in_term(&self, facts: &Facts<'_>, term: Term) -> Belief {
        let other = Belief::new(facts, self.server.id(), term, None, self.log());
        Belief { unseen: self.unseen, lacks: self.lacks, ..other }
    }

    /// The same server after it has begun an election in this term.
    pub(super) fn candidate(&self, facts: &Facts<'_>, term: Term) -> Belief {
        let mut candidate = if self.server.term().next() == term {
            self.clone()
        } else {
            self.in_term(facts, Term(term.0.saturating_sub(1)))
        };
        candidate.server.timeout(Timer::Election, &mut Output::default());
        candidate.unseen_vote = false;
        if facts.may_lead(self.server.id(), term) {
            candidate.unseen = Some(term);
        }
        candidate
    }

    /// The same server, if its log can be more up-to-date than this by entries that it has not shown.
    pub(super) fn with_longer_log(&self, facts: &Facts<'_>, than: EntryId) -> Option<Belief> {
        let term = self.unseen.filter(|term| *term >= than.term && *term >= self.server.log().last().term)?;
        let mut log = self.log();
        let lacks = than.index.0.saturating_sub(log.last_index().0);
        if lacks > 10_000 {
            return None;
        }
        (0..=lacks).for_each(|_| _ = log.append(Entry::noop(term)));
        Some(self.with_log(facts, log, self.unseen))
    }

    /// What Figure 2 has this server answer; `None` where it knows of no such message.
    pub(super) fn ask(&self, facts: &Facts<'_>, message: &Message) -> Option<Answer> {
        self.answer(message).or_else(|| {
            // It ignores what goes against an entry that it has committed, which is for the leader to answer for.
            self.with_log(facts, self.log(), self.unseen).answer(message)
        })
    }

    fn answer(&self, message: &Message) -> Option<Answer> {
        let mut after = self.clone();
        let mut output = Output::explained();
        after.server.receive(message.clone(), &mut output);
        let said = output.messages.last()?.message();
        let agreed = match &said.body {
            Body::RequestVoteReply { vote_granted } => *vote_granted,
            Body::AppendEntriesReply(reply) => matches!(reply, AppendReply::Matched { .. }),
            _ => return None,
        };
        let reply = Reply { term: said.term, agreed };
        let decisions = output.decisions.unwrap_or_default();
        after.unseen_vote &= message.term <= self.server.term();
        if self.ends_unseen(message)
            || decisions.iter().any(|decision| matches!(decision, Decision::Truncate { .. }))
        {
            after.unseen = None;
        }
        if let Body::AppendEntries { prev_log, entries, .. } = &message.body {
            let last = last_of(*prev_log, entries).index;
            after.lacks = after.lacks.filter(|lacks| !agreed || last < *lacks);
        }
        Some(Answer { after, reply, decisions })
    }

    /// Whether new entries take the place of whatever stood there that no line shows.
    fn ends_unseen(&self, message: &Message) -> bool {
        let Body::AppendEntries { prev_log, entries, .. } = &message.body else { return false };
        let known = self.server.log().last_index().0.checked_sub(prev_log.index.0);
        let first = known.and_then(|known| entries.get(usize::try_from(known).ok()?));
        first.is_some_and(|entry| self.unseen.is_some_and(|unseen| entry.term > unseen))
    }

    /// What two beliefs differ in.
    pub(super) fn key(&self) -> Key {
        let server = &self.server;
        let (last, commit) = (server.log().last(), server.commit_index());
        (server.term(), server.voted_for(), last, commit, self.unseen, self.unseen_vote, self.lacks)
    }
}

fn start(id: ServerId, facts: &Facts<'_>, durable: &Durable) -> Raft {
    Raft::start(id, facts.members, Options::default(), Rules::default(), durable, &mut Output::default())
}

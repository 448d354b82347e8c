//! Invariants of a single server, checked after every step of a fuzz case.

use raftglass::raft::*;
use raftglass::wire;

/// Checks each state of a server against its earlier term, vote, writes and applied entries.
pub struct InvariantChecker {
    term: Term,
    vote: Option<ServerId>,
    /// Entries applied since the last start.
    applied: Vec<Entry>,
    /// The durable state once all requested writes have completed.
    requested: Durable,
}

impl InvariantChecker {
    /// Creates a checker for a server that has just started from `disk`.
    pub fn new(disk: &Durable) -> InvariantChecker {
        InvariantChecker {
            term: disk.term(),
            vote: disk.vote(),
            applied: Vec::new(),
            requested: disk.clone(),
        }
    }

    /// Checks the server after a step, and drains the output except for writes and messages.
    pub fn check(&mut self, raft: &Raft, output: &mut Output) {
        self.check_writes(raft, &output.writes);
        self.check_term(raft);
        for apply in output.applies.drain(..) {
            self.applied.push(apply.entry);
            assert_eq!(apply.index.0, self.applied.len() as u64, "entries are applied in order");
        }
        assert_eq!(raft.last_applied().0, self.applied.len() as u64);
        assert_eq!(raft.commit_index(), raft.last_applied());
        check_log(raft);
        let applied = raft.log().iter_from(Index(1)).take(self.applied.len()).map(|(_, entry)| entry);
        assert!(applied.eq(&self.applied), "what is committed stays as it is");
        check_role(raft);
        output.decisions.as_mut().map(Vec::clear);
        output.timers.clear();
        output
            .reads
            .drain(..)
            .for_each(|read| assert!(read.index.is_none_or(|at| at <= raft.commit_index())));
    }

    fn check_term(&mut self, raft: &Raft) {
        assert!(raft.term() >= self.term, "currentTerm goes back from {} to {}", self.term, raft.term());
        if raft.term() == self.term && self.vote.is_some() {
            assert_eq!(raft.voted_for(), self.vote, "a second vote in term {}", self.term);
        }
        (self.term, self.vote) = (raft.term(), raft.voted_for());
    }

    /// Checks that the pending writes leave no gap in the log, and that the last one matches the state in
    /// memory.
    fn check_writes(&mut self, raft: &Raft, writes: &[Write]) {
        for write in writes {
            assert!(write.term >= self.requested.term() || writes.len() > 1);
            let unchanged_upto = write.changed_from.previous();
            assert!(unchanged_upto <= write.log.last_index(), "no gap before {}", write.changed_from);
        }
        if let Some(last) = writes.last() {
            assert_eq!((last.term, last.vote, &last.log), (raft.term(), raft.voted_for(), raft.log()));
            self.requested.complete(last);
        }
        let requested = (self.requested.term(), self.requested.vote(), self.requested.log());
        assert_eq!(requested, (raft.term(), raft.voted_for(), raft.log()), "what has changed is written");
    }
}

/// Checks that the log's terms start at 1, never decrease and do not exceed the current term, and that the
/// commit index is within the log.
fn check_log(raft: &Raft) {
    let mut last = Term(1);
    for (index, entry) in raft.log().iter_from(Index(1)) {
        assert!(entry.term >= last, "term {} at index {index} after {last}", entry.term);
        last = entry.term;
    }
    assert!(raft.log().last().term <= raft.term());
    assert!(raft.commit_index() <= raft.log().last_index());
}

fn check_role(raft: &Raft) {
    match raft.role() {
        Role::Follower(_) => {}
        Role::Candidate(_) => assert_eq!(raft.voted_for(), Some(raft.id())),
        Role::Leader(leader) => {
            assert_eq!(raft.voted_for(), Some(raft.id()));
            let last = raft.log().last_index();
            for peer in raft.members().iter().filter(|peer| *peer != raft.id()) {
                let progress = leader.progress(peer).expect("a member");
                assert!(progress.match_index() <= last, "matchIndex of {peer}");
                assert!((Index(1)..=last.next()).contains(&progress.next_index()), "nextIndex of {peer}");
            }
        }
    }
}

/// Checks that an outgoing message depends only on durable state, and survives encoding and decoding.
pub fn check_sent(message: &Message, raft: &Raft, disk: &Durable) {
    assert!(message.from == raft.id() && message.to != raft.id() && raft.members().contains(message.to));
    assert!(message.term <= disk.term(), "{message:?} before its term is durable");
    if message.term == disk.term() {
        match &message.body {
            Body::RequestVoteReply { vote_granted: true } => assert_eq!(disk.vote(), Some(message.to)),
            Body::RequestVote { .. } => assert_eq!(disk.vote(), Some(raft.id())),
            Body::AppendEntriesReply(AppendReply::Matched { match_index }) => {
                assert!(*match_index <= disk.log().last_index(), "{message:?} before it is durable");
            }
            _ => {}
        }
    }
    assert_eq!(wire::decode(&wire::encode(message)).as_ref(), Ok(message));
}

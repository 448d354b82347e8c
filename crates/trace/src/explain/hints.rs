//! Collects hints: patterns in a test that suggest a mistake, but violate no rule by themselves.

mod early_elections;
pub(crate) mod heartbeat_only_replication;
mod ignored_replies;
mod no_entries_replicated;
mod prompt_replies;
mod repeated_rejections;
mod repeated_requests;
mod unapplied_commits;
mod unused_majorities;

use crate::check::test_outcome::TestOutcome;
use crate::model::{EventKind, Fault, Judgement, Test, Unread};
use heartbeat_only_replication::Pace;
use raftglass_raft::{Index, ServerId, ServerSet, Term};

/// A pattern that suggests a mistake. A hint never changes the [`TestOutcome`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hint {
    /// The servers started, but none of them ever replied.
    Silent,
    /// No leader sent an entry. See [`Test::lacks_entries`].
    NoEntries,
    /// An entry is known to be committed for at least a second, but no server applies it.
    NeverApplied {
        /// The entry's index.
        index: Index,
        /// The servers that know it to be committed.
        servers: ServerSet,
    },
    /// Followers repeatedly start elections right after they accept an AppendEntries.
    TimerNotReset {
        /// The number of such elections.
        elections: usize,
        /// The longest time from the AppendEntries to such an election, in microseconds.
        within: u64,
    },
    /// A leader repeats its AppendEntries without a pause.
    NoPause {
        /// The leader.
        leader: ServerId,
        /// The number of repetitions.
        requests: usize,
    },
    /// A leader sends new entries only with its heartbeats.
    Paced(Pace),
    /// Until the test's last seconds, a leader repeats a `prevLogIndex` whose rejection it has received.
    KeepsRejecting {
        /// The leader.
        leader: ServerId,
        /// The server that rejects the requests.
        follower: ServerId,
        /// The `prevLogIndex`.
        index: Index,
        /// The number of consecutive rejections.
        rejections: usize,
        /// Line numbers of the first and the last rejection.
        lines: (usize, usize),
        /// Line number of the last rejection, if it may have been ignored because of an outdated term.
        stale_line: Option<usize>,
    },
    /// A candidate receives the votes of a majority, but no server leads that term or a later one.
    DoesNotLead {
        /// The candidate.
        candidate: ServerId,
        /// The term of the election.
        term: Term,
        /// Line number of the vote that completes the majority.
        line: usize,
        /// Time from the arrival of that vote to the end of the candidacy, in microseconds.
        silence: u64,
        /// Line number of one of the votes, if it may have been ignored because of an outdated term.
        stale_line: Option<usize>,
    },
}

impl Hint {
    /// Returns the line number of a reply whose outdated term may explain the pattern.
    #[must_use]
    pub fn stale_line(&self) -> Option<usize> {
        match self {
            Hint::KeepsRejecting { stale_line, .. } | Hint::DoesNotLead { stale_line, .. } => *stale_line,
            _ => None,
        }
    }
}

impl Test {
    /// Returns the hints for this test, given the result of [`Test::judge`]. There are none if a lasting hang
    /// or a harmful fault other than unsaved state was found. Patterns that correct Rafts can also show are
    /// returned only for a test that did not pass.
    #[must_use]
    pub fn hints(&self, judgement: &Judgement) -> Vec<Hint> {
        let outcome = self.outcome(judgement);
        // Unsaved state matters only after a restart, so it rarely explains a stall.
        if matches!(judgement.fault(), Some((_, Fault::UnsavedState { .. } | Fault::NotSaved { .. })))
            && (self.failed == Some(true) || self.unfinished)
        {
            return ignored_replies::stalls(self, judgement).into_iter().flatten().collect();
        }
        if matches!(outcome, TestOutcome::Wrong | TestOutcome::Hangs) {
            return Vec::new();
        }
        let did_not_pass = matches!(outcome, TestOutcome::Failed | TestOutcome::Unfinished);
        if let Some(unread) = &self.unread {
            let is_silent = did_not_pass && *unread == Unread::NoAnswer && self.has_starts();
            return is_silent.then_some(Hint::Silent).into_iter().collect();
        }
        let mut hints = Vec::from_iter(early_elections::find(self));
        let stalls = if did_not_pass { ignored_replies::stalls(self, judgement) } else { [None; 2] };
        hints.extend(stalls.into_iter().flatten());
        let is_explained = stalls.iter().any(Option::is_some);
        if outcome == TestOutcome::Failed && !is_explained && self.lacks_entries() {
            hints.push(Hint::NoEntries);
        }
        if did_not_pass {
            // A test without any apply may not record them. That is likely if it has no lines on starts either, or
            // if its failure has another explanation.
            let has_applies = self.events.iter().any(|event| matches!(event.what, EventKind::Apply { .. }));
            if has_applies || self.has_starts() && !is_explained {
                hints.extend(unapplied_commits::find(self));
            }
            hints.extend(repeated_requests::find(self));
        }
        if self.failed != Some(false) {
            hints.extend(self.paced_by_heartbeats().map(Hint::Paced));
        }
        hints
    }

    /// Returns whether the start of a server is recorded, which proves that the server runs with the hook.
    #[must_use]
    pub fn has_starts(&self) -> bool {
        self.events.iter().any(|event| matches!(event.what, EventKind::Start(_)))
    }
}

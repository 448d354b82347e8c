//! Combines the schedules of one seed into the result of the `safety` part.

use super::Run;
use crate::assessment::{Assessment, Gap};
use std::cmp::Reverse;

/// A run of a schedule, with what its caller recorded about the servers, such as their prints.
pub struct Recorded<T> {
    /// The run.
    pub run: Run,
    /// Whether [`Lines::on_unchecked_command`](crate::Lines::on_unchecked_command) was called.
    pub has_encoded_commands: bool,
    /// The caller's record.
    pub recording: T,
}

impl<T> Recorded<T> {
    /// Returns the findings of this run alone.
    #[must_use]
    pub fn assess(&self) -> Assessment<'_> {
        let (run, review) = (&self.run, self.run.review.as_ref());
        let (unsafe_step, has_failed) = (run.unsafe_step(), run.has_failed());
        Assessment {
            failure: run.failure.as_ref(),
            review,
            steps: Vec::from_iter(unsafe_step),
            has_unsafe_step: unsafe_step.is_some(),
            needs_duplicate: has_failed && run.has_duplicates(),
            gap: Gap::of(review, self.has_encoded_commands).filter(|_| !has_failed),
        }
    }
}

/// The schedules of one seed. Keeps the first of those with the most serious findings.
pub struct Search<T> {
    /// The run to report. A failed one should be replaced by the result of [`shrink`](super::shrink).
    pub reported: Option<Recorded<T>>,
    /// Total number of steps.
    pub steps: u64,
    /// Whether the reported run has failed, whether it has a step to report, and its number.
    rank: (bool, bool, Reverse<u64>),
    schedules: u64,
    /// Number of schedules with a gap.
    gaps: u64,
    had_leader: bool,
}

impl<T> Default for Search<T> {
    fn default() -> Search<T> {
        let rank = (false, false, Reverse(u64::MAX));
        Search { reported: None, steps: 0, rank, schedules: 0, gaps: 0, had_leader: false }
    }
}

impl<T> Search<T> {
    /// Adds the schedule with the number `index`. The order of the calls has no effect.
    pub fn add(&mut self, index: u64, recorded: Recorded<T>) {
        let assessment = recorded.assess();
        self.schedules += 1;
        self.steps += recorded.run.records.len() as u64;
        self.gaps += u64::from(assessment.gap.is_some());
        self.had_leader |= recorded.run.had_leader();
        let has_failed = recorded.run.has_failed();
        let rank = (has_failed, !has_failed && !assessment.steps.is_empty(), Reverse(index));
        if rank > self.rank {
            (self.rank, self.reported) = (rank, Some(recorded));
        }
    }

    /// Returns the first run that has failed. Later schedules need not be run.
    #[must_use]
    pub fn failed(&self) -> Option<&Run> {
        self.reported.as_ref().map(|recorded| &recorded.run).filter(|_| self.rank.0)
    }

    /// Returns the findings of all schedules.
    #[must_use]
    pub fn assess(&self) -> Assessment<'_> {
        let mut assessment = self.reported.as_ref().map(Recorded::assess).unwrap_or_default();
        if self.failed().is_none() && !self.had_leader {
            assessment.gap = Some(Gap::NoLeader);
        } else if self.failed().is_none() && (1..self.schedules).contains(&self.gaps) {
            assessment.gap = Some(Gap::Schedules(self.gaps));
        }
        assessment
    }
}

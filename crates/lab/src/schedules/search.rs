//! Combines the schedules of one seed into the result of the `safety` part.

use super::{Run, Straggler};
use crate::verdicts::assessment::{Assessment, Gap};
use crate::verdicts::evidence::Severity;
use raftglass_trace::Fault;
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
        self.assess_with(self.run.has_stalled())
    }

    /// Returns the findings of a schedule that a user has chosen. They include wrong replies that only cost time.
    #[must_use]
    pub fn assess_replay(&self) -> Assessment<'_> {
        self.assess_with(self.run.has_stalled() || !self.run.has_failed())
    }

    fn assess_with(&self, counts_slow_replies: bool) -> Assessment<'_> {
        let (run, review) = (&self.run, self.run.review.as_ref());
        let mut assessment = Assessment::new(run.failure.as_ref(), review);
        // Timers fire late in a schedule, so of the slow steps, only a reply can matter.
        let may_stall = |fault: &Fault| matches!(fault, Fault::Answer { .. }) && counts_slow_replies;
        assessment.steps.retain(|(step, severity)| *severity != Severity::Slow || may_stall(step.fault));
        if run.has_failed() {
            assessment.needs_duplicate = run.has_duplicates();
        } else if assessment.gap.is_some() {
            return assessment;
        } else if run.is_progress_unchecked {
            assessment.gap = Some(Gap::Progress);
        } else if run.schedule.servers > 1 {
            assessment.gap = Gap::of(review, self.has_encoded_commands);
            assessment.is_gap_covered = assessment.gap != Some(Gap::NoMessages);
        }
        assessment
    }
}

/// The schedules of one seed. Keeps the first of those with the most serious findings.
pub struct Search<T> {
    /// The run to report. One with a finding should be replaced by the result of [`shrink`](super::shrink).
    pub reported: Option<Recorded<T>>,
    /// Total number of steps.
    pub steps: u64,
    /// The first straggler, with the number of its schedule.
    pub straggler: Option<(u64, Straggler)>,
    /// Whether the reported run has failed, whether it has a step to report, and its number.
    rank: (bool, bool, Reverse<u64>),
    schedules: u64,
    /// Number of schedules with a gap.
    gaps: u64,
    is_progress_unchecked: bool,
    /// The gap of a schedule that has reached the limit of real time.
    time_limit: Option<Gap>,
}

impl<T> Default for Search<T> {
    fn default() -> Search<T> {
        let rank = (false, false, Reverse(u64::MAX));
        Search {
            reported: None,
            steps: 0,
            rank,
            schedules: 0,
            gaps: 0,
            is_progress_unchecked: false,
            straggler: None,
            time_limit: None,
        }
    }
}

impl<T> Search<T> {
    /// Adds the schedule with the number `index`. The order of the calls has no effect.
    pub fn add(&mut self, index: u64, recorded: Recorded<T>) {
        let assessment = recorded.assess();
        self.schedules += 1;
        self.steps += recorded.run.records.len() as u64;
        self.gaps += u64::from(assessment.gap.is_some());
        self.is_progress_unchecked |= recorded.run.is_progress_unchecked;
        self.time_limit = self.time_limit.or(assessment.gap.filter(|gap| gap.is_timeout()));
        let stragglers = self.straggler.into_iter().chain(recorded.run.straggler.map(|it| (index, it)));
        self.straggler = stragglers.min_by_key(|(index, _)| *index);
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

    /// Returns the reported run, if it has failed or has a step to warn of.
    #[must_use]
    pub fn finding(&self) -> Option<&Run> {
        self.reported.as_ref().map(|recorded| &recorded.run).filter(|_| self.rank.0 || self.rank.1)
    }

    /// Returns the findings of all schedules.
    #[must_use]
    pub fn assess(&self) -> Assessment<'_> {
        let mut assessment = self.reported.as_ref().map(Recorded::assess).unwrap_or_default();
        if self.failed().is_none() && (self.is_progress_unchecked || self.time_limit.is_some()) {
            (assessment.gap, assessment.is_gap_covered) = (self.time_limit.or(Some(Gap::Progress)), false);
        } else if self.failed().is_none() && (1..self.schedules).contains(&self.gaps) {
            assessment.gap = Some(Gap::Schedules(self.gaps));
        }
        assessment
    }
}

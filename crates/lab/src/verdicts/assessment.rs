//! Decides whether a run of the lab passes. The CLI and the web app only format the result.

use super::evidence::Severity;
use super::judged_run::JudgedRun;
use super::review::{Review, WrongStep};
use crate::model::failure::Failure;
use crate::model::program_failure::NoAnswer;
use raftglass_trace::Fault;

/// The verdict on a run, ordered from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Status {
    /// Nothing was found.
    #[default]
    Passed,
    /// The run passes, but has a finding.
    Warning,
    /// The run passes, but a part of it could not be checked.
    NotJudged,
    /// The run fails its test.
    Failed,
}

/// Selects the optional findings that fail a test.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Policy {
    /// Whether every warning and every [`Gap`] fails.
    pub strict: bool,
}

/// The reason why a part of a run could not be checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gap {
    /// The servers sent no messages.
    NoMessages,
    /// The messages could not be compared with Figure 2. [`Assessment::review`] has the details.
    Messages,
    /// The messages of this many schedules could not be compared with Figure 2.
    Schedules(u64),
    /// A server applied a command that no message has as a plain string.
    EncodedCommands,
    /// The servers used up their events before the time in which they must make progress.
    Progress,
    /// The programs kept answering, but reached this limit of real time, in seconds.
    TimeLimit(u64),
    /// A process did not start within this many seconds, although others did.
    LateStart(u64),
}

/// The findings of a run, from which [`Assessment::status`] decides its verdict.
#[derive(Default)]
pub struct Assessment<'a> {
    /// The failure that ended the run.
    pub failure: Option<&'a Failure>,
    /// The check of the run's messages against Figure 2.
    pub review: Option<&'a Review>,
    /// The steps to report, in the order of the trace.
    pub steps: Vec<(WrongStep<'a>, Severity)>,
    /// Whether the failure or the unsafe step needs a request that arrives twice.
    pub needs_duplicate: bool,
    /// The part of the run that could not be checked.
    pub gap: Option<Gap>,
    /// Whether the test judges by harm and progress, so that the gap matters only to a strict policy.
    pub is_gap_covered: bool,
}

impl<'a> Assessment<'a> {
    /// Collects the findings of a run, whose only gap can be the limit of real time.
    pub(crate) fn new(failure: Option<&'a Failure>, review: Option<&'a Review>) -> Assessment<'a> {
        let gap = match failure.and_then(Failure::time_limit) {
            Some(NoAnswer::Patience(seconds)) => Some(Gap::TimeLimit(*seconds)),
            Some(NoAnswer::LateStart(seconds)) => Some(Gap::LateStart(*seconds)),
            _ => None,
        };
        let failure = failure.filter(|_| gap.is_none());
        let mut steps = review.map(Review::findings).unwrap_or_default();
        for (step, severity) in &mut steps {
            let is_confirmed = match step.fault {
                Fault::NotElected { term, .. } | Fault::SecondLeader { term, .. } => {
                    matches!(failure, Some(Failure::TwoLeaders(_, _, shared)) if shared == term)
                }
                _ if *severity != Severity::Suspicious => false,
                // Only votes make two leaders.
                fault if matches!(failure, Some(Failure::TwoLeaders(..))) => {
                    matches!(fault, Fault::Answer { vote: true, .. } | Fault::SecondVote { .. })
                }
                _ => failure.is_some_and(Failure::is_harm),
            };
            if is_confirmed {
                *severity = Severity::Unsafe;
            }
        }
        Assessment { failure, review, steps, gap, ..Assessment::default() }
    }

    /// Returns whether a step can break safety.
    #[must_use]
    pub fn has_unsafe_step(&self) -> bool {
        self.steps.iter().any(|(_, severity)| *severity == Severity::Unsafe)
    }

    /// Returns the first unsafe step that is more than the harm itself.
    #[must_use]
    pub fn unsafe_cause(&self) -> Option<WrongStep<'a>> {
        let steps = self.steps.iter().filter(|(_, severity)| *severity == Severity::Unsafe);
        steps.map(|(step, _)| *step).find(|step| !matches!(step.fault, Fault::OtherCommand { .. }))
    }

    /// Returns whether one of the steps only costs time, and cannot explain why the run has failed.
    #[must_use]
    pub fn is_incidental(&self, step: WrongStep<'_>, severity: Severity) -> bool {
        severity == Severity::Slow
            && (self.has_unsafe_step()
                || self
                    .failure
                    .zip(self.review)
                    .is_some_and(|(failure, review)| !review.can_explain(step, failure)))
    }

    /// Returns the verdict.
    #[must_use]
    pub fn status(&self, policy: Policy) -> Status {
        let has_failed = self.failure.is_some() || self.has_unsafe_step();
        let has_warning = !self.steps.is_empty();
        if has_failed || policy.strict && (has_warning || self.gap.is_some_and(|gap| !gap.is_timeout())) {
            Status::Failed
        } else if self.gap.is_some() && !self.is_gap_covered {
            Status::NotJudged
        } else if has_warning {
            Status::Warning
        } else {
            Status::Passed
        }
    }
}

impl Gap {
    /// Returns whether the run ended at a limit of real time, which a slow machine can explain.
    #[must_use]
    pub fn is_timeout(self) -> bool {
        matches!(self, Gap::TimeLimit(_) | Gap::LateStart(_))
    }

    /// Returns what could not be checked in the run of `review`. A trace that is only too long is no gap.
    pub(crate) fn of(review: Option<&Review>, has_encoded_commands: bool) -> Option<Gap> {
        match review {
            None => Some(Gap::NoMessages),
            Some(review) if !review.is_conclusive() && !review.is_only_truncated() => Some(Gap::Messages),
            Some(_) => has_encoded_commands.then_some(Gap::EncodedCommands),
        }
    }
}

impl JudgedRun {
    /// Returns the findings of the run. `has_encoded_commands` is whether
    /// [`Lines::on_unchecked_command`](crate::Lines::on_unchecked_command) was called.
    #[must_use]
    pub fn assess(&self, has_encoded_commands: bool) -> Assessment<'_> {
        let (failure, review) = (self.report.verdict.as_ref().err(), self.review.as_ref());
        // A program's own failure explains why there is little to judge.
        let gap =
            Gap::of(review, has_encoded_commands).filter(|_| !matches!(failure, Some(Failure::Program(_))));
        let assessment = Assessment::new(failure, review);
        Assessment { gap: assessment.gap.or(gap), ..assessment }
    }
}

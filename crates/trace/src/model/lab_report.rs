//! The lab's own verdict on a run, which its trace carries for display.

use super::trace::Test;
use super::verdict::{Judgement, Verdict};
use std::mem;

/// The lab's verdict on a run, in the language of that run. Times are in microseconds.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LabReport {
    /// The reason why the run failed.
    pub failure: Option<String>,
    /// The wrong steps, warnings and hints.
    pub remarks: Vec<String>,
    /// The steps of a schedule and the evidence, one line each. Items of a list are indented.
    pub story: Vec<String>,
    /// The number of each step of a schedule, with the time at which it begins.
    pub steps: Vec<(u64, u64)>,
    /// Line number of the wrong step to fix first.
    pub first: Option<usize>,
    /// The time of the step that decides the failure.
    pub deciding: Option<u64>,
    /// The event whose handler a hint concerns, such as `request`.
    pub handler: Option<String>,
    /// The name of the lesson on the rule that a hint concerns.
    pub lesson: Option<String>,
}

impl Judgement {
    /// Makes the first fault the one that the test's [`LabReport`] names, if it has a report. The lab knows the
    /// servers' answers, and so can tell the cause of a failure from a step that only costs time.
    pub fn follow_report(&mut self, test: &Test) {
        let Some(report) = &test.report else { return };
        (self.first, self.old_term) = (None, None);
        for (event_index, (verdict, event)) in self.verdicts.iter_mut().zip(&test.events).enumerate() {
            *verdict = match mem::replace(verdict, Verdict::None) {
                Verdict::Wrong(fault) | Verdict::Follows(fault) if report.first == Some(event.line) => {
                    self.first = Some(event_index);
                    Verdict::Wrong(fault)
                }
                Verdict::Wrong(fault) => Verdict::Follows(fault),
                other => other,
            };
        }
    }
}

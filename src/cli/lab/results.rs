//! The results of the lab's tests, independent of how the tests ran and of the output format.

use super::debugging::Debugging;
use super::early_stop::Symptom;
use super::selection;
use raftglass_lab::{Status, StepLog, SuitePart};
use raftglass_sim::Micros;
use raftglass_text::lab::Findings;
use std::collections::BTreeSet;

/// Name of the file to which `raftglass lab` writes the trace of the first run with the worst result, or of
/// the only run.
pub(super) const TRACE_FILE: &str = "lab.trace";

/// The results of all selected tests.
#[derive(Default)]
pub(super) struct Results {
    /// The tests in the order of the output. A skipped test is included only if it counts as failed.
    pub(super) tests: Vec<TestResult>,
    /// Names of the tests that were skipped because the program has no disk.
    pub(super) skipped: Vec<&'static str>,
    /// Remarks on the whole run, which never change the exit status.
    pub(super) notes: Vec<String>,
    /// Whether [`TRACE_FILE`] holds the [traced](Self::traced) run.
    pub(super) is_trace_saved: bool,
    /// The reason why the later parts are left out, if they are.
    pub(super) early_stop: Option<String>,
    /// The shell command to suggest if the only test passes.
    pub(super) next_command: Option<String>,
}

/// The aggregated result of all runs of one test.
#[derive(Default)]
pub(super) struct TestResult {
    /// The part of MIT's lab, or `None` for `safety`.
    pub(super) part: Option<SuitePart>,
    /// The name that selects the test on the command line.
    pub(super) name: &'static str,
    pub(super) runs: u64,
    /// Number of failed runs, or 1 for a skipped test.
    pub(super) failed: u64,
    /// Number of runs that passed with a warning.
    pub(super) warned: u64,
    /// Number of runs that passed, but could not be judged.
    pub(super) unjudged: u64,
    /// Number of those that reached the limit of real time.
    pub(super) timed_out: u64,
    /// The checks that did not cover some run, each with the reason.
    pub(super) unchecked: BTreeSet<String>,
    /// Whether all runs are counted.
    pub(super) is_finished: bool,
    /// The run to report: the one with the lowest seed among those with the worst status. `None` for a
    /// skipped test.
    pub(super) reported: Option<RunResult>,
}

/// The result of one run, as translated text.
#[derive(Default)]
pub(super) struct RunResult {
    pub(super) seed: u64,
    /// Virtual time at which the run ended or failed.
    pub(super) time: Micros,
    /// Number of requests sent.
    pub(super) requests: u64,
    pub(super) findings: Findings,
    /// The kinds of its failure and its hint, for comparing it with other runs.
    pub(super) symptoms: Vec<Symptom>,
    /// Whether the run reached the limit of real time.
    pub(super) is_timed_out: bool,
    /// Indented lines to print below the failure, such as the program's last input and its standard error.
    pub(super) details: Vec<String>,
    /// The trace and the steps to append to it, or `None` if it is not kept.
    pub(super) trace: Option<(String, StepLog)>,
    /// The prints and inputs. Kept together with the trace.
    pub(super) debugging: Option<Debugging>,
    /// A summary of a passed run, printed in place of `time` and `requests`.
    pub(super) extent: Option<String>,
    /// One line for each step of a failed schedule, for `--json`.
    pub(super) all_steps: Vec<String>,
    /// The file that replays the story.
    pub(super) schedule: Option<String>,
    /// The shell command that reproduces the run.
    pub(super) repeat: String,
}

impl Results {
    /// Returns the number of selected tests, including skipped ones.
    pub(super) fn total(&self) -> usize {
        self.tests.iter().filter(|test| test.reported.is_some()).count() + self.skipped.len()
    }

    /// Returns the tests that ran to their end and did not fail.
    pub(super) fn passed(&self) -> impl Iterator<Item = &TestResult> {
        self.tests.iter().filter(|test| test.failed + test.timed_out == 0)
    }

    /// Returns whether a test failed.
    pub(super) fn has_failed(&self) -> bool {
        self.tests.iter().any(|test| test.failed > 0)
    }

    /// Returns the run whose trace is written: the first one with the worst status, or one with a story. Other runs can be
    /// reproduced with their seed.
    pub(super) fn traced(&self) -> Option<&RunResult> {
        let runs =
            self.tests.iter().filter(|test| test.is_finished).filter_map(|test| test.reported.as_ref());
        runs.filter(|run| run.trace.is_some())
            .rev()
            .max_by_key(|run| (run.findings.status, !run.findings.story.is_empty()))
    }

    /// Returns whether no unfinished test can change [`traced`](Self::traced), provided that all tests before that run's
    /// have finished.
    pub(super) fn is_traced_final(&self) -> bool {
        let has_failed = self.traced().is_some_and(|run| run.findings.status == Status::Failed);
        self.tests.iter().all(|test| test.is_finished || has_failed && test.part.is_some())
    }

    /// Returns whether the trace of `run` is the one that is written.
    pub(super) fn is_traced(&self, run: &RunResult) -> bool {
        self.traced().is_some_and(|traced| std::ptr::eq(traced, run))
    }
}

impl TestResult {
    /// Creates the result of a test without runs.
    pub(super) fn new(part: Option<SuitePart>, name: &'static str) -> TestResult {
        TestResult { part, name, ..TestResult::default() }
    }

    /// Returns the name for people, with MIT's label of the part.
    pub(super) fn title(&self) -> String {
        self.part
            .map_or_else(|| self.name.to_owned(), |part| format!("{} {}", selection::label(part), self.name))
    }

    /// Counts a run, and keeps it if it is the one to report. The order of the calls has no effect.
    pub(super) fn add(&mut self, run: RunResult) {
        self.runs += 1;
        self.unchecked.extend(run.findings.unchecked.iter().cloned());
        if run.findings.status == Status::Failed {
            self.failed += 1;
        } else {
            self.warned += u64::from(!run.findings.steps.is_empty());
            self.unjudged += u64::from(run.findings.not_judged.is_some());
            self.timed_out += u64::from(run.is_timed_out);
        }
        let rank = |run: &RunResult| (run.findings.status, run.is_timed_out, std::cmp::Reverse(run.seed));
        if self.reported.as_ref().is_none_or(|reported| rank(&run) > rank(reported)) {
            self.reported = Some(run);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_the_lowest_seed_of_the_worst_status_in_any_order() {
        let run = |seed: u64| RunResult {
            seed,
            findings: Findings {
                status: [Status::Passed, Status::NotJudged, Status::Failed, Status::Failed]
                    [seed as usize - 1],
                not_judged: (seed == 2).then(String::new),
                ..Findings::default()
            },
            ..RunResult::default()
        };
        for seeds in [[1, 2, 3, 4], [4, 3, 2, 1], [2, 4, 1, 3]] {
            let mut test = TestResult::new(Some(SuitePart::Elections), "ReElection");
            seeds.into_iter().for_each(|seed| test.add(run(seed)));
            let seed = test.reported.map(|run| run.seed);
            assert_eq!((test.runs, test.failed, test.unjudged, seed), (4, 2, 1, Some(3)));
        }
    }
}

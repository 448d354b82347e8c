//! Keeps the reader's state for each run, so that runs whose lines are interleaved are read separately.

use super::calls::TestNumbering;
use super::failure_messages::assign_failures;
use super::steps::StepLines;
use crate::file_formats::json::Json;
use crate::infer_rpcs::call_fields::loss_of;
use crate::infer_rpcs::clock::Clock;
use crate::infer_rpcs::line_kind::LineKind;
use crate::model::{FailureMessage, Trace};
use crate::split::test_boundaries::TestSplitter;
use crate::split::test_endings::mark_missing_ends;

/// The reader's state for one run.
#[derive(Default)]
pub(crate) struct Run {
    pub(crate) splitter: TestSplitter,
    pub(crate) steps: StepLines,
    pub(crate) failure_messages: Vec<FailureMessage>,
    pub(crate) clock: Clock,
    /// The parser's state, while lines of another run are read.
    pub(crate) numbering: TestNumbering,
    /// Whether a test has been named since the last `start` or `end` event. Another name then begins a phase.
    pub(crate) is_in_named_test: bool,
    pub(crate) has_test_events: bool,
    /// Number of the file's torn lines that have been considered for this run.
    pub(crate) torn_seen: usize,
    /// Whether a line names the run.
    pub(crate) has_id: bool,
    /// Whether the run has a line that only a tester writes.
    pub(crate) has_tester: bool,
    /// Number of the last line that is from the tester, or is a call during a test.
    pub(crate) last_active_line: usize,
}

impl Run {
    /// Records whether `object`, a trace line of this `kind` in line number `line`, shows that the run is still active.
    pub(crate) fn observe(&mut self, object: &Json<'_>, kind: LineKind<'_>, line: usize) {
        let is_of_tester =
            matches!(kind, LineKind::Event("start" | "test" | "end" | "crash" | "connect" | "disconnect"));
        self.has_id = self.has_id || object.get("run").is_some();
        self.has_tester = self.has_tester || is_of_tester || loss_of(object).is_some();
        if is_of_tester || !matches!(kind, LineKind::Event(_)) && !self.splitter.has_ended() {
            self.last_active_line = line;
        }
    }

    /// Adds the latest of `torn_lines`, the file's torn lines so far, if it is new: a torn line may belong to
    /// any run. It stands for all since the run's previous line, which keeps the cost linear.
    pub(crate) fn note_torn_lines(&mut self, torn_lines: &[usize]) {
        if let Some([.., line]) = torn_lines.get(self.torn_seen..) {
            self.splitter.add_torn_line(*line);
        }
        self.torn_seen = torn_lines.len();
    }

    /// Adds the run's tests and its skipped lines to `trace`. `later_starts` holds the first line number of
    /// each later run, in ascending order.
    pub(crate) fn finish(mut self, later_starts: &[usize], trace: &mut Trace) {
        let skipped = &mut trace.skipped;
        skipped.steps += self.steps.count;
        if self.has_id && !self.has_tester && !later_starts.is_empty() {
            skipped.other_runs += self.splitter.lines;
            return;
        }
        // Servers may outlive their tester, and write during the next run.
        let next_run = later_starts.get(later_starts.partition_point(|line| *line <= self.last_active_line));
        skipped.other_runs += next_run.map_or(0, |line| self.splitter.discard_from(*line));
        let mut tests = self.splitter.finish(skipped);
        self.steps.distribute(&mut tests);
        skipped.steps -= tests.iter().map(|test| test.steps.len()).sum::<usize>();
        // All groups of a test share its ending.
        mark_missing_ends(&mut tests, self.has_test_events, trace.truncated_at.is_some());
        assign_failures(self.failure_messages, &mut tests);
        trace.tests.append(&mut tests);
    }
}

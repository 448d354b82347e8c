//! Keeps the reader's state for each run, so that runs whose lines are interleaved are read separately.

use super::clock::Clock;
use super::event::Trace;
use super::json::Json;
use super::parse_calls::TestNumbering;
use super::split_tests::TestSplitter;
use super::steps::StepLines;
use super::test_endings::mark_missing_ends;

/// The reader's state for one run.
#[derive(Default)]
pub(super) struct Run {
    pub(super) splitter: TestSplitter,
    pub(super) steps: StepLines,
    pub(super) clock: Clock,
    /// The parser's state, while lines of another run are read.
    pub(super) numbering: TestNumbering,
    /// Whether a test has been named since the last `start` or `end` event. Another name then begins a phase.
    pub(super) is_in_named_test: bool,
    pub(super) has_test_events: bool,
    /// Number of the file's torn lines that have been considered for this run.
    pub(super) torn_seen: usize,
    /// Whether a line names the run.
    pub(super) has_id: bool,
    /// Whether the run has a line that only a tester writes.
    pub(super) has_tester: bool,
    /// Number of the last line that is from the tester, or is a call during a test.
    pub(super) last_active_line: usize,
}

impl Run {
    /// Records whether `object`, in line number `line`, shows that the run is still active.
    pub(super) fn observe(&mut self, object: &Json<'_>, line: usize) {
        let event = object.get("event").and_then(Json::as_str);
        let is_of_tester =
            matches!(event, Some("start" | "test" | "end" | "crash" | "connect" | "disconnect"));
        self.has_id = self.has_id || object.get("run").is_some();
        self.has_tester = self.has_tester || is_of_tester || object.get("lost").is_some();
        if is_of_tester || event.is_none() && !self.splitter.has_ended() {
            self.last_active_line = line;
        }
    }

    /// Adds the latest of `torn_lines`, the file's torn lines so far, if it is new: a torn line may belong to
    /// any run. It stands for all since the run's previous line, which keeps the cost linear.
    pub(super) fn note_torn_lines(&mut self, torn_lines: &[usize]) {
        if let Some([.., line]) = torn_lines.get(self.torn_seen..) {
            self.splitter.add_torn_line(*line);
        }
        self.torn_seen = torn_lines.len();
    }

    /// Adds the run's tests and its skipped lines to `trace`. `later_starts` holds the first line number of
    /// each later run, in ascending order.
    pub(super) fn finish(mut self, later_starts: &[usize], trace: &mut Trace) {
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
        trace.tests.append(&mut tests);
    }
}

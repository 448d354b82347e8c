//! Assigns lines to runs. Servers of an earlier run may outlive their tester and keep writing to the trace.

use crate::file_formats::json::Json;
use crate::file_formats::json_scan::scan_objects;
use crate::infer_rpcs::call_fields::loss_of;
use crate::infer_rpcs::clock::time_of;
use crate::infer_rpcs::line_kind::LineKind;
use std::collections::BTreeMap;

/// Maximum number of leading lines that are searched for the first run.
const MAX_LINES_SEARCHED: usize = 1_000;

/// Filter that numbers the runs from 0, and accepts the lines of each from its first `start` or `test` event.
#[derive(Clone, Default)]
pub(crate) struct RunFilter {
    /// Number of each run, by the source text of its field `run`. Only the first run can have an empty text.
    numbers: BTreeMap<String, usize>,
    /// The run of the latest `start` or `test` event, which gets the lines that name no run.
    pub(crate) latest: usize,
    /// Whether that event names no run, so that no line can be told to be of another.
    accepts_all: bool,
}

impl RunFilter {
    /// Creates a filter for the run of the first `start` or `test` event in `text`, since lines of an earlier
    /// run may precede that event. A trace that starts late may have none. Then the first line about a lost
    /// call decides, which only a running tester writes, or else the first line.
    pub(crate) fn new(text: &[u8]) -> RunFilter {
        let (mut first, mut first_lost, mut first_line) = (None, None, None);
        for line in text.split(|byte| *byte == b'\n').take(MAX_LINES_SEARCHED) {
            let has_time = |object: &Json<'_>| time_of(object).is_some();
            scan_objects(&String::from_utf8_lossy(line), "t", has_time, |object| {
                if !LineKind::of(object).is_trace_line() {
                    return;
                }
                let run = || run_of(object).map(str::to_owned);
                first_line.get_or_insert_with(run);
                if begins_run(object) {
                    first.get_or_insert_with(run);
                } else if loss_of(object).is_some() {
                    first_lost.get_or_insert_with(run);
                }
            });
            if first.is_some() {
                break;
            }
        }
        let first = first.or(first_lost).or(first_line).flatten();
        let mut filter = RunFilter { accepts_all: first.is_none(), ..RunFilter::default() };
        filter.numbers.insert(first.unwrap_or_default(), 0);
        filter
    }

    /// Returns the number of the run of `object`, the next line of the trace; `None` if that run has not begun.
    pub(crate) fn number_of(&mut self, object: &Json<'_>) -> Option<usize> {
        let run = run_of(object);
        if begins_run(object) {
            self.accepts_all = run.is_none();
            if let Some(run) = run {
                let next = self.numbers.len();
                self.latest = *self.numbers.entry(run.to_owned()).or_insert(next);
            }
        }
        let Some(run) = run else { return Some(self.latest) };
        self.numbers.get(run).copied().or(self.accepts_all.then_some(self.latest))
    }
}

fn begins_run(object: &Json<'_>) -> bool {
    matches!(object.get("event").and_then(Json::as_str), Some("start" | "test"))
}

fn run_of<'a>(object: &Json<'a>) -> Option<&'a str> {
    object.field("run").map(|field| field.raw)
}

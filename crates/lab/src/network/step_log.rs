//! Records the events that the servers are given and their answers, and writes them as the `step` lines of a
//! trace.
//!
//! The `step` lines follow the test's `end` line, in order. Each has `t`, `at`, and the event, the answer and the debug
//! output in the strings `given`, `answer` and `printed`. It repeats the answer's `term`, `leader` and `timer` (in
//! microseconds), if present. A `steps-end` line marks the time at which recording stopped. The player uses steps only
//! in tests with one group, and takes the lab's verdict and story from the field `report` of the `end` line.

use super::trace::TRACE_EPOCH;
use crate::model::servers::Exchange;
use raftglass_raft::ServerId;
use raftglass_trace::{MAX_TRACE_BYTES, MAX_TRACE_LINES, quoted};
use std::fmt::Write as _;

/// Number of bytes that are kept of an event or an answer.
const MAX_LINE_BYTES: usize = 800;
/// Number of bytes that are kept of the prints of one event.
const MAX_PRINTED_BYTES: usize = 4_000;
/// Maximum memory for the steps of a run, in bytes. Later steps are dropped.
const MAX_LOG_BYTES: usize = 32 << 20;
/// Approximate memory for a step without its texts, in bytes. It is the same on all platforms, so that their
/// traces are equal.
const STEP_BYTES: usize = 128;
/// Upper bound for the length of a `steps-end` line.
const END_LINE_BYTES: usize = 64;

/// The steps of a run: each event that a server was given, with its answer and prints. Long texts are shortened,
/// and the steps of a very long run end early.
#[derive(Clone, Default)]
pub struct StepLog {
    /// The steps in order, each with its timestamp in microseconds.
    steps: Vec<(u64, ServerId, Exchange)>,
    bytes: usize,
    /// Timestamp of the first step that was dropped.
    end: Option<u64>,
}

impl StepLog {
    pub(crate) fn add(&mut self, time: u64, server: ServerId, mut exchange: Exchange) {
        if self.end.is_some() {
            return;
        }
        self.bytes += STEP_BYTES
            + shorten(&mut exchange.given, MAX_LINE_BYTES)
            + shorten(&mut exchange.answer, MAX_LINE_BYTES)
            + shorten(&mut exchange.printed, MAX_PRINTED_BYTES);
        if self.bytes > MAX_LOG_BYTES {
            self.end_at(time);
        } else {
            self.steps.push((time, server, exchange));
        }
    }

    /// Drops all further steps, of which the first has the timestamp `time`.
    pub(crate) fn end_at(&mut self, time: u64) {
        self.end.get_or_insert(time);
    }

    /// Removes the steps after the timestamp `end`, as if the run had ended then.
    pub(crate) fn truncate(&mut self, end: u64) {
        self.steps.truncate(self.steps.partition_point(|(time, ..)| *time <= end));
        self.end = self.end.filter(|time| *time <= end);
    }

    /// Returns the kind of the last event after which `server` had no timer, such as `timer`.
    #[must_use]
    pub fn last_event_without_timer(&self, server: ServerId) -> Option<&str> {
        let (.., exchange) =
            self.steps.iter().rfind(|(_, at, exchange)| *at == server && exchange.timer.is_some())?;
        exchange.given.split('"').nth(3).filter(|_| exchange.timer == Some(None) && self.end.is_none())
    }

    /// Returns `trace`, the trace of the same run, followed by a line for each step. The steps end early if the
    /// result would exceed [`MAX_TRACE_BYTES`] or [`MAX_TRACE_LINES`].
    #[must_use]
    pub fn appended_to(&self, trace: &str) -> String {
        self.appended_within(trace, MAX_TRACE_BYTES, MAX_TRACE_LINES)
    }

    fn appended_within(&self, trace: &str, max_bytes: usize, max_lines: usize) -> String {
        let (mut text, mut lines, mut end) = (trace.to_owned(), trace.lines().count(), self.end);
        let has_room_for_end =
            |text: &str, lines| text.len() + END_LINE_BYTES <= max_bytes && lines < max_lines;
        if !has_room_for_end(&text, lines) {
            return text;
        }
        for (time, server, exchange) in &self.steps {
            let length = text.len();
            // Writing into a string cannot fail.
            let _ = write_step(&mut text, *time, *server, exchange);
            lines += 1;
            if !has_room_for_end(&text, lines) {
                text.truncate(length);
                end = Some(*time);
                break;
            }
        }
        if let Some(time) = end {
            let _ = writeln!(text, "{{\"t\":{},\"event\":\"steps-end\"}}", TRACE_EPOCH + time);
        }
        text
    }
}

fn write_step(text: &mut String, time: u64, server: ServerId, exchange: &Exchange) -> std::fmt::Result {
    let Exchange { given, answer, printed, term, leader, timer } = exchange;
    write!(text, "{{\"t\":{},\"event\":\"step\",\"at\":{}", TRACE_EPOCH + time, server.number())?;
    if let Some(term) = term {
        write!(text, ",\"term\":{term}")?;
    }
    if let Some(leader) = leader {
        write!(text, ",\"leader\":{leader}")?;
    }
    match timer {
        Some(Some(duration)) => write!(text, ",\"timer\":{}", duration.0)?,
        Some(None) => text.push_str(",\"timer\":null"),
        None => {}
    }
    // As strings, shortened or invalid texts cannot make the line invalid.
    for (name, value) in [("given", given), ("answer", answer), ("printed", printed)] {
        if !value.is_empty() {
            write!(text, ",\"{name}\":{}", quoted(value))?;
        }
    }
    text.write_str("}\n")
}

/// Replaces the middle of a long text with a note, so that about `limit` bytes remain. Returns the new length.
fn shorten(text: &mut String, limit: usize) -> usize {
    // The note must be shorter than the part that it replaces.
    if text.len() > limit + 32 {
        let boundary = |at: usize| (0..=at).rfind(|at| text.is_char_boundary(*at)).unwrap_or(0);
        let (head, tail) = (boundary(limit / 2), boundary(text.len() - limit / 2));
        *text = format!("{}[… {} bytes …]{}", &text[..head], tail - head, &text[tail..]);
    }
    text.shrink_to_fit();
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a log with one step at each of the timestamps 1 to `steps`, each of which prints `printed`.
    fn log(steps: u64, printed: &str) -> StepLog {
        let (mut log, server) = (StepLog::default(), ServerId::new(1).unwrap());
        for time in 1..=steps {
            log.add(time, server, Exchange { printed: printed.to_owned(), ..Exchange::default() });
        }
        log
    }

    fn end_line(time: u64) -> String {
        format!("{{\"t\":{},\"event\":\"steps-end\"}}\n", TRACE_EPOCH + time)
    }

    #[test]
    fn long_texts_keep_both_ends_and_whole_characters() {
        let mut text = format!("<{}>", "日".repeat(100));
        assert_eq!(shorten(&mut text, 16), text.len());
        assert_eq!(text, "<日日[… 285 bytes …]日日日>");
    }

    #[test]
    fn steps_end_at_the_memory_limit_unless_the_run_is_cut_before() {
        let mut log = log(10_000, &"x".repeat(MAX_PRINTED_BYTES));
        let kept = (MAX_LOG_BYTES / (MAX_PRINTED_BYTES + STEP_BYTES)) as u64;
        assert_eq!((log.steps.len() as u64, log.end), (kept, Some(kept + 1)));
        log.truncate(kept + 1);
        log.steps.clear();
        assert_eq!(log.appended_to(""), end_line(kept + 1));
        log.truncate(kept);
        assert_eq!(log.appended_to(""), "");
    }

    #[test]
    fn steps_never_exceed_the_limits_of_a_trace() {
        let (log, trace) = (log(5, "\0\0\0"), "one\ntwo\n");
        let whole = log.appended_to(trace);
        let by_bytes = (trace.len()..whole.len() + END_LINE_BYTES).map(|bytes| (bytes, usize::MAX));
        for (max_bytes, max_lines) in by_bytes.chain((2..8).map(|lines| (usize::MAX, lines))) {
            let text = log.appended_within(trace, max_bytes, max_lines);
            let lines = text.lines().count();
            assert!(text.len() <= max_bytes && lines <= max_lines, "{text}");
            assert!(text == trace || text.ends_with(&end_line(lines as u64 - 2)), "{text}");
        }
    }
}

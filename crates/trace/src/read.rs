//! Entry points that decode a file and parse it into tests and events.

mod calls;
mod commands;
mod etcd;
mod event_details;
mod failure_messages;
mod hangs;
mod line_fields;
pub(crate) mod maelstrom_logs;
mod placeholders;
mod reader;
mod recent_entries;
mod run_state;
mod sampler;
mod saved_state;
mod server_ids;
mod steps;
pub(crate) mod test_output;
mod unjudgeable;
mod unreadable_lines;

use crate::file_formats::json::{self, Json};
use crate::file_formats::json_scan::start_of_object;
use crate::file_formats::packed_lists::PackedLists;
use crate::file_formats::{Decoded, decode, plain_text};
use crate::infer_rpcs::clock::Clock;
use crate::model::{LineProblem, Trace, UnreadableLine};
use crate::split::runs::RunFilter;
use crate::split::separate_servers::ConnectedServers;
use crate::split::test_endings::mark_missing_ends;
use calls::CallParser;
use raftglass_input::{Pause, block_on};
use reader::Reader;
use sampler::{Boundaries, Sampler};
use std::collections::BTreeSet;
use test_output::notes::Notes;

/// Maximum number of lines of a trace that are read.
pub const MAX_TRACE_LINES: usize = 1_000_000;

/// The reason why a file cannot be read as a trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unreadable {
    /// The file is larger than [`MAX_TRACE_BYTES`](crate::MAX_TRACE_BYTES), and has no trace event
    /// within that limit.
    TooLarge,
    /// The file has more than [`MAX_TRACE_LINES`] lines, and no trace event within that limit.
    TooManyLines,
    /// The file is a damaged gzip file, and has no trace event before the damage.
    Damaged,
    /// The file contains no trace event.
    NoTrace,
    /// The file contains no trace event, but NUL: it is binary data, or UTF-16 without a byte-order mark.
    NotText,
    /// The file contains no trace event, but trace lines that cannot be read. This is the first.
    Line(UnreadableLine),
}

impl Trace {
    /// Parses a trace, skipping any other output of the program. The input may be UTF-8 or UTF-16, colored,
    /// and gzipped. Input beyond [`MAX_TRACE_BYTES`](crate::MAX_TRACE_BYTES) or [`MAX_TRACE_LINES`], or
    /// after damage to a gzip file, is ignored ([`Trace::truncated_at`]).
    ///
    /// ```
    /// # mod raftglass { pub use raftglass_trace as trace; }
    /// use raftglass::trace::Trace;
    ///
    /// let trace = Trace::read(concat!(
    ///     r#"S1 votes {"t":5,"us":2,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"#,
    ///     r#""LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}"#,
    /// ).as_bytes());
    /// assert_eq!(trace.map(|trace| trace.tests[0].judge().first), Ok(None));
    /// ```
    ///
    /// # Errors
    /// Returns [`Unreadable`] if the input contains no trace event within the limits.
    pub fn read(bytes: &[u8]) -> Result<Trace, Unreadable> {
        block_on(async {
            let pause = &mut async |_, _| ();
            Trace::read_in_pieces(&decode(bytes, pause).await, pause).await
        })
    }

    /// Parses decoded text, awaiting `pause` after each line. If that yields no event, retries with
    /// multi-line objects joined.
    async fn read_in_pieces(decoded: &Decoded<'_>, pause: &mut impl Pause) -> Result<Trace, Unreadable> {
        let (text, is_too_large, damage) = (&*decoded.text, decoded.is_too_large, decoded.damage);
        let (mut lines, mut length) = (0, 0);
        let mut lists = PackedLists::default();
        for line in text.split_inclusive(|byte| *byte == b'\n').take(MAX_TRACE_LINES) {
            lists.expand(&plain_text(line));
            if lists.is_over_limit() {
                break;
            }
            if line.ends_with(b"\n") {
                (lines, length) = (lines + 1, length + line.len());
            }
            pause(0, 1).await;
        }
        let exceeded = match is_too_large || lists.is_over_limit() {
            true => Some(Unreadable::TooLarge),
            false => (lines == MAX_TRACE_LINES && length < text.len()).then_some(Unreadable::TooManyLines),
        };
        drop(lists);
        // The last line before the damage may lack only its newline.
        if exceeded.is_none() && damage.is_some() && has_complete_object(&plain_text(&text[length..])) {
            (lines, length) = (lines + 1, text.len());
        }
        let stop = damage.map(|_| Unreadable::Damaged).or(exceeded);
        let text = if stop.is_some() { &text[..length] } else { text };
        let truncated_at = stop.map(|_| lines);
        let mut trace = read_lines(text, lines, truncated_at, pause).await;
        if trace.is_err()
            && let Some(joined) = json::join_multiline_objects(text)
        {
            trace = read_lines(&joined, lines, truncated_at, pause).await;
        }
        let mut trace = trace.map_err(|line| match stop {
            Some(reason) => reason,
            None if text.contains(&0) => Unreadable::NotText,
            None => line.map_or(Unreadable::NoTrace, Unreadable::Line),
        })?;
        trace.damage = damage;
        trace.tests.iter_mut().for_each(|test| test.is_in_damaged_file = damage.is_some());
        Ok(trace)
    }
}

/// Returns whether the first JSON object in `line` is complete.
fn has_complete_object(line: &str) -> bool {
    start_of_object(line).is_some_and(|start| Json::read(&line[start..]).is_some())
}

/// Parses `bytes`, which has `lines` lines. If there is no event, returns the first unreadable trace line, if any.
///
/// The etcd format is tried last.
async fn read_lines(
    bytes: &[u8],
    lines: usize,
    truncated_at: Option<usize>,
    pause: &mut impl Pause,
) -> Result<Trace, Option<UnreadableLine>> {
    let mut read = async |boundaries| read_calls(bytes, lines, truncated_at, boundaries, pause).await;
    let Reading { mut trace, has_inferred_fields, first_unreadable } =
        read(Boundaries::Lines(Vec::new())).await;
    // Fields are inferred by comparing the calls of one test, but only understood calls show where an unmarked test
    // begins. So find those places first, and then infer the fields again.
    if has_inferred_fields && trace.tests.iter().all(|test| test.end.is_none()) {
        let starts = match trace.unknown.is_empty() {
            true => later_starts(&trace),
            false => later_starts(&read(Boundaries::Anywhere).await.trace),
        };
        if !starts.is_empty() {
            trace = read(Boundaries::Lines(starts)).await.trace;
        }
    }
    let has_events = |trace: &Trace| trace.tests.iter().any(|test| !test.events.is_empty());
    if has_events(&trace) {
        return Ok(trace);
    }
    let mut etcd_reader = etcd::EtcdReader::default();
    for (line, number) in bytes.split(|byte| *byte == b'\n').zip(1..) {
        etcd_reader.read_line(&plain_text(line), number);
        pause(number, lines).await;
    }
    let mut trace = Trace { truncated_at, ..etcd_reader.finish() };
    mark_missing_ends(&mut trace.tests, false, truncated_at.is_some());
    let connected = ConnectedServers::of(&trace.tests);
    for test in &mut trace.tests {
        test.unread = test.unread.take().or_else(|| connected.separate_in(test));
    }
    if has_events(&trace) { Ok(trace) } else { Err(first_unreadable) }
}

/// The result of [`read_calls`].
struct Reading {
    trace: Trace,
    has_inferred_fields: bool,
    /// The line to name if the file has no event.
    first_unreadable: Option<UnreadableLine>,
}

/// Returns the sorted line numbers at which another test than the first begins, or may begin.
fn later_starts(trace: &Trace) -> Vec<usize> {
    let certain = trace.tests.iter().skip(1).filter_map(|test| Some(test.events.first()?.line));
    let possible = trace.tests.iter().filter_map(|test| test.ambiguity.possible_start);
    Vec::from_iter(BTreeSet::from_iter(certain.chain(possible)))
}

/// Parses `bytes` in this project's format.
///
/// The first pass assumes the field names of Figure 2 and the default clock. If either assumption fails, the
/// names and the clock are inferred and the text is parsed again.
async fn read_calls(
    bytes: &[u8],
    lines: usize,
    truncated_at: Option<usize>,
    boundaries: Boundaries,
    pause: &mut impl Pause,
) -> Reading {
    let runs = RunFilter::new(bytes);
    let mut reader = Reader::new(CallParser::default(), Clock::default(), runs.clone());
    reader.read_all(bytes, lines, pause).await;
    let needs_inference = reader.parser.needs_inference;
    let mut parser = None;
    if needs_inference {
        let (mut sampler, mut lists) = (Sampler::new(runs.clone(), boundaries), PackedLists::default());
        for (line, number) in bytes.split(|byte| *byte == b'\n').zip(1..) {
            sampler.add_line(&lists.expand(&plain_text(line)), number);
            pause(0, 1).await;
        }
        parser = Some(CallParser::from_survey(sampler.survey));
        reader.times = sampler.times;
    }
    let clock = reader.times.infer_clock();
    if parser.is_some() || clock != Clock::default() {
        reader = Reader::new(parser.unwrap_or_default(), clock, runs.clone());
        reader.read_all(bytes, lines, pause).await;
    }
    if let Some(parser) = reader.parser.with_corrected_numbering() {
        reader = Reader::new(parser, reader.clock, runs);
        reader.read_all(bytes, lines, pause).await;
    }
    reader.trace.truncated_at = truncated_at;
    let first_unreadable = reader.first_unreadable();
    Reading { trace: reader.finish(), has_inferred_fields: needs_inference, first_unreadable }
}

/// The parsed contents of a file: a trace, or test output without one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum File {
    /// A trace.
    Trace(Trace),
    /// Program output or the test harness's HTML report, without trace events.
    Notes(Notes),
}

impl File {
    /// Parses a file as a trace (see [`Trace::read`]) or, if it contains none, as [`Notes`]: program output
    /// or an HTML test report.
    ///
    /// # Errors
    /// Returns [`Unreadable`] if the file is neither a trace nor notes, or is notes that are damaged or exceed a limit.
    pub fn read(bytes: &[u8]) -> Result<File, Unreadable> {
        block_on(File::read_in_pieces(bytes, &mut async |_, _| ()))
    }

    /// Parses a file as a trace or as test output, as [`File::read`] does, but awaits `pause` after each line
    /// or chunk so that other tasks can run.
    ///
    /// # Errors
    /// Returns [`Unreadable`] if the file is neither a trace nor notes, or is notes that are damaged or exceed a limit.
    pub async fn read_in_pieces(bytes: &[u8], pause: &mut impl Pause) -> Result<File, Unreadable> {
        let decoded = decode(bytes, pause).await;
        match Trace::read_in_pieces(&decoded, pause).await {
            // A program's own JSON output may resemble a trace line that lacks a field.
            Err(
                error @ (Unreadable::NoTrace
                | Unreadable::NotText
                | Unreadable::Line(UnreadableLine { problem: LineProblem::MissingField(..), .. })),
            ) => Notes::read(&decoded.text, pause).await.map(File::Notes).ok_or(error),
            trace => trace.map(File::Trace),
        }
    }
}

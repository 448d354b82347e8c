//! Entry points that decode a file and parse it into tests and events.

mod calls;
mod commands;
mod etcd;
mod event_details;
mod failure_messages;
mod hangs;
pub(crate) mod maelstrom_logs;
mod placeholders;
mod recent_entries;
mod run_state;
mod sampler;
mod saved_state;
mod server_ids;
mod skipped;
mod steps;
pub(crate) mod test_output;
mod unjudgeable;
mod unreadable_lines;

use crate::file_formats::broken_json::{Breakage, find_breakage};
use crate::file_formats::json::{self, Json};
use crate::file_formats::json_scan::scan_objects;
use crate::file_formats::packed_lists::PackedLists;
use crate::file_formats::{decode, plain_text};
use crate::infer_rpcs::clock::{Clock, time_of};
use crate::infer_rpcs::time_units::Timestamps;
use crate::model::{Event, EventKind, LineProblem, Trace, Unread, UnreadableLine};
use crate::split::groups::Groups;
use crate::split::runs::RunFilter;
use crate::split::test_endings::mark_missing_ends;
use calls::{CallParser, command};
use event_details::{DetailLines, records};
use failure_messages::parse_failure;
use hangs::parse_hang;
use placeholders::remove_placeholders;
use raftglass_input::{Pause, block_on};
use run_state::Run;
use sampler::{Boundaries, Sampler};
use saved_state::SavedStates;
use server_ids::NameStyle;
use skipped::{has_keys_of_trace_line, has_unreadable_field, is_trace_line, resembles_trace_line};
use std::collections::BTreeSet;
use std::mem;
use test_output::notes::Notes;
use unjudgeable::unjudgeable_reason;
use unreadable_lines::assign_unreadable_lines;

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
    /// The file contains no trace event.
    NoTrace,
    /// The file contains no trace event, but NUL: it is binary data, or UTF-16 without a byte-order mark.
    NotText,
    /// The file contains no trace event, but trace lines that cannot be read. This is the first.
    Line(UnreadableLine),
}

impl Trace {
    /// Parses a trace, skipping any other output of the program. The input may be UTF-8 or UTF-16, colored,
    /// and gzipped. Input beyond [`MAX_TRACE_BYTES`](crate::MAX_TRACE_BYTES) or [`MAX_TRACE_LINES`] is
    /// ignored ([`Trace::truncated_at`]).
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
            let (text, is_too_large) = decode(bytes, pause).await;
            Trace::read_in_pieces(&text, is_too_large, pause).await
        })
    }

    /// Parses decoded text, awaiting `pause` after each line. If that yields no event, retries with
    /// multi-line objects joined. `is_too_large` is whether the text is only the beginning of the file.
    async fn read_in_pieces(
        text: &[u8],
        is_too_large: bool,
        pause: &mut impl Pause,
    ) -> Result<Trace, Unreadable> {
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
        let text = if exceeded.is_some() { &text[..length] } else { text };
        let truncated_at = exceeded.map(|_| lines);
        let mut trace = read_lines(text, lines, truncated_at, pause).await;
        if trace.is_err()
            && let Some(joined) = json::join_multiline_objects(text)
        {
            trace = read_lines(&joined, lines, truncated_at, pause).await;
        }
        trace.map_err(|line| match exceeded {
            Some(limit) => limit,
            None if text.contains(&0) => Unreadable::NotText,
            None => line.map_or(Unreadable::NoTrace, Unreadable::Line),
        })
    }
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
    if has_events(&trace) { Ok(trace) } else { Err(first_unreadable) }
}

/// The result of [`read_calls`].
struct Reading {
    trace: Trace,
    has_inferred_fields: bool,
    /// The first malformed line, or else the first that is cut off.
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
    let first_unreadable = reader.malformed_lines.first().copied().or(reader.first_cut_off);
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
    /// Returns [`Unreadable`] if the file is neither a trace nor notes, or is notes that exceed a limit.
    pub fn read(bytes: &[u8]) -> Result<File, Unreadable> {
        block_on(File::read_in_pieces(bytes, &mut async |_, _| ()))
    }

    /// Parses a file as a trace or as test output, as [`File::read`] does, but awaits `pause` after each line
    /// or chunk so that other tasks can run.
    ///
    /// # Errors
    /// Returns [`Unreadable`] if the file is neither a trace nor notes, or is notes that exceed a limit.
    pub async fn read_in_pieces(bytes: &[u8], pause: &mut impl Pause) -> Result<File, Unreadable> {
        let (bytes, is_too_large) = decode(bytes, pause).await;
        match Trace::read_in_pieces(&bytes, is_too_large, pause).await {
            // A program's own JSON output may resemble a trace line that lacks a field.
            Err(
                error @ (Unreadable::NoTrace
                | Unreadable::NotText
                | Unreadable::Line(UnreadableLine { problem: LineProblem::Field, .. })),
            ) => Notes::read(&bytes, pause).await.map(File::Notes).ok_or(error),
            trace => trace.map(File::Trace),
        }
    }
}

#[derive(Default)]
struct Reader {
    trace: Trace,
    parser: CallParser,
    /// The clock with which each run begins.
    clock: Clock,
    times: Timestamps,
    runs: RunFilter,
    groups: Groups,
    saved: SavedStates,
    details: DetailLines,
    /// State of the run of the latest line.
    run: Run,
    /// Number of that run.
    run_number: usize,
    /// State of each run by its number, with a placeholder for `run`.
    all_runs: Vec<Run>,
    /// First line number of each run but the first.
    run_starts: Vec<usize>,
    /// Numbers of the torn lines.
    torn_lines: Vec<usize>,
    /// The first trace line that is cut off.
    first_cut_off: Option<UnreadableLine>,
    malformed_lines: Vec<UnreadableLine>,
    /// Line numbers of the `end` events.
    end_lines: Vec<usize>,
    /// Numbers of the lines that apply a snapshot, or start a server whose snapshots are not recorded.
    snapshot_lines: BTreeSet<usize>,
}

impl Reader {
    fn new(parser: CallParser, clock: Clock, runs: RunFilter) -> Reader {
        let run = Run { clock: clock.clone(), ..Run::default() };
        Reader { parser, clock, runs, run, all_runs: vec![Run::default()], ..Reader::default() }
    }

    /// Continues with the run that has this `number`. If it is new, it begins at line number `line`.
    fn switch_run(&mut self, number: usize, line: usize) {
        if number == self.run_number {
            return;
        }
        self.parser.swap_test(&mut self.run.numbering);
        mem::swap(&mut self.run, &mut self.all_runs[self.run_number]);
        self.run_number = number;
        if let Some(run) = self.all_runs.get_mut(number) {
            mem::swap(&mut self.run, run);
            self.parser.swap_test(&mut self.run.numbering);
            self.run.note_torn_lines(&self.torn_lines);
        } else {
            self.run = Run { clock: self.clock.clone(), torn_seen: self.torn_lines.len(), ..Run::default() };
            self.all_runs.push(Run::default());
            self.run_starts.push(line);
            self.parser.begin_test();
        }
    }

    /// Reads all lines, stopping after the first whose field names differ from those of Figure 2.
    /// `line_count` is the total for progress reports to `pause`.
    async fn read_all(&mut self, bytes: &[u8], line_count: usize, pause: &mut impl Pause) {
        let mut lists = PackedLists::default();
        for (line, number) in bytes.split(|byte| *byte == b'\n').zip(1..) {
            self.read_line(&plain_text(line), number, &mut lists);
            pause(number, line_count).await;
            if self.parser.needs_inference {
                break;
            }
        }
    }

    fn read_line(&mut self, written: &str, number: usize, lists: &mut PackedLists) {
        let line = &*lists.expand(written);
        let mut objects_read = 0;
        let torn = scan_objects(line, "t", is_candidate, |object| {
            objects_read += usize::from(self.read_or_count(object, number));
        });
        let is_read = !torn && (objects_read > 0 || line.trim().is_empty());
        if is_read || (torn && self.run.steps.add_torn(line, number)) {
            return;
        }
        let breakage = find_breakage(written, has_keys_of_trace_line);
        if breakage == Some(Breakage::Invalid) {
            self.count_malformed(number, LineProblem::Syntax);
            self.add_torn_line(number);
        } else if torn {
            self.trace.torn += 1;
            self.add_torn_line(number);
            if breakage.is_some() {
                self.first_cut_off
                    .get_or_insert(UnreadableLine { line: number, problem: LineProblem::CutOff });
            }
        } else {
            self.trace.other_lines += 1;
            self.switch_run(self.runs.latest, number);
            self.run.splitter.add_printed_line(line);
        }
    }

    /// Records that line number `line` may have been any event of any run.
    fn add_torn_line(&mut self, line: usize) {
        self.torn_lines.push(line);
        self.run.note_torn_lines(&self.torn_lines);
    }

    fn count_malformed(&mut self, line: usize, problem: LineProblem) {
        self.trace.skipped.malformed += 1;
        self.malformed_lines.push(UnreadableLine { line, problem });
    }

    /// Reads `object`, or counts it as skipped. Returns `false` if it is other output of the program.
    fn read_or_count(&mut self, object: &Json<'_>, line: usize) -> bool {
        let Some(run) = self.runs.number_of(object) else {
            self.trace.skipped.other_runs += 1;
            return true;
        };
        self.switch_run(run, line);
        if self.read_object(object, line).is_some() {
            self.run.observe(object, line);
        } else if resembles_trace_line(object) {
            if object.get("t").is_some_and(|time| self.clock.parse(time).is_none()) {
                self.count_malformed(line, LineProblem::Time);
            } else if object.get("index").and_then(Json::as_i64).is_some_and(i64::is_negative) {
                // The line is written correctly: some Rafts apply a no-op or an empty snapshot with index -1.
                self.trace.skipped.malformed += 1;
            } else if is_trace_line(object) {
                self.count_malformed(line, LineProblem::Field);
            } else {
                self.trace.skipped.malformed += 1;
            }
            self.run.splitter.add_torn_line(line);
        } else if object.get("event").is_some() {
            self.trace.skipped.unknown_events += 1;
        } else {
            return false;
        }
        true
    }

    /// Adds `object` to the current run. Returns `None` if it is unknown or malformed.
    fn read_object(&mut self, object: &Json<'_>, line: usize) -> Option<()> {
        let place = || {
            let time = time_of(object).and_then(|time| self.clock.parse(time));
            (time, object.get("at").and_then(|name| self.parser.ids.known_server(name)))
        };
        if self.run.steps.add(object, line, place) {
            return Some(());
        }
        let time = self.run.clock.line_time(object)?;
        self.groups.add(object, line, time);
        if self.groups.are_several() {
            self.run.splitter.expect_several_groups();
        }
        self.times.add(object);
        if let Some(event) = object.get("event") {
            return self.read_tester_event(event.as_str()?, object, line, time);
        }
        let count = |name| object.get(name).and_then(Json::as_u64);
        if let (Some(number), Some(after)) = (count("n"), count("late")) {
            self.run.splitter.add(Event { line, time, what: EventKind::Late { number, after } });
            return Some(());
        }
        if has_unreadable_field(object) {
            return None;
        }
        let call_times = self.clock.call_times(object, time);
        let call = self.parser.parse_call(object, line, call_times)?;
        self.details.add(object, line);
        self.run.splitter.add(Event { line, time: call_times.start, what: EventKind::Call(Box::new(call)) });
        Some(())
    }

    /// Processes a trace line whose `event` field is `event`, such as `start` or `apply`. `line` is its line
    /// number, and `time` is in microseconds. Returns `None` if the event is unknown or malformed.
    fn read_tester_event(&mut self, event: &str, object: &Json<'_>, line: usize, time: u64) -> Option<()> {
        self.run.is_in_named_test &= !matches!(event, "start" | "end");
        match event {
            "test" => {
                self.run.has_test_events = true;
                // A phase has the same servers, and so the same numbering.
                if !mem::replace(&mut self.run.is_in_named_test, true) {
                    self.parser.begin_test();
                }
                self.run.splitter.begin(object.get("name").and_then(Json::as_str).unwrap_or_default(), time);
                return Some(());
            }
            "end" => {
                self.end_lines.push(line);
                self.run.steps.add_report(object, line);
                self.run.splitter.end(time, object.get("failed").and_then(Json::as_bool));
                return Some(());
            }
            "fail" | "panic" => {
                let server = object.get("at").and_then(|name| self.parser.ids.known_server(name));
                self.run.failure_messages.push(parse_failure(object, line, time, server)?);
                return Some(());
            }
            "snapshot" => return self.details.add_taken(object, line),
            _ => {}
        }
        let server = self.parser.ids.server_id(object.get("at")?)?;
        if event == "hang" {
            self.run.splitter.hang(parse_hang(object, line, time, server)?, time);
            return Some(());
        }
        if event == "start" {
            self.parser.receiver_styles.extend(object.get("at").and_then(NameStyle::of));
            self.groups.are_recorded = records(object, "groups");
        }
        if event == "apply-snapshot" || event == "start" && !records(object, "snapshots") {
            self.snapshot_lines.insert(line);
        }
        let kind = match event {
            "apply-snapshot" => EventKind::ApplySnapshot { server, index: object.get("index")?.as_u64()? },
            "start" => EventKind::Start(server),
            "crash" => EventKind::Crash(server),
            "connect" => EventKind::Connect(server),
            "disconnect" => EventKind::Disconnect(server),
            "save" => EventKind::Save(server),
            "apply" => EventKind::Apply {
                server,
                index: object.get("index")?.as_u64()?,
                command: command(&self.parser.commands.text_of(object.field("command")?)),
            },
            _ => return None,
        };
        let event = Event { line, time, what: kind };
        self.saved.add(&event, object);
        self.details.add(object, line);
        self.run.splitter.add(event);
        Some(())
    }

    fn finish(mut self) -> Trace {
        self.trace.index_offset = self.parser.common_offset();
        self.trace.has_too_many_servers = self.parser.ids.has_too_many_servers;
        let mixes_names = self.parser.mixes_names();
        let guessed = self.parser.guessed_fields();
        let snapshot_index = self.parser.inferred_snapshot_index();
        self.trace.ambiguous = self.parser.ambiguous_rpcs();
        self.trace.unclear =
            self.parser.problems.into_iter().map(|(rpc, problems)| (rpc, problems.finish())).collect();
        (self.trace.names, self.trace.unknown) = (self.parser.ids.names, self.parser.unknown);
        self.all_runs[self.run_number] = self.run;
        for (number, mut run) in self.all_runs.into_iter().enumerate() {
            if !run.splitter.has_ended() {
                run.note_torn_lines(&self.torn_lines);
            }
            run.finish(&self.run_starts[number..], &mut self.trace);
        }
        self.groups.detect_unnamed(&self.trace.tests);
        let groups =
            self.trace.tests.drain(..).flat_map(|test| self.groups.split(test, &mut self.trace.skipped));
        self.trace.tests = groups.collect();
        self.trace.tests.iter_mut().for_each(|test| self.parser.missing_senders.resolve(test));
        assign_unreadable_lines(&mut self.trace.tests, &self.malformed_lines, &self.end_lines);
        self.parser.reply_indexes.assign(&mut self.trace.tests);
        for test in &mut self.trace.tests {
            test.blur = self.clock.blur();
            test.ambiguity.resolution = self.clock.resolution.clone();
            self.saved.assign(test);
            self.details.assign(test);
            remove_placeholders(test);
            test.guessed.clone_from(&guessed);
            if let Some(name) = &snapshot_index {
                test.verify_snapshot_index(name);
            }
            test.shares_commit_index = self.parser.shares_commit_index;
            test.has_too_many_servers = self.trace.has_too_many_servers;
            let mixed = mixes_names.then_some(Unread::MixedNames);
            test.unread = test
                .unread
                .take()
                .or_else(|| unjudgeable_reason(test, &self.trace.unknown, &self.trace.ambiguous))
                .or(mixed);
            test.rules_out_snapshots = test.has_starts()
                && !self.details.show_snapshot(test)
                && !test.events.iter().any(|event| self.snapshot_lines.contains(&event.line));
        }
        self.trace
    }
}

/// Returns whether `object` may be a trace line.
fn is_candidate(object: &Json<'_>) -> bool {
    time_of(object).is_some() || resembles_trace_line(object)
}

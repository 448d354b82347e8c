//! Reads the lines of a file in this project's format, in one pass with fixed field names and a fixed clock.

use super::calls::{CallParser, command};
use super::event_details::DetailLines;
use super::failure_messages::parse_failure;
use super::hangs::parse_hang;
use super::line_fields::check_fields;
use super::placeholders::remove_placeholders;
use super::run_state::Run;
use super::saved_state::SavedStates;
use super::server_ids::NameStyle;
use super::unjudgeable::unjudgeable_reason;
use super::unreadable_lines::assign_unreadable_lines;
use crate::file_formats::broken_json::{Breakage, find_breakage};
use crate::file_formats::json::Json;
use crate::file_formats::json_scan::scan_objects;
use crate::file_formats::packed_lists::PackedLists;
use crate::file_formats::plain_text;
use crate::infer_rpcs::clock::{Clock, time_of};
use crate::infer_rpcs::line_kind::{LineKind, has_keys_of_trace_line, is_raft_request, records, set_field};
use crate::infer_rpcs::time_units::Timestamps;
use crate::model::{Event, EventKind, LineProblem, Trace, Unread, UnreadableLine, ValueForm};
use crate::split::groups::Groups;
use crate::split::runs::RunFilter;
use raftglass_input::Pause;
use std::collections::BTreeSet;
use std::mem;

/// The problem of a line that names an RPC, but has neither arguments nor a reply.
const LACKS_ARGS: LineProblem = LineProblem::MissingField("args", ValueForm::Message);

#[derive(Default)]
pub(super) struct Reader {
    pub(super) trace: Trace,
    pub(super) parser: CallParser,
    /// The clock with which each run begins.
    pub(super) clock: Clock,
    pub(super) times: Timestamps,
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
    /// The first line with a time and an `rpc`, but no arguments.
    first_without_args: Option<usize>,
    /// Numbers of such lines that also have a receiver. In a file without any call, they are its calls. A line with a request
    /// under another name than `args` comes with its `rpc`, and is a call if that RPC has no other.
    handlers_without_args: Vec<(usize, Option<String>)>,
    /// The `rpc` of each call, even of one that is skipped. It is empty for a call without one.
    called_rpcs: BTreeSet<String>,
    /// Line numbers of the `end` events.
    end_lines: Vec<usize>,
    /// Numbers of the lines that apply a snapshot, or start a server whose snapshots are not recorded.
    snapshot_lines: BTreeSet<usize>,
}

impl Reader {
    pub(super) fn new(parser: CallParser, clock: Clock, runs: RunFilter) -> Reader {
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
    pub(super) async fn read_all(&mut self, bytes: &[u8], line_count: usize, pause: &mut impl Pause) {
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
            self.refuse(number, LineProblem::Syntax);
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

    /// Returns the line that best explains why the file has no event.
    pub(super) fn first_unreadable(&self) -> Option<UnreadableLine> {
        let without_args = self.first_without_args.map(|line| UnreadableLine { line, problem: LACKS_ARGS });
        self.malformed_lines.first().copied().or(self.first_cut_off).or(without_args)
    }

    fn count_malformed(&mut self, line: usize) {
        self.trace.skipped.malformed += 1;
        self.trace.first_malformed.get_or_insert(line);
    }

    /// Skips a line, whose test then cannot be judged correct.
    fn refuse(&mut self, line: usize, problem: LineProblem) {
        self.count_malformed(line);
        self.malformed_lines.push(UnreadableLine { line, problem });
    }

    /// Reads `object`, or counts it as skipped. Returns `false` if it is other output of the program.
    fn read_or_count(&mut self, object: &Json<'_>, line: usize) -> bool {
        match LineKind::of(object) {
            LineKind::UnknownEvent => self.trace.skipped.unknown_events += 1,
            LineKind::Fragment => self.count_malformed(line),
            LineKind::Other => {
                if set_field(object, "rpc").is_some() {
                    self.first_without_args.get_or_insert(line);
                    if set_field(object, "at").is_some() {
                        let has_request = object.fields().iter().any(|field| is_raft_request(&field.value));
                        self.handlers_without_args
                            .push((line, has_request.then(|| rpc_of(object).to_owned())));
                    }
                }
                return false;
            }
            kind => self.read_trace_line(object, kind, line),
        }
        true
    }

    fn read_trace_line(&mut self, object: &Json<'_>, kind: LineKind<'_>, line: usize) {
        if kind == LineKind::Call && !self.called_rpcs.contains(rpc_of(object)) {
            self.called_rpcs.insert(rpc_of(object).to_owned());
        }
        let Some(run) = self.runs.number_of(object) else {
            self.trace.skipped.other_runs += 1;
            return;
        };
        self.switch_run(run, line);
        match check_fields(object, kind).map(|()| self.read_object(object, kind, line)) {
            Ok(Some(())) => return self.run.observe(object, kind, line),
            // The server got no ID, which has its own message.
            Ok(None) => self.count_malformed(line),
            // The line is written correctly: some Rafts apply a no-op or an empty snapshot with index -1.
            Err(LineProblem::InvalidField("index", _))
                if object.get("index").and_then(Json::as_i64).is_some() =>
            {
                self.count_malformed(line);
            }
            Err(problem) => self.refuse(line, problem),
        }
        self.run.splitter.add_torn_line(line);
    }

    /// Adds `object`, whose fields are valid, to the current run. Returns `None` if there are too many servers.
    fn read_object(&mut self, object: &Json<'_>, kind: LineKind<'_>, line: usize) -> Option<()> {
        let place = || {
            let time = time_of(object).and_then(|time| self.clock.parse(time));
            (time, object.get("at").and_then(|name| self.parser.ids.known_server(name)))
        };
        if kind != LineKind::Call && self.run.steps.add(object, line, place) {
            return Some(());
        }
        let time = self.run.clock.line_time(object)?;
        self.groups.add(object, line, time);
        if self.groups.are_several() {
            self.run.splitter.expect_several_groups();
        }
        self.times.add(object);
        if let LineKind::Event(event) = kind {
            return self.read_tester_event(event, object, line, time);
        }
        if kind == LineKind::LateReply {
            let (number, after) = (object.get("n")?.as_u64()?, object.get("late")?.as_u64()?);
            self.run.splitter.add(Event { line, time, what: EventKind::Late { number, after } });
            return Some(());
        }
        let call_times = self.clock.call_times(object, time);
        let call = self.parser.parse_call(object, line, call_times)?;
        self.details.add(object, line);
        self.run.splitter.add(Event { line, time: call_times.start, what: EventKind::Call(Box::new(call)) });
        Some(())
    }

    /// Processes a trace line whose `event` field is `event`, such as `start` or `apply`. `line` is its line
    /// number, and `time` is in microseconds. Returns `None` if there are too many servers.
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

    pub(super) fn finish(mut self) -> Trace {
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
        // Without these lines, it would seem that the servers sent no such messages.
        for (line, rpc) in self.handlers_without_args {
            if self.called_rpcs.is_empty() || rpc.is_some_and(|rpc| !self.called_rpcs.contains(&rpc)) {
                self.malformed_lines.push(UnreadableLine { line, problem: LACKS_ARGS });
            }
        }
        self.malformed_lines.sort_by_key(|malformed| malformed.line);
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
            // Such names also make the servers seem separate.
            test.unread.take_if(|why| mixes_names && matches!(why, Unread::SeparateServers(..)));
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

fn rpc_of<'a>(object: &'a Json<'_>) -> &'a str {
    object.get("rpc").and_then(Json::as_str).unwrap_or_default()
}

/// Returns whether `object` may be a trace line or a log line. Any other object is searched for such lines.
pub(super) fn is_candidate(object: &Json<'_>) -> bool {
    time_of(object).is_some() || LineKind::of(object) != LineKind::Other
}

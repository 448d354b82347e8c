//! Records what the servers of one run were given and what they printed to standard error, for debugging.

use super::parallel::lock;
use super::saved_files::{is_input, is_log, save};
use super::shell;
use crate::cli::host::Host;
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_text::panels::scripts::JOINED;
use raftglass_text::{lab as text, seconds};
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex};

/// Name of the file with the standard error of all servers.
const LOG_FILE: &str = "lab.log";
/// Maximum size of a run's retained standard error, in bytes. The oldest output is dropped first.
const MAX_PRINTED_BYTES: usize = 16 << 20;
/// Maximum size of a run's retained input, in bytes. Later input is dropped, because a replay needs the start.
const MAX_INPUT_BYTES: usize = 128 << 20;
/// Maximum number of input files for one server. Some tests restart each server dozens of times.
const MAX_INPUT_FILES: usize = 4;

/// A shared handle to the record of one run.
#[derive(Clone, Default)]
pub(super) struct Transcript(Arc<Mutex<Record>>);

#[derive(Default)]
struct Record {
    /// All processes, in the order in which they started.
    processes: Vec<Input>,
    /// For each server, the index of its latest process in `processes`.
    latest: BTreeMap<ServerId, usize>,
    input_bytes: usize,
    log: VecDeque<LogEntry>,
    printed_bytes: usize,
    is_log_truncated: bool,
    has_unchecked_command: bool,
}

/// The events of one process.
struct Input {
    server: ServerId,
    started_at: Micros,
    lines: String,
    is_truncated: bool,
}

struct LogEntry {
    server: ServerId,
    time: Micros,
    kind: LogKind,
}

enum LogKind {
    /// The start of the process with this index in `Record::processes`.
    Started(usize),
    /// The standard error of one event.
    Printed(String),
}

impl Transcript {
    /// Records that a server has a new process.
    pub(super) fn record_start(&self, server: ServerId, time: Micros) {
        let record = &mut *lock(&self.0);
        record.log.push_back(LogEntry { server, time, kind: LogKind::Started(record.processes.len()) });
        record.latest.insert(server, record.processes.len());
        record.processes.push(Input { server, started_at: time, lines: String::new(), is_truncated: false });
    }

    /// Records the line that a server was given, and its standard error while it handled that line.
    pub(super) fn record_event(&self, server: ServerId, time: Micros, line: &str, printed: &[u8]) {
        let record = &mut *lock(&self.0);
        record.input_bytes = record.input_bytes.saturating_add(line.len() + 1);
        if let Some(input) = record.latest.get(&server).and_then(|index| record.processes.get_mut(*index)) {
            input.is_truncated = record.input_bytes > MAX_INPUT_BYTES;
            if !input.is_truncated {
                input.lines.extend([line, "\n"]);
            }
        }
        if !printed.is_empty() {
            let text = String::from_utf8_lossy(printed).into_owned();
            record.printed_bytes += text.len();
            record.log.push_back(LogEntry { server, time, kind: LogKind::Printed(text) });
        }
        while record.printed_bytes > MAX_PRINTED_BYTES {
            record.is_log_truncated = true;
            if let Some(LogEntry { kind: LogKind::Printed(text), .. }) = record.log.pop_front() {
                record.printed_bytes -= text.len();
            }
        }
    }

    pub(super) fn record_unchecked_command(&self) {
        lock(&self.0).has_unchecked_command = true;
    }

    /// Returns whether a server applied a command whose origin could not be checked.
    pub(super) fn has_unchecked_command(&self) -> bool {
        lock(&self.0).has_unchecked_command
    }

    /// Returns the last `count` lines that a server printed up to and including the time `until`, each as
    /// `0.432 s: text`. The caller must shorten them and escape control characters.
    pub(super) fn last_lines(&self, server: ServerId, until: Micros, count: usize) -> Vec<String> {
        let record = lock(&self.0);
        let entries = record.log.iter().rev().filter(|entry| entry.server == server && entry.time <= until);
        let lines = entries.flat_map(|entry| {
            let text = if let LogKind::Printed(text) = &entry.kind { text } else { "" };
            let lines = text.lines().rev().filter(|line| !line.trim().is_empty());
            lines.map(|line| format!("{}: {line}", seconds(entry.time.0)))
        });
        let mut lines: Vec<String> = lines.take(count).collect();
        lines.reverse();
        lines
    }

    /// Writes `lab.log` and the input files, and returns the line to print about those that were written.
    ///
    /// `S2.in` is the input of the last process of S2 that started by the time `until`, `S2.1.in` that of the
    /// process before it, and so on. Input files of an earlier run are emptied. The line shows how to replay
    /// `server` with the shell command `program`, if there is one.
    pub(super) fn write(
        &self,
        host: &mut dyn Host,
        program: Option<&str>,
        server: ServerId,
        until: Micros,
    ) -> Option<String> {
        let record = lock(&self.0);
        let mut files = vec![None; record.processes.len()];
        let mut remarks = Vec::new();
        for id in (1..=u8::MAX).map_while(ServerId::new) {
            let processes = record.processes.iter().zip(&mut files).rev();
            let mut processes =
                processes.filter(|(input, _)| input.server == id && input.started_at <= until);
            for name in (0..MAX_INPUT_FILES).map(|age| input_file(id, age)) {
                match processes.next() {
                    Some((input, file)) => {
                        if save(&name, &input.lines, is_input, host) {
                            remarks.extend(input.is_truncated.then(|| text::input_incomplete(&name)));
                            *file = Some(name);
                        }
                    }
                    None => empty_old_input(&name, host),
                }
            }
        }
        let log =
            save(LOG_FILE, &record.format_log(&files), is_log, host).then(|| text::server_log(LOG_FILE));
        let input = files.iter().flatten().find(|file| **file == input_file(server, 0));
        let replay =
            input.zip(program).map(|(file, program)| text::replay_server(&shell::with_input(program, file)));
        let parts = Vec::from_iter(log.into_iter().chain(replay).chain(remarks));
        (!parts.is_empty()).then(|| parts.join(JOINED.as_str()))
    }
}

/// Empties `file` if it is the input of a process in an earlier run.
fn empty_old_input(file: &str, host: &mut dyn Host) {
    /// Enough for the first event's name.
    const EXAMINED_BYTES: usize = 64;
    if host.read_output(file, EXAMINED_BYTES).is_ok_and(|old| is_input(&old)) {
        save(file, "", is_input, host);
    }
}

impl Record {
    /// Formats the log. `files` has the name of each process's input file, if it has one.
    fn format_log(&self, files: &[Option<String>]) -> String {
        let mut log =
            if self.is_log_truncated { format!("({})\n", text::OUTPUT_OMITTED) } else { String::new() };
        for LogEntry { server, time, kind } in &self.log {
            let prefix = format!("{} {server}", seconds(time.0));
            match kind {
                LogKind::Printed(text) => {
                    text.lines().for_each(|line| log.extend([&prefix, ": ", line, "\n"]))
                }
                LogKind::Started(process) => {
                    let file = files.get(*process).and_then(Option::as_deref);
                    let note = file.map_or_else(|| text::NEW_PROCESS.to_string(), text::input_is_in);
                    log.extend([&prefix, " (", &note, ")\n"]);
                }
            }
        }
        log
    }
}

/// Returns the name of the input file of the process that ran `age` restarts ago.
fn input_file(server: ServerId, age: usize) -> String {
    if age == 0 { format!("{server}.in") } else { format!("{server}.{age}.in") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::host::ReadError;
    use crate::cli::outcome::Outcome;
    use std::collections::BTreeMap;

    #[derive(Default)]
    struct Files(BTreeMap<String, String>);

    impl Host for Files {
        fn read(&mut self, name: &str) -> Result<Vec<u8>, ReadError> {
            self.0.get(name).map(|text| text.clone().into_bytes()).ok_or(ReadError::Missing)
        }

        fn write(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
            self.0.insert(name.to_owned(), String::from_utf8_lossy(bytes).into_owned());
            Ok(())
        }

        fn print(&mut self, _: &str) {}

        fn print_error(&mut self, _: &str) {}

        fn serve(&mut self, _: Option<u16>) -> Option<Outcome> {
            None
        }
    }

    fn server(number: u8) -> ServerId {
        ServerId::new(number).unwrap()
    }

    /// Returns the transcript of a run in which S2 restarts after 2 and 3 seconds.
    fn run_with_restarts() -> Transcript {
        let transcript = Transcript::default();
        for (number, millis, line, printed) in [
            (1, 0, "start", ""),
            (2, 0, "start", "hello\n"),
            (2, 432, "timer", "term 1\n\nno newline"),
            (1, 433, "request", "voted\r\n"),
            (2, 2000, "start again", "back\n"),
            (2, 3000, "start once more", ""),
        ] {
            let (server, time) = (server(number), Micros::from_millis(millis));
            if line.starts_with("start") {
                transcript.record_start(server, time);
            }
            transcript.record_event(server, time, line, printed.as_bytes());
        }
        transcript
    }

    #[test]
    fn writes_the_log_and_one_input_for_each_process() {
        let mut files = Files::default();
        files.0.insert("S5.in".to_owned(), r#"{"event":"start","time":0}"#.to_owned());
        files.0.insert("S6.in".to_owned(), "not from the lab".to_owned());
        let line =
            run_with_restarts().write(&mut files, Some("./raft"), server(2), Micros::from_millis(2500));
        assert!(line.unwrap().ends_with("in lab.log; to replay one server: ./raft < S2.in"));
        let log = "0.000 s S1 (new process, with its input in S1.in)\n\
                   0.000 s S2 (new process, with its input in S2.1.in)\n\
                   0.000 s S2: hello\n0.432 s S2: term 1\n0.432 s S2: \n0.432 s S2: no newline\n\
                   0.433 s S1: voted\n\
                   2.000 s S2 (new process, with its input in S2.in)\n2.000 s S2: back\n\
                   3.000 s S2 (new process)\n";
        let expected = [
            ("S1.in", "start\nrequest\n"),
            ("S2.1.in", "start\ntimer\n"),
            ("S2.in", "start again\n"),
            ("S5.in", ""),
            ("S6.in", "not from the lab"),
            ("lab.log", log),
        ];
        assert_eq!(files.0, expected.map(|(name, text)| (name.to_owned(), text.to_owned())).into());
    }

    #[test]
    fn last_lines_are_those_of_one_server_up_to_a_time() {
        let lines = run_with_restarts().last_lines(server(2), Micros::from_millis(1999), 2);
        assert_eq!(lines, ["0.432 s: term 1", "0.432 s: no newline"]);
    }

    #[test]
    fn size_limits_drop_the_oldest_output_and_the_latest_input() {
        let (transcript, mut files) = (run_with_restarts(), Files::default());
        let time = Micros::from_millis(4000);
        lock(&transcript.0).input_bytes = MAX_INPUT_BYTES;
        transcript.record_event(server(1), time, "timer", &vec![b'x'; MAX_PRINTED_BYTES]);
        transcript.record_event(server(1), time, "timer", b"last");
        let line = transcript.write(&mut files, Some("./raft"), server(1), time).unwrap();
        assert!(line.ends_with("S1.in is incomplete: the input was too long"), "{line}");
        assert_eq!(files.0["S1.in"], "start\nrequest\n");
        assert_eq!(files.0["lab.log"], "(earlier output omitted: too long)\n4.000 s S1: last\n");
    }

    #[test]
    fn clones_share_the_record() {
        let transcript = Transcript::default();
        assert!(!transcript.has_unchecked_command());
        transcript.clone().record_unchecked_command();
        assert!(transcript.has_unchecked_command());
    }
}

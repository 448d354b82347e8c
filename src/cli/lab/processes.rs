//! Runs each server as a child process, and exchanges lines over its standard input and output.

use super::determinism::Conversation;
use super::parallel::lock;
use super::pipes::WatchedPipe;
use super::spares::Spares;
use super::stderr_tail::StderrTail;
use super::transcript::Transcript;
use super::watchdog::{KillReason, WatchedProcess, spawn_watched};
use super::{open_files, start_error};
use raftglass_lab::{Lines, NoAnswer};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_trace::Json;
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::process::{ChildStdin, ChildStdout};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, Mutex};
use std::time::{Duration, Instant};

/// Maximum size of a response line from the program under test, in bytes. Even a response that saves the
/// whole log repeatedly is under a megabyte.
const MAX_RESPONSE_BYTES: u64 = 64 << 20;
const BYTE_ORDER_MARK: &str = "\u{feff}";
/// Maximum real time for one test.
const TEST_TIMEOUT: Duration = Duration::from_secs(300);

/// The spare processes of all tests.
static SPARES: Spares<Process> = Spares::new();
/// The commands of which some process has answered.
static ANSWERED: Mutex<BTreeSet<Vec<OsString>>> = Mutex::new(BTreeSet::new());
/// Number of values of [`Processes`], each of which keeps one processor busy.
static ACTIVE_TESTS: AtomicUsize = AtomicUsize::new(0);
static PROCESSORS: LazyLock<usize> =
    LazyLock::new(|| std::thread::available_parallelism().map_or(1, usize::from));

/// The processes of all servers in one test, which run the same program.
pub(super) struct Processes {
    command: Vec<OsString>,
    running: Vec<Option<Process>>,
    started_at: Instant,
    /// Virtual time of the current event.
    now: Micros,
    transcript: Transcript,
}

struct Process {
    child: Arc<WatchedProcess>,
    input: Option<WatchedPipe<ChildStdin>>,
    output: BufReader<WatchedPipe<ChildStdout>>,
    stderr: StderrTail,
    /// The standard error of the latest event, until it is taken.
    printed: Vec<u8>,
    conversation: Conversation,
}

impl Processes {
    /// Creates an empty set of processes. `command` is the program, followed by its arguments.
    #[expect(clippy::disallowed_methods, reason = "programs run in real time, and may not take forever")]
    pub(super) fn new(command: &[OsString]) -> Processes {
        ACTIVE_TESTS.fetch_add(1, Ordering::Relaxed);
        Processes {
            command: command.to_vec(),
            running: Vec::new(),
            started_at: Instant::now(),
            now: Micros::ZERO,
            transcript: Transcript::default(),
        }
    }

    /// Returns a handle to the record of these processes' input and standard error.
    pub(super) fn transcript(&self) -> Transcript {
        self.transcript.clone()
    }

    /// Starts spare processes if open files are left and a processor is idle. Otherwise they would only slow down
    /// the tests.
    fn start_spares(&self) {
        if ACTIVE_TESTS.load(Ordering::Relaxed) < *PROCESSORS && open_files::max_runs() > 0 {
            // An error is reported when a server needs the process.
            SPARES.refill(&self.command, || Process::start(&self.command).ok());
        }
    }

    fn process(&mut self, server: ServerId) -> Option<&mut Process> {
        self.running.get_mut(server.position())?.as_mut()
    }
}

/// Kills the spare processes. The reaper would miss the process groups that they have only just created.
pub(super) fn stop_spares() {
    SPARES.clear();
}

/// Repeats the beginning of an earlier process, and returns whether the program now answers differently.
pub(super) fn answers_differently(command: &[OsString]) -> bool {
    let process = SPARES.take(command).map_or_else(|| Process::start(command), Ok);
    process.is_ok_and(|mut process| {
        Conversation::take_largest().differs(|event| {
            let answer = process.request(event).ok();
            process.stderr.take_new();
            answer
        })
    })
}

impl Drop for Processes {
    fn drop(&mut self) {
        ACTIVE_TESTS.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Lines for Processes {
    fn start(&mut self, server: ServerId) -> Result<(), NoAnswer> {
        self.stop(server);
        let process = SPARES.take(&self.command).map_or_else(|| Process::start(&self.command), Ok);
        let process = process.map_err(|error| NoAnswer::NotStarted(start_error::record(&error)))?;
        self.transcript.record_start(server, self.now);
        if self.running.len() <= server.position() {
            self.running.resize_with(server.position() + 1, || None);
        }
        if let Some(slot) = self.running.get_mut(server.position()) {
            *slot = Some(process);
        }
        Ok(())
    }

    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
        if self.started_at.elapsed() > TEST_TIMEOUT {
            return Err(NoAnswer::Patience(TEST_TIMEOUT.as_secs()));
        }
        let process = self.process(server).ok_or(NoAnswer::Ended(String::new()))?;
        let is_first = !process.child.has_responded();
        let response = process.request(line);
        response.iter().for_each(|answer| process.conversation.add(line, answer));
        process.printed = process.stderr.take_new();
        let printed = process.printed.clone();
        self.transcript.record_event(server, self.now, line, &printed);
        // Wait for a response, so that a program that is broken or still compiling runs only once.
        if is_first && response.is_ok() {
            lock(&ANSWERED).insert(self.command.clone());
            self.start_spares();
        }
        match response {
            Err(NoAnswer::Slow(seconds)) if lock(&ANSWERED).contains(&self.command) => {
                Err(NoAnswer::LateStart(seconds))
            }
            response => response,
        }
    }

    fn stop(&mut self, server: ServerId) {
        if let Some(slot) = self.running.get_mut(server.position()) {
            *slot = None;
        }
    }

    fn printed(&mut self, server: ServerId) -> String {
        let Some(process) = self.process(server) else { return String::new() };
        let text = process.stderr.text();
        // More output can have arrived while `text` waited.
        process.printed.extend(process.stderr.take_new());
        text
    }

    fn take_printed(&mut self, server: ServerId) -> String {
        let printed = self.process(server).map(|process| std::mem::take(&mut process.printed));
        String::from_utf8_lossy(&printed.unwrap_or_default()).into_owned()
    }

    fn set_time(&mut self, now: Micros) {
        self.now = now;
    }

    fn on_unchecked_command(&mut self, _: ServerId) {
        self.transcript.record_unchecked_command();
    }
}

impl Process {
    fn start(command: &[OsString]) -> io::Result<Process> {
        let (child, input, output, stderr) = spawn_watched(command)?;
        let input = WatchedPipe::input(input, &child);
        let output = BufReader::with_capacity(1 << 16, WatchedPipe::output(output, &child));
        Ok(Process {
            child,
            input: Some(input),
            output,
            stderr: StderrTail::capture(stderr),
            printed: Vec::new(),
            conversation: Conversation::default(),
        })
    }

    /// Checks that the process has written no unrequested output.
    fn check_no_extra_output(&self) -> Result<(), NoAnswer> {
        match self.output.buffer() {
            extra if is_blank(extra) => Ok(()),
            extra => Err(NoAnswer::Unasked(String::from_utf8_lossy(extra).into_owned())),
        }
    }

    /// Reads the next line that is not blank, or as much of it as there is, into `line`.
    fn read_line(&mut self, line: &mut Vec<u8>) -> io::Result<()> {
        let mut output = (&mut self.output).take(MAX_RESPONSE_BYTES);
        while output.read_until(b'\n', line)? > 0 && is_blank(line) {
            line.clear();
        }
        if output.limit() == 0 { Err(io::ErrorKind::FileTooLarge.into()) } else { Ok(()) }
    }

    fn request(&mut self, line: &str) -> Result<String, NoAnswer> {
        self.check_no_extra_output()?;
        let mut response = Vec::new();
        let child = Arc::clone(&self.child);
        let has_responded = child.has_responded();
        let timer = child.start_request();
        // A failed write means that the process has exited or is about to.
        let written = self.input.as_mut().map(|input| input.write_all(format!("{line}\n").as_bytes()));
        let read = self.read_line(&mut response);
        drop(timer);
        let has_exited =
            written.is_none_or(|written| written.is_err()) || read.is_err() || !response.ends_with(b"\n");
        let response = String::from_utf8_lossy(&response);
        match self.child.kill_reason() {
            Some(KillReason::Slow(seconds)) if response.is_empty() && has_responded => {
                Err(NoAnswer::Stuck(seconds))
            }
            Some(KillReason::Slow(seconds)) if response.is_empty() => Err(NoAnswer::Slow(seconds)),
            Some(KillReason::Slow(seconds)) => Err(NoAnswer::HalfALine(response.into_owned(), seconds)),
            Some(KillReason::Memory(megabytes)) => Err(NoAnswer::Memory(megabytes)),
            // Return a line that is not JSON as it is: it came before the real response, and is the error to
            // report.
            None if !has_exited => match self.check_no_extra_output() {
                // Show an object that spans several lines from its beginning.
                Err(NoAnswer::Unasked(rest))
                    if response.starts_with('{') && Json::read(&response).is_none() =>
                {
                    Err(NoAnswer::Unasked(response.into_owned() + &rest))
                }
                Err(extra) if response.trim_start_matches(BYTE_ORDER_MARK).starts_with('{') => Err(extra),
                _ => Ok(response.trim_end().to_owned()),
            },
            None if read.is_err_and(|error| error.kind() == io::ErrorKind::FileTooLarge) => {
                Err(NoAnswer::Length(MAX_RESPONSE_BYTES >> 20))
            }
            None => Err(NoAnswer::Ended(self.child.exit_status())),
        }
    }
}

/// Returns whether `output` has only white space, after an optional byte order mark.
fn is_blank(output: &[u8]) -> bool {
    output.strip_prefix(BYTE_ORDER_MARK.as_bytes()).unwrap_or(output).iter().all(u8::is_ascii_whitespace)
}

impl Drop for Process {
    fn drop(&mut self) {
        // Most programs exit when their input closes, but do not wait for that.
        self.input = None;
        self.child.kill();
        std::mem::take(&mut self.conversation).submit();
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use super::*;

    /// Starts a shell script as S1.
    fn start(script: &str) -> (Processes, ServerId) {
        let mut processes = Processes::new(&["sh", "-c", script].map(OsString::from));
        let server = ServerId::new(1).unwrap();
        processes.start(server).unwrap();
        (processes, server)
    }

    #[test]
    fn skips_blank_lines() {
        let (mut processes, server) =
            start(r#"printf '\357\273\277\n'; while read -r line; do printf '\r\n%s\n \n' "$line"; done"#);
        for line in ["{}", r#"{"term":1}"#] {
            assert_eq!(processes.ask(server, line).as_deref(), Ok(line));
        }
    }

    #[test]
    fn indented_json_is_shown_from_its_beginning() {
        let (mut processes, server) = start(r#"read -r line; printf '{\n "term": 1\n}\n' | cat; cat"#);
        assert_eq!(processes.ask(server, "{}"), Err(NoAnswer::Unasked("{\n \"term\": 1\n}\n".to_owned())));
    }

    #[test]
    fn each_print_belongs_to_its_event() {
        let (mut processes, server) =
            start(r#"while read -r line; do echo "got $line" >&2; echo '{}'; done"#);
        for second in 0..500 {
            processes.set_time(Micros::from_millis(second * 1000));
            processes.ask(server, &second.to_string()).unwrap();
            assert_eq!(
                [(); 2].map(|()| processes.take_printed(server)),
                [format!("got {second}\n"), String::new()]
            );
        }
        let expected: Vec<String> = (0..500).map(|second| format!("{second}.000 s: got {second}")).collect();
        assert_eq!(processes.transcript().last_lines(server, Micros(u64::MAX), 500), expected);
    }

    #[test]
    fn a_print_larger_than_the_pipe_does_not_block() {
        let (mut processes, server) = start("read -r line; seq 30000 >&2; echo '{}'");
        processes.ask(server, "{}").unwrap();
        assert_eq!(processes.transcript().last_lines(server, Micros::ZERO, usize::MAX).len(), 30_000);
    }

    #[test]
    fn a_restart_gives_a_process_that_has_had_no_event() {
        let (mut processes, server) = start("n=0; while read -r line; do n=$((n + 1)); echo $n; done");
        for _ in 0..20 {
            assert_eq!([(); 2].map(|()| processes.ask(server, "{}").unwrap()), ["1", "2"]);
            processes.start(server).unwrap();
        }
    }
}

//! Runs each server as a child process, and exchanges lines over its standard input and output.

use super::stderr_tail::StderrTail;
use super::watchdog::{KillReason, WatchedProcess, spawn_watched};
use raftglass_lab::{Lines, NoAnswer};
use raftglass_raft::ServerId;
use std::ffi::OsString;
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::process::{ChildStdin, ChildStdout};
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Maximum size of a response line from the program under test, in bytes. Even a response that saves the
/// whole log repeatedly is under a megabyte.
const MAX_RESPONSE_BYTES: u64 = 64 << 20;
/// Maximum real time for one test.
const TEST_TIMEOUT: Duration = Duration::from_secs(300);

/// The processes of all servers in one test, which run the same program.
pub(super) struct Processes {
    command: Vec<OsString>,
    running: Vec<Option<Process>>,
    started_at: Instant,
}

struct Process {
    child: Arc<WatchedProcess>,
    input: Option<ChildStdin>,
    output: BufReader<ChildStdout>,
    stderr: StderrTail,
}

impl Processes {
    /// Creates an empty set of processes. `command` is the program, followed by its arguments.
    #[expect(clippy::disallowed_methods, reason = "programs run in real time, and may not take forever")]
    pub(super) fn new(command: &[OsString]) -> Processes {
        Processes { command: command.to_vec(), running: Vec::new(), started_at: Instant::now() }
    }

    fn process(&mut self, server: ServerId) -> Option<&mut Process> {
        self.running.get_mut(server.position())?.as_mut()
    }
}

impl Lines for Processes {
    fn start(&mut self, server: ServerId) -> Result<(), NoAnswer> {
        self.stop(server);
        let process =
            Process::start(&self.command).map_err(|error| NoAnswer::NotStarted(error.to_string()))?;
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
        self.process(server).map_or(Err(NoAnswer::Ended(String::new())), |process| process.request(line))
    }

    fn stop(&mut self, server: ServerId) {
        if let Some(slot) = self.running.get_mut(server.position()) {
            *slot = None;
        }
    }

    fn printed(&mut self, server: ServerId) -> String {
        self.process(server).map(|process| process.stderr.text()).unwrap_or_default()
    }
}

impl Process {
    fn start(command: &[OsString]) -> io::Result<Process> {
        let (child, input, output, stderr) = spawn_watched(command)?;
        let output = BufReader::with_capacity(1 << 16, output);
        Ok(Process { child, input: Some(input), output, stderr: StderrTail::capture(stderr) })
    }

    /// Checks that the process has written no unrequested output.
    fn check_no_extra_output(&self) -> Result<(), NoAnswer> {
        match self.output.buffer() {
            [] => Ok(()),
            extra => Err(NoAnswer::Unasked(String::from_utf8_lossy(extra).into_owned())),
        }
    }

    fn request(&mut self, line: &str) -> Result<String, NoAnswer> {
        self.check_no_extra_output()?;
        let mut response = Vec::new();
        let timer = self.child.start_request();
        // A failed write means that the process has exited or is about to.
        let written = self.input.as_mut().map(|input| input.write_all(format!("{line}\n").as_bytes()));
        let read = (&mut self.output).take(MAX_RESPONSE_BYTES).read_until(b'\n', &mut response);
        drop(timer);
        let has_exited =
            written.is_none_or(|written| written.is_err()) || read.is_err() || !response.ends_with(b"\n");
        let response = String::from_utf8_lossy(&response);
        match self.child.kill_reason() {
            Some(KillReason::Slow(seconds)) if response.is_empty() => Err(NoAnswer::Slow(seconds)),
            Some(KillReason::Slow(seconds)) => Err(NoAnswer::HalfALine(response.into_owned(), seconds)),
            Some(KillReason::Memory(megabytes)) => Err(NoAnswer::Memory(megabytes)),
            // Return a line that is not JSON as it is: it came before the real response, and is the error to
            // report.
            None if !has_exited => match self.check_no_extra_output() {
                Err(extra) if response.starts_with('{') => Err(extra),
                _ => Ok(response.trim_end().to_owned()),
            },
            None if response.len() as u64 == MAX_RESPONSE_BYTES => {
                Err(NoAnswer::Length(MAX_RESPONSE_BYTES >> 20))
            }
            None => Err(NoAnswer::Ended(self.child.exit_status())),
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Most programs exit when their input closes, but do not wait for that.
        self.input = None;
        self.child.kill();
    }
}

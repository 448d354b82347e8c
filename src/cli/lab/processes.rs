//! The programs of servers as processes: lines go to their standard input and come from their standard output.

use super::printed::Printed;
use super::watch::{Killed, Watched, watch};
use raftglass_lab::{Lines, NoAnswer};
use raftglass_raft::ServerId;
use std::ffi::OsString;
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::process::{ChildStdin, ChildStdout};
use std::sync::Arc;
use std::time::{Duration, Instant};

/// No answer is longer, in bytes: a whole log, saved again and again, has less than a megabyte.
const LONGEST_ANSWER: u64 = 64 << 20;
/// So long the programs may take for one test, whatever they do.
const PATIENCE: Duration = Duration::from_secs(300);

/// Starts the same program for each server.
pub(super) struct Processes {
    command: Vec<OsString>,
    running: Vec<Option<Process>>,
    since: Instant,
}

struct Process {
    watched: Arc<Watched>,
    input: Option<ChildStdin>,
    output: BufReader<ChildStdout>,
    printed: Printed,
}

impl Processes {
    /// The program's name, and its arguments.
    #[expect(clippy::disallowed_methods, reason = "programs run in real time, and may not take forever")]
    pub(super) fn new(command: &[OsString]) -> Processes {
        Processes { command: command.to_vec(), running: Vec::new(), since: Instant::now() }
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
        if let Some(place) = self.running.get_mut(server.position()) {
            *place = Some(process);
        }
        Ok(())
    }

    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
        if self.since.elapsed() > PATIENCE {
            return Err(NoAnswer::Patience(PATIENCE.as_secs()));
        }
        self.process(server).map_or(Err(NoAnswer::Ended(String::new())), |process| process.ask(line))
    }

    fn stop(&mut self, server: ServerId) {
        if let Some(place) = self.running.get_mut(server.position()) {
            *place = None;
        }
    }

    fn printed(&mut self, server: ServerId) -> String {
        self.process(server).map(|process| process.printed.last()).unwrap_or_default()
    }
}

impl Process {
    fn start(command: &[OsString]) -> io::Result<Process> {
        let (watched, input, output, errors) = watch(command)?;
        let output = BufReader::with_capacity(1 << 16, output);
        Ok(Process { watched, input: Some(input), output, printed: Printed::of(errors) })
    }

    /// Whether nothing is there besides what was asked for.
    fn has_said_all(&self) -> Result<(), NoAnswer> {
        match self.output.buffer() {
            [] => Ok(()),
            more => Err(NoAnswer::Unasked(String::from_utf8_lossy(more).into_owned())),
        }
    }

    fn ask(&mut self, line: &str) -> Result<String, NoAnswer> {
        self.has_said_all()?;
        let mut answer = Vec::new();
        let waits = self.watched.waits();
        // A program that does not listen any more has ended, or closes its input before it does.
        let written = self.input.as_mut().map(|input| input.write_all(format!("{line}\n").as_bytes()));
        let read = (&mut self.output).take(LONGEST_ANSWER).read_until(b'\n', &mut answer);
        drop(waits);
        let has_ended =
            written.is_none_or(|written| written.is_err()) || read.is_err() || !answer.ends_with(b"\n");
        let answer = String::from_utf8_lossy(&answer);
        match self.watched.killed() {
            Some(Killed::Slow(seconds)) if answer.is_empty() => Err(NoAnswer::Slow(seconds)),
            Some(Killed::Slow(seconds)) => Err(NoAnswer::HalfALine(answer.into_owned(), seconds)),
            Some(Killed::Memory(megabytes)) => Err(NoAnswer::Memory(megabytes)),
            // What is no answer is told first: it was printed before the answer.
            None if !has_ended => match self.has_said_all() {
                Err(more) if answer.starts_with('{') => Err(more),
                _ => Ok(answer.trim_end().to_owned()),
            },
            None if answer.len() as u64 == LONGEST_ANSWER => Err(NoAnswer::Length(LONGEST_ANSWER >> 20)),
            None => Err(NoAnswer::Ended(self.watched.end())),
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Most programs end by themselves when nobody speaks to them any more, but none is waited for.
        self.input = None;
        self.watched.kill();
    }
}

//! Runs a student's program as the servers of a test, and records its prints and its error.

use super::program::InterpretedProgram;
use super::program_error::ProgramError;
use raftglass_lab::{Lines, NoAnswer, Programs};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::Micros;
use raftglass_text::seconds;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

/// Number of printed lines that are kept from the beginning of a run, and from its end.
const KEPT_LINES: usize = 100;

/// An interpreter with a student's program. It runs one cluster at a time.
#[derive(Clone)]
pub struct Interpreter {
    program: Rc<RefCell<InterpretedProgram>>,
    error: Rc<RefCell<Option<ProgramError>>>,
    /// The lines that the latest cluster printed, each with its time and server.
    prints: Rc<RefCell<VecDeque<String>>>,
}

/// The transport to the servers of one cluster. Dropping it stops them.
pub struct RecordedProgram {
    interpreter: Interpreter,
    servers: ServerSet,
    now: Micros,
    /// The prints of the current event.
    printed: String,
}

impl Interpreter {
    /// Returns `None` if the interpreter cannot be loaded.
    pub async fn new(program: &str) -> Option<Interpreter> {
        let error = Rc::default();
        let program = Rc::new(RefCell::new(InterpretedProgram::new(program, &error).await.ok()?));
        Some(Interpreter { program, error, prints: Rc::default() })
    }

    /// Creates a cluster of `servers` servers, and forgets the prints and the error of the previous one.
    pub fn servers(&self, seed: u64, servers: u8) -> Programs<RecordedProgram> {
        self.error.take();
        self.prints.take();
        let transport = RecordedProgram {
            interpreter: self.clone(),
            servers: ServerSet::up_to(servers),
            now: Micros::ZERO,
            printed: String::new(),
        };
        Programs::new(transport, seed, servers)
    }

    /// Returns the error that stopped the program, if any.
    pub fn take_error(&self) -> Option<ProgramError> {
        self.error.take()
    }

    /// Returns the first and last lines that the servers printed.
    pub fn take_prints(&self) -> String {
        self.prints.take().iter().flat_map(|line| [line, "\n"]).collect()
    }
}

impl RecordedProgram {
    fn record_prints(&mut self, server: ServerId) {
        let printed = self.interpreter.program.borrow_mut().take_printed(server);
        let mut prints = self.interpreter.prints.borrow_mut();
        for line in printed.lines() {
            prints.push_back(format!("{} {server}: {line}", seconds(self.now.0)));
            if prints.len() > 2 * KEPT_LINES + 1 {
                prints.remove(KEPT_LINES);
                prints[KEPT_LINES] = "…".to_owned();
            }
        }
        if !self.printed.is_empty() && !self.printed.ends_with('\n') && !printed.is_empty() {
            self.printed.push('\n');
        }
        self.printed += &printed;
    }
}

impl Lines for RecordedProgram {
    fn start(&mut self, server: ServerId) -> Result<(), NoAnswer> {
        let started = self.interpreter.program.borrow_mut().start(server);
        self.record_prints(server);
        started
    }

    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
        let answer = self.interpreter.program.borrow_mut().ask(server, line);
        self.record_prints(server);
        answer
    }

    fn stop(&mut self, server: ServerId) {
        self.interpreter.program.borrow_mut().stop(server);
    }

    fn take_printed(&mut self, _: ServerId) -> String {
        std::mem::take(&mut self.printed)
    }

    fn set_time(&mut self, now: Micros) {
        self.now = now;
        self.printed.clear();
    }
}

impl Drop for RecordedProgram {
    fn drop(&mut self) {
        self.servers.iter().for_each(|server| self.stop(server));
    }
}

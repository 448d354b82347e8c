//! The error that stopped a student's program.

use raftglass_lab::NoAnswer;
use raftglass_text::write_raft::{self as text, program as mistakes};
use wasm_bindgen::prelude::*;

/// The interpreter's time limit for one event, rounded up to whole seconds.
const TIME_LIMIT_SECONDS: u64 = 1;

/// The interpreter's memory limit for a cluster, in MiB.
const MEMORY_LIMIT_MIB: u64 = 128;

#[wasm_bindgen]
extern "C" {
    /// The exception that stopped a program (`www/write_raft/errors.js`).
    pub type Exception;

    #[wasm_bindgen(method, getter)]
    fn kind(this: &Exception) -> String;

    #[wasm_bindgen(method, getter)]
    fn message(this: &Exception) -> String;

    #[wasm_bindgen(method, getter)]
    fn line(this: &Exception) -> Option<u32>;

    #[wasm_bindgen(method, getter)]
    fn handler(this: &Exception) -> Option<String>;
}

/// The error that stopped a student's program, with its line number if known.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProgramError {
    pub line: Option<u32>,
    pub cause: Cause,
}

/// The reason why a program was stopped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Cause {
    EndlessLoop,
    MemoryFull,
    /// Any other exception or misuse of the protocol, with its description.
    Mistake(String),
}

impl From<Exception> for ProgramError {
    fn from(exception: Exception) -> ProgramError {
        let cause = match &*exception.kind() {
            "loop" => Cause::EndlessLoop,
            "memory" => Cause::MemoryFull,
            kind => Cause::Mistake(describe(kind, exception.message(), exception.handler().as_deref())),
        };
        ProgramError { line: exception.line(), cause }
    }
}

fn describe(kind: &str, detail: String, handler: Option<&str>) -> String {
    match kind {
        "clock" => mistakes::no_clock(&detail),
        "random" => mistakes::NO_RANDOMNESS.to_string(),
        "module" => mistakes::no_module(&detail),
        "exit" => mistakes::EXITED.to_string(),
        "nothing" => mistakes::returned_nothing(handler),
        "promise" => mistakes::returned_promise(handler),
        "value" => mistakes::returned_value(handler, &detail),
        "silent" => text::NO_ANSWER.to_string(),
        "lines" => mistakes::SEVERAL_LINES.to_string(),
        "text" => mistakes::not_an_object(&detail),
        _ => detail,
    }
}

impl Cause {
    pub fn message(&self) -> &str {
        match self {
            Cause::EndlessLoop => text::ENDLESS.as_str(),
            Cause::MemoryFull => text::MEMORY_FULL.as_str(),
            Cause::Mistake(message) => message,
        }
    }

    /// Converts to the lab's error. The lab does not repeat an endless loop or a full memory while shrinking.
    pub fn to_no_answer(&self) -> NoAnswer {
        match self {
            Cause::EndlessLoop => NoAnswer::Stuck(TIME_LIMIT_SECONDS),
            Cause::MemoryFull => NoAnswer::Memory(MEMORY_LIMIT_MIB),
            Cause::Mistake(message) => NoAnswer::Ended(message.clone()),
        }
    }
}

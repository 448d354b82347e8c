//! Runs a student's program as the lab's servers, in the JavaScript interpreter that `write/worker.js` has loaded.

use js_sys::{Reflect, global};
use raftglass_lab::{Lines, NoAnswer};
use raftglass_raft::ServerId;
use raftglass_text::write_raft::{self as text, program as mistakes};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The program instances of one cluster, which have their own memory (`www/write_raft/programs.js`).
    type Cluster;

    /// `cut_note` is the line that replaces prints beyond the limits.
    #[wasm_bindgen(js_name = raftglassPrograms, catch)]
    async fn new_cluster(cut_note: &str) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(method, catch)]
    fn start(this: &Cluster, server: u8, program: &str) -> Result<(), JsValue>;

    #[wasm_bindgen(method, catch)]
    fn ask(this: &Cluster, server: u8, line: &str) -> Result<String, JsValue>;

    #[wasm_bindgen(method)]
    fn stop(this: &Cluster, server: u8);

    #[wasm_bindgen(method)]
    fn printed(this: &Cluster, server: u8) -> String;

    #[wasm_bindgen(method, js_name = takePrinted)]
    fn take_printed(this: &Cluster, server: u8) -> Option<String>;

    /// The exception that stopped a program (`www/write_raft/errors.js`).
    type Exception;

    #[wasm_bindgen(method, getter)]
    fn kind(this: &Exception) -> String;

    #[wasm_bindgen(method, getter)]
    fn message(this: &Exception) -> String;

    #[wasm_bindgen(method, getter)]
    fn line(this: &Exception) -> Option<u32>;

    #[wasm_bindgen(method, getter)]
    fn handler(this: &Exception) -> Option<String>;
}

/// Returns whether this code is running in the worker that tests a student's program.
pub fn is_test_worker() -> bool {
    Reflect::has(&global(), &"raftglassPrograms".into()).unwrap_or_default()
}

/// The error that stopped a student's program, with its line number if known.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProgramError {
    pub line: Option<u32>,
    pub message: String,
}

/// A student's program in the JavaScript interpreter, with one instance for each server.
pub struct InterpretedProgram {
    program: String,
    cluster: Cluster,
    error: Rc<RefCell<Option<ProgramError>>>,
}

impl InterpretedProgram {
    /// Creates an interpreter for a program. `error` receives the error that stops a server. Fails if the
    /// interpreter cannot be loaded.
    pub async fn new(
        program: &str,
        error: &Rc<RefCell<Option<ProgramError>>>,
    ) -> Result<InterpretedProgram, JsValue> {
        let cluster = new_cluster(&mistakes::PRINTS_CUT).await?.unchecked_into();
        Ok(InterpretedProgram { program: program.to_owned(), cluster, error: error.clone() })
    }

    /// Stores a JavaScript exception as the program's error, and converts it to the lab's error type.
    fn record_exception(&self, exception: JsValue) -> NoAnswer {
        let exception: Exception = exception.unchecked_into();
        let (detail, handler) = (exception.message(), exception.handler());
        let handler = handler.as_deref();
        let message = match &*exception.kind() {
            "loop" => text::ENDLESS.to_string(),
            "memory" => text::MEMORY_FULL.to_string(),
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
        };
        self.error.replace(Some(ProgramError { line: exception.line(), message: message.clone() }));
        NoAnswer::Ended(message)
    }
}

impl Lines for InterpretedProgram {
    fn start(&mut self, server: ServerId) -> Result<(), NoAnswer> {
        self.cluster
            .start(server.number(), &self.program)
            .map_err(|exception| self.record_exception(exception))
    }

    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
        self.cluster.ask(server.number(), line).map_err(|exception| self.record_exception(exception))
    }

    fn stop(&mut self, server: ServerId) {
        self.cluster.stop(server.number());
    }

    fn printed(&mut self, server: ServerId) -> String {
        self.cluster.printed(server.number())
    }

    fn take_printed(&mut self, server: ServerId) -> String {
        self.cluster.take_printed(server.number()).unwrap_or_default()
    }
}

//! Runs a student's program as the lab's servers, in the JavaScript interpreter that `write/worker.js` has loaded.

use super::program_error::{Exception, ProgramError};
use js_sys::{Reflect, global};
use raftglass_lab::{Lines, NoAnswer};
use raftglass_raft::ServerId;
use raftglass_text::write_raft::program as mistakes;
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
}

/// Returns whether this code is running in the worker that tests a student's program.
pub fn is_test_worker() -> bool {
    Reflect::has(&global(), &"raftglassPrograms".into()).unwrap_or_default()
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
        let error = ProgramError::from(exception.unchecked_into::<Exception>());
        let reason = error.cause.to_no_answer();
        self.error.replace(Some(error));
        reason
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

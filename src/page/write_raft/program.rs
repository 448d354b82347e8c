//! Runs a student's program as the lab's servers, in the JavaScript interpreter that `write/worker.js` has loaded.

use js_sys::{Reflect, global};
use raftglass_lab::{Lines, NoAnswer};
use raftglass_raft::ServerId;
use raftglass_text::write_raft as words;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The programs of one cluster, with a memory of their own (`www/write/programs.js`).
    type Cluster;

    #[wasm_bindgen(js_name = raftglassPrograms, catch)]
    async fn new_cluster() -> Result<JsValue, JsValue>;

    #[wasm_bindgen(method, catch)]
    fn start(this: &Cluster, server: u8, program: &str) -> Result<(), JsValue>;

    #[wasm_bindgen(method, catch)]
    fn ask(this: &Cluster, server: u8, line: &str) -> Result<String, JsValue>;

    #[wasm_bindgen(method)]
    fn stop(this: &Cluster, server: u8);

    #[wasm_bindgen(method)]
    fn printed(this: &Cluster, server: u8) -> String;

    /// The exception that stopped a program.
    type Exception;

    #[wasm_bindgen(method, getter)]
    fn kind(this: &Exception) -> String;

    #[wasm_bindgen(method, getter)]
    fn message(this: &Exception) -> String;

    #[wasm_bindgen(method, getter)]
    fn line(this: &Exception) -> Option<u32>;
}

/// Whether this is the worker that tests a student's program.
pub fn is_tested_here() -> bool {
    Reflect::has(&global(), &"raftglassPrograms".into()).unwrap_or_default()
}

/// Why a program has stopped, and in which line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stopped {
    pub line: Option<u32>,
    pub why: String,
}

/// A copy of the program for each server.
pub struct Interpreted {
    program: String,
    cluster: Cluster,
    stopped: Rc<RefCell<Option<Stopped>>>,
}

impl Interpreted {
    /// `stopped` receives the error that stops a server. Fails if the interpreter cannot be loaded.
    pub async fn new(program: &str, stopped: &Rc<RefCell<Option<Stopped>>>) -> Result<Interpreted, JsValue> {
        let cluster = new_cluster().await?.unchecked_into();
        Ok(Interpreted { program: program.to_owned(), cluster, stopped: stopped.clone() })
    }

    fn silence(&self, exception: JsValue) -> NoAnswer {
        let exception: Exception = exception.unchecked_into();
        let why = match &*exception.kind() {
            "loop" => words::ENDLESS.to_string(),
            "memory" => words::MEMORY_FULL.to_string(),
            _ => exception.message(),
        };
        self.stopped.replace(Some(Stopped { line: exception.line(), why: why.clone() }));
        NoAnswer::Ended(why)
    }
}

impl Lines for Interpreted {
    fn start(&mut self, server: ServerId) -> Result<(), NoAnswer> {
        self.cluster.start(server.number(), &self.program).map_err(|exception| self.silence(exception))
    }

    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
        let printed = self.cluster.ask(server.number(), line).map_err(|exception| self.silence(exception))?;
        match printed.trim_end().split_once('\n') {
            Some((_, more)) => Err(NoAnswer::Unasked(more.to_owned())),
            None if printed.is_empty() => {
                self.stopped.replace(Some(Stopped { line: None, why: words::NO_ANSWER.to_string() }));
                Err(NoAnswer::Slow(0))
            }
            None => Ok(printed),
        }
    }

    fn stop(&mut self, server: ServerId) {
        self.cluster.stop(server.number());
    }

    fn printed(&mut self, server: ServerId) -> String {
        self.cluster.printed(server.number())
    }
}

//! The `wasm_bindgen` exports: the class `Cluster` and the functions `readTrace`, `checkResult` and
//! `searchRuns`.

use super::arguments;
use super::errors::{
    cluster_error, open_error, out_of_range, result_error, run_error, script_error, trace_error,
};
use super::listeners::{Listeners, to_js};
use super::open::{OpenError, open};
use super::run::{MAX_EVENTS_PER_CALL, Run};
use super::student_result::ResultView;
use super::{search, trace};
use crate::lessons;
use raftglass_embed::view::{View, millis};
use raftglass_practice::student_result::{self, Uncheckable};
use raftglass_run::share::{FromFile, from_graded_file};
use raftglass_script::search::Question;
use raftglass_sim::{Micros, ReplayError, SetupError};
use raftglass_text as text;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;

/// A simulated cluster of Raft servers on virtual time.
///
/// A listener may inspect the cluster during a call that advances time, but must not advance it.
#[wasm_bindgen]
pub struct Cluster {
    run: RefCell<Run>,
    listeners: Rc<Listeners>,
    /// Whether a call that advances virtual time is in progress. Prevents listeners from starting another
    /// one.
    advancing: Cell<bool>,
}

/// Guard that clears a cluster's `advancing` flag when dropped, at the end of a call that advances time.
struct AdvanceGuard<'a>(&'a Cell<bool>);

impl Drop for AdvanceGuard<'_> {
    fn drop(&mut self) {
        self.0.set(false);
    }
}

/// Reads and checks a trace of another Raft implementation, given as a string or as the bytes of a file,
/// optionally gzipped.
///
/// # Errors
/// Throws a `TypeError` for any other argument, a `RangeError` if the input is too large, and a `TraceError`
/// if it is not a trace.
#[wasm_bindgen(js_name = readTrace)]
pub fn read_trace(source: &JsValue) -> Result<JsValue, JsValue> {
    to_js(&trace::read(&arguments::trace(source)?).map_err(|error| trace_error(&error))?)
}

/// Verifies a student's result code against a lesson or challenge, given as a script or by name. Returns
/// `{ points, of, actions }`: the score, its maximum, and the number of actions that solved a challenge.
///
/// # Errors
/// Throws a `ScriptError` if the script is invalid, and a `ResultError` if the code is damaged or belongs to
/// another script.
#[wasm_bindgen(js_name = checkResult)]
pub fn check_result(script: &JsValue, code: &str) -> Result<JsValue, JsValue> {
    if let Some(series) = student_result::series(code) {
        let (correct, total) = series.map_err(|error| result_error(&text::result_error(&error)))?.marks();
        return to_js(&ResultView::from(student_result::Reached::Answers(correct, total)));
    }
    if let Some(checked) = script.as_string().and_then(|name| lessons::check(&name, code)) {
        return to_js(&ResultView::from(checked.map_err(|error| result_error(&text::result_error(&error)))?));
    }
    let script = match from_graded_file(&arguments::file(script)?) {
        Ok(FromFile::Script(script)) => Ok(script),
        Ok(FromFile::Run(_)) => Err(result_error(&text::result_error(&Uncheckable::Script(None)))),
        Err(error) => Err(open_error(&OpenError::Share(error))),
    }?;
    let reached =
        student_result::check(&script, code).map_err(|error| result_error(&text::result_error(&error)))?;
    to_js(&ResultView::from(reached))
}

/// Searches `runs` random runs (default: 1,000) of a cluster with `options` for a safety violation. If
/// `question` (script lines) is given, counts the runs in which its lines succeed instead.
///
/// # Errors
/// Throws a `TypeError` or `RangeError` for invalid options, and a `ScriptError` for an invalid question.
#[wasm_bindgen(js_name = searchRuns)]
pub fn search_runs(options: &JsValue, runs: &JsValue, question: &JsValue) -> Result<JsValue, JsValue> {
    let (setup, runs) = (arguments::setup(options)?, arguments::runs(runs)?.unwrap_or(1_000));
    let setup_error = |error: SetupError| out_of_range(&error.to_string());
    if question.is_undefined() {
        return to_js(&search::search(setup, runs).map_err(setup_error)?);
    }
    let question =
        Question::parse(&arguments::lines(question)?, setup).map_err(|errors| script_error(&errors))?;
    to_js(&search::ask(&question, runs).map_err(setup_error)?)
}

#[wasm_bindgen]
impl Cluster {
    /// Creates a cluster at time 0.
    ///
    /// # Errors
    /// Throws a `TypeError` or `RangeError` for invalid options.
    #[wasm_bindgen(constructor)]
    pub fn new(options: &JsValue) -> Result<Cluster, JsValue> {
        let setup = arguments::setup(options)?;
        Run::new(setup).map(Cluster::from_run).map_err(|error| out_of_range(&error.to_string()))
    }

    /// Opens a link, a saved run or a script, and runs it to its end.
    ///
    /// # Errors
    /// Throws a `ScriptError`, `RunError` or `OpenError`.
    pub fn from(source: &JsValue) -> Result<Cluster, JsValue> {
        let cluster = Cluster::from_run(open(&arguments::file(source)?).map_err(|error| open_error(&error))?);
        cluster.finish_lines()?;
        Ok(cluster)
    }

    /// Sets the language of the texts of all clusters: `en` (the default) or `zh`.
    ///
    /// # Errors
    /// Throws a `TypeError` or `RangeError` for any other value.
    pub fn speak(language: &JsValue) -> Result<(), JsValue> {
        text::set_language(arguments::language(language)?.catalogue());
        Ok(())
    }

    fn from_run(run: Run) -> Cluster {
        Cluster { run: RefCell::new(run), listeners: Rc::default(), advancing: Cell::new(false) }
    }

    /// Executes script lines, and returns the number of expectations that were met.
    ///
    /// # Errors
    /// Throws a `ScriptError` if a line does not parse, in which case no line is executed, and a `RunError`
    /// if a line cannot be executed or an expectation fails. Rethrows exceptions from listeners.
    pub fn run(&self, lines: &JsValue) -> Result<f64, JsValue> {
        let text = arguments::lines(lines)?;
        {
            let _guard = self.begin_advance()?;
            self.borrow_mut()?.load_script(&text).map_err(|errors| script_error(&errors))?;
        }
        self.finish_lines()?;
        // The count is small enough for an `f64` to hold exactly.
        Ok(self.borrow()?.expectations() as f64)
    }

    fn finish_lines(&self) -> Result<(), JsValue> {
        self.drive(|run| run.advance_script().map_err(|failure| run_error(&failure)))
    }

    /// Advances the virtual time by `milliseconds`, and processes all events up to then.
    ///
    /// # Errors
    /// Throws a `TypeError` or `RangeError` for an invalid duration. Rethrows exceptions from listeners.
    pub fn advance(&self, milliseconds: &JsValue) -> Result<(), JsValue> {
        let length = arguments::duration(milliseconds)?;
        let until = self.borrow()?.world().now().plus(length);
        self.advance_to(until)
    }

    /// Processes the next event. Returns `false` if no event is pending.
    ///
    /// # Errors
    /// Rethrows exceptions from listeners.
    pub fn step(&self) -> Result<bool, JsValue> {
        let mut stepped = false;
        self.drive(|run| {
            stepped = run.step();
            Ok(false)
        })?;
        Ok(stepped)
    }

    /// Moves backward or forward to a virtual time in milliseconds. Moving backward discards all later
    /// actions and does not call the listeners.
    ///
    /// # Errors
    /// Throws a `TypeError` or `RangeError` for an invalid time. Rethrows exceptions from listeners.
    pub fn seek(&self, milliseconds: &JsValue) -> Result<(), JsValue> {
        let time = arguments::time(milliseconds)?;
        let now = self.borrow()?.world().now();
        if time > now {
            arguments::duration(&JsValue::from(millis(time.since(now))))?;
            return self.advance_to(time);
        }
        let _guard = self.begin_advance()?;
        self.borrow_mut()?.go_back(time).map_err(|error| cluster_error(&error.to_string()))
    }

    /// Calls `listener` with each future event. Returns a function that unsubscribes it.
    ///
    /// # Errors
    /// Throws a `TypeError` if `listener` is not a function.
    pub fn subscribe(&self, listener: JsValue) -> Result<JsValue, JsValue> {
        let id = self.listeners.add(arguments::function(listener)?);
        let listeners = Rc::clone(&self.listeners);
        Ok(Closure::<dyn Fn()>::new(move || listeners.remove(id)).into_js_value())
    }

    /// Returns the current state of the cluster as plain data. `window` selects the log entries to include.
    ///
    /// # Errors
    /// Throws a `TypeError` or `RangeError` for an invalid window.
    pub fn view(&self, window: &JsValue) -> Result<JsValue, JsValue> {
        let window = arguments::window(window)?;
        let view = View::of(self.borrow()?.world(), window);
        to_js(&view)
    }

    /// Returns the digest (hash) of the cluster's state: 16 hexadecimal digits, identical on every machine
    /// for the same run.
    ///
    /// # Errors
    /// Never fails in practice.
    pub fn digest(&self) -> Result<String, JsValue> {
        Ok(self.borrow()?.world().digest().to_string())
    }

    /// Returns a script that reproduces the run.
    ///
    /// # Errors
    /// Never fails in practice.
    pub fn record(&self) -> Result<String, JsValue> {
        Ok(self.borrow()?.file())
    }

    /// Returns the run as a URL fragment, `#run=…`.
    ///
    /// # Errors
    /// Never fails in practice.
    pub fn link(&self) -> Result<String, JsValue> {
        Ok(self.borrow()?.link())
    }

    /// Returns the virtual time in milliseconds.
    ///
    /// # Errors
    /// Never fails in practice.
    #[wasm_bindgen(getter)]
    pub fn now(&self) -> Result<f64, JsValue> {
        Ok(millis(self.borrow()?.world().now()))
    }

    /// Marks the cluster as advancing time until the returned guard is dropped. Fails if it already is, as in
    /// a call from a listener.
    fn begin_advance(&self) -> Result<AdvanceGuard<'_>, JsValue> {
        if self.advancing.replace(true) {
            return Err(cluster_error(
                "this cluster is already advancing time: a listener may read it, but can advance it \
                 only after the current call returns",
            ));
        }
        Ok(AdvanceGuard(&self.advancing))
    }

    fn advance_to(&self, time: Micros) -> Result<(), JsValue> {
        self.drive(|run| {
            if run.world().is_too_large() {
                return Err(out_of_range(&ReplayError::TooManyBytes.to_string()));
            }
            Ok(run.step_to(time))
        })
    }

    /// Calls `step` until it returns `false`, and passes the new events to the listeners after each call.
    fn drive(&self, mut step: impl FnMut(&mut Run) -> Result<bool, JsValue>) -> Result<(), JsValue> {
        let _guard = self.begin_advance()?;
        let first = self.borrow()?.world().events();
        loop {
            let (more, events) = {
                let mut run = self.borrow_mut()?;
                let more = step(&mut run);
                let limit_exceeded = run.world().events().saturating_sub(first) > MAX_EVENTS_PER_CALL;
                let events = if self.listeners.is_empty() {
                    run.skip_events();
                    Vec::new()
                } else {
                    run.take_events()
                };
                let limit_exceeded =
                    limit_exceeded.then(|| out_of_range("more than 5 million events in one call"));
                (limit_exceeded.map_or(more, Err), events)
            };
            let notified = self.listeners.notify(&events);
            if !(more? && notified.is_ok()) {
                return notified;
            }
        }
    }

    fn borrow(&self) -> Result<std::cell::Ref<'_, Run>, JsValue> {
        self.run.try_borrow().map_err(|_| cluster_error("this cluster is in use"))
    }

    fn borrow_mut(&self) -> Result<std::cell::RefMut<'_, Run>, JsValue> {
        self.run.try_borrow_mut().map_err(|_| cluster_error("this cluster is in use"))
    }
}

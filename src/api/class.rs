//! The class `Cluster`.

use super::arguments;
use super::errors::{cannot_open, failed, mistakes, no_result, no_trace, out_of_range, refused};
use super::listeners::{Listeners, plain};
use super::open::{CannotOpen, open};
use super::result::ResultView;
use super::run::{MOST_EVENTS, Run};
use super::{search, trace};
use crate::lessons;
use raftglass_embed::view::{View, millis};
use raftglass_run::result_code::{self, Uncheckable};
use raftglass_run::share::{FromFile, from_file};
use raftglass_script::search::Question;
use raftglass_sim::SetupError;
use raftglass_text as text;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;

/// A simulated cluster of Raft servers on virtual time.
///
/// Whoever listens may look at it at any moment, in the middle of a call that lets time pass, too; but may not let time
/// pass in it then.
#[wasm_bindgen]
pub struct Cluster {
    run: RefCell<Run>,
    listeners: Rc<Listeners>,
    /// Whether a call lets time pass.
    moving: Cell<bool>,
}

/// A call that lets time pass is under way as long as this is there.
struct Moving<'a>(&'a Cell<bool>);

impl Drop for Moving<'_> {
    fn drop(&mut self) {
        self.0.set(false);
    }
}

/// Reads and judges the trace of another Raft: a text, or the bytes of a file, gzipped or not.
///
/// # Errors
/// A `TypeError` for anything else, a `RangeError` for what is too large, a `TraceError` for what is no trace.
#[wasm_bindgen(js_name = readTrace)]
pub fn read_trace(source: &JsValue) -> Result<JsValue, JsValue> {
    plain(&trace::read(&arguments::trace(source)?).map_err(|why| no_trace(&why))?)
}

/// What the code of a student's result says about a lesson or challenge, which is there as a script or by its name:
/// `{ points, of, actions }`.
///
/// # Errors
/// A `ScriptError` for a script with mistakes, a `ResultError` for a code that does not belong to it or is damaged.
#[wasm_bindgen(js_name = checkResult)]
pub fn check_result(script: &JsValue, code: &str) -> Result<JsValue, JsValue> {
    if let Some(series) = result_code::series(code) {
        let (right, of) = series.map_err(|why| no_result(&text::result_error(&why)))?.marks();
        return plain(&ResultView::from(result_code::Reached::Answers(right, of)));
    }
    if let Some(checked) = script.as_string().and_then(|name| lessons::check(&name, code)) {
        return plain(&ResultView::from(checked.map_err(|why| no_result(&text::result_error(&why)))?));
    }
    let script = match from_file(&arguments::file(script)?) {
        Ok(FromFile::Script(script)) => Ok(script),
        Ok(FromFile::Run(_)) => Err(no_result(&text::result_error(&Uncheckable::Script(None)))),
        Err(error) => Err(cannot_open(&CannotOpen::Share(error))),
    }?;
    let reached = result_code::check(&script, code).map_err(|why| no_result(&text::result_error(&why)))?;
    plain(&ResultView::from(reached))
}

/// Searches so many runs, 1,000 if nothing else is asked for, of clusters with these options; or asks them a question.
///
/// # Errors
/// A `TypeError` or `RangeError` for options that cannot be followed, a `ScriptError` for a question with mistakes.
#[wasm_bindgen(js_name = searchRuns)]
pub fn search_runs(options: &JsValue, runs: &JsValue, question: &JsValue) -> Result<JsValue, JsValue> {
    let (setup, runs) = (arguments::setup(options)?, arguments::runs(runs)?.unwrap_or(1_000));
    let wrong = |error: SetupError| out_of_range(&error.to_string());
    if question.is_undefined() {
        return plain(&search::search(setup, runs).map_err(wrong)?);
    }
    let question =
        Question::parse(&arguments::lines(question)?, setup).map_err(|errors| mistakes(&errors))?;
    plain(&search::ask(&question, runs).map_err(wrong)?)
}

#[wasm_bindgen]
impl Cluster {
    /// A cluster at its beginning.
    ///
    /// # Errors
    /// A `TypeError` or `RangeError` for options that cannot be followed.
    #[wasm_bindgen(constructor)]
    pub fn new(options: &JsValue) -> Result<Cluster, JsValue> {
        let setup = arguments::setup(options)?;
        Run::new(setup).map(Cluster::of).map_err(|error| out_of_range(&error.to_string()))
    }

    /// Opens a link, a saved run or a script, and brings it to its end.
    ///
    /// # Errors
    /// A `ScriptError`, `RunError` or `OpenError`.
    pub fn from(source: &JsValue) -> Result<Cluster, JsValue> {
        let cluster = Cluster::of(open(&arguments::file(source)?).map_err(|why| cannot_open(&why))?);
        cluster.finish_lines()?;
        Ok(cluster)
    }

    /// In which language the sentences of all clusters are from now on: `en`, which it is, or `zh`.
    ///
    /// # Errors
    /// A `TypeError` or `RangeError` for any other.
    pub fn speak(language: &JsValue) -> Result<(), JsValue> {
        text::set_language(arguments::language(language)?.catalogue());
        Ok(())
    }

    fn of(run: Run) -> Cluster {
        Cluster { run: RefCell::new(run), listeners: Rc::default(), moving: Cell::new(false) }
    }

    /// Does lines of the script language; how many expectations they met.
    ///
    /// # Errors
    /// A `ScriptError` for lines that cannot be read, of which none is done then; a `RunError` for one that cannot be
    /// done or does not hold; what a listener throws.
    pub fn run(&self, lines: &JsValue) -> Result<f64, JsValue> {
        let text = arguments::lines(lines)?;
        {
            let _moving = self.begin()?;
            self.borrow_mut()?.read(&text).map_err(|errors| mistakes(&errors))?;
        }
        self.finish_lines()?;
        // Lines of one text: far fewer than a double holds exactly.
        Ok(self.borrow()?.expectations() as f64)
    }

    fn finish_lines(&self) -> Result<(), JsValue> {
        self.go(|run| run.go_on().map_err(|failure| failed(&failure)))
    }

    /// Lets virtual time pass, in milliseconds; processes all events up to then.
    ///
    /// # Errors
    /// A `TypeError` or `RangeError` for what is no length of time; what a listener throws.
    pub fn advance(&self, milliseconds: &JsValue) -> Result<(), JsValue> {
        let length = arguments::length(milliseconds)?;
        let until = self.borrow()?.world().now().plus(length);
        self.go(|run| Ok(run.step_to(until)))
    }

    /// Processes the next event; `false` when nothing is going to happen any more.
    ///
    /// # Errors
    /// What a listener throws.
    pub fn step(&self) -> Result<bool, JsValue> {
        let mut stepped = false;
        self.go(|run| {
            stepped = run.step();
            Ok(false)
        })?;
        Ok(stepped)
    }

    /// Goes back or on to a moment. What was done after a moment of the past is forgotten, and nothing of what comes on
    /// the way back is told.
    ///
    /// # Errors
    /// A `TypeError` or `RangeError` for what is no moment; what a listener throws.
    pub fn seek(&self, milliseconds: &JsValue) -> Result<(), JsValue> {
        let moment = arguments::moment(milliseconds)?;
        let now = self.borrow()?.world().now();
        if moment > now {
            arguments::length(&JsValue::from(millis(moment.since(now))))?;
            return self.go(|run| Ok(run.step_to(moment)));
        }
        let _moving = self.begin()?;
        self.borrow_mut()?.go_back(moment).map_err(|error| refused(&error.to_string()))
    }

    /// Calls a function with each thing that happens from now on. Returns a function that ends it.
    ///
    /// # Errors
    /// A `TypeError` for what is no function.
    pub fn subscribe(&self, listener: JsValue) -> Result<JsValue, JsValue> {
        let number = self.listeners.add(arguments::function(listener)?);
        let listeners = Rc::clone(&self.listeners);
        Ok(Closure::<dyn Fn()>::new(move || listeners.remove(number)).into_js_value())
    }

    /// What the cluster is now, as plain data.
    ///
    /// # Errors
    /// A `TypeError` or `RangeError` for what is no window.
    pub fn view(&self, window: &JsValue) -> Result<JsValue, JsValue> {
        let window = arguments::window(window)?;
        let view = View::of(self.borrow()?.world(), window);
        plain(&view)
    }

    /// The digest of the cluster: 16 hexadecimal digits, the same on every machine for the same run.
    ///
    /// # Errors
    /// None that can be brought about.
    pub fn digest(&self) -> Result<String, JsValue> {
        Ok(self.borrow()?.world().digest().to_string())
    }

    /// The run as a script that does what was done.
    ///
    /// # Errors
    /// None that can be brought about.
    pub fn record(&self) -> Result<String, JsValue> {
        Ok(self.borrow()?.file())
    }

    /// The run as the fragment of a link, `#run=…`.
    ///
    /// # Errors
    /// None that can be brought about.
    pub fn link(&self) -> Result<String, JsValue> {
        Ok(self.borrow()?.link())
    }

    /// The virtual time in milliseconds.
    ///
    /// # Errors
    /// None that can be brought about.
    #[wasm_bindgen(getter)]
    pub fn now(&self) -> Result<f64, JsValue> {
        Ok(millis(self.borrow()?.world().now()))
    }

    /// A call that lets time pass begins.
    fn begin(&self) -> Result<Moving<'_>, JsValue> {
        if self.moving.replace(true) {
            return Err(refused(
                "this cluster is already advancing time: a listener may read it, but can advance it \
                 only after the current call returns",
            ));
        }
        Ok(Moving(&self.moving))
    }

    /// Repeats a step until it gives `false`, and tells after each what has happened.
    fn go(&self, mut step: impl FnMut(&mut Run) -> Result<bool, JsValue>) -> Result<(), JsValue> {
        let _moving = self.begin()?;
        let first = self.borrow()?.world().events();
        loop {
            let (more, events) = {
                let mut run = self.borrow_mut()?;
                let more = step(&mut run);
                let too_far = run.world().events().saturating_sub(first) > MOST_EVENTS;
                let events = if self.listeners.is_empty() {
                    run.skip();
                    Vec::new()
                } else {
                    run.take()
                };
                let too_far = too_far.then(|| out_of_range("more than 5 million events in one call"));
                (too_far.map_or(more, Err), events)
            };
            let told = self.listeners.tell(&events);
            if !(more? && told.is_ok()) {
                return told;
            }
        }
    }

    fn borrow(&self) -> Result<std::cell::Ref<'_, Run>, JsValue> {
        self.run.try_borrow().map_err(|_| refused("this cluster is in use"))
    }

    fn borrow_mut(&self) -> Result<std::cell::RefMut<'_, Run>, JsValue> {
        self.run.try_borrow_mut().map_err(|_| refused("this cluster is in use"))
    }
}

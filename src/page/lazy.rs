//! The WebAssembly chunks of the page, and the functions that load them lazily.
//!
//! | chunk | contents | loaded |
//! |---|---|---|
//! | main program | the open run with its history and safety checks; the views that show an election | at once |
//! | `later` | panels, dialogs, scripts and lessons, links and files, the host page's interface | after the first paint, or on demand |
//! | `trace` | the parser and viewer for traces of other Rafts | with the first trace |
//! | `write` | *Write Raft* and the lab's tests | when its page opens |
//! | one per language | the catalogue of a language other than English | when the language is chosen |
//!
//! Code that is reachable only through a `fetched_with!` function below belongs to that function's chunk;
//! `tools/split.mjs` splits the program there. Until `later` is loaded, [`Loading`](super::loading::Loading)
//! shows a placeholder.

use super::dialogs::{self, DialogProps};
use super::empty_state::EmptyState;
use super::imports::{dropped_and_pasted, traces};
use super::saved_runs::{self, SavedRun};
use super::tools::{Tools, handle_calls_while_writing, handle_no_run, toolbox};
use super::{opening, style_sheet, write_raft};
use crate::page::browser::{self, ImportSource};
use crate::page::learn::url_script;
use crate::page::message::open_request::{Fetching, OpenStepResult, Ticket};
use crate::page::message::script_start::ScriptStart;
use crate::page::message::{Dialog, Msg, ScriptProblem};
use crate::page::panels::panel::PanelContext;
use crate::page::panels::rules::worker;
use raftglass_embed::Options;
use raftglass_run::RunId;
use raftglass_script::script::Script;
use raftglass_text as text;
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::{Callback, Html};

type MakeTools = fn(&mut PanelContext, Option<Script>, Option<Rc<ScriptStart>>) -> Box<dyn Tools>;

/// The entry points of the lazily loaded WebAssembly chunk `later`, which has the panels and dialogs.
#[derive(Clone, Copy)]
pub struct Views {
    /// Creates the panels and tools of an open run; see [`toolbox::create_tools`].
    pub tools: MakeTools,
    /// Renders the contents of a dialog.
    pub dialog: fn(Dialog, &DialogProps) -> Html,
    /// Lists the runs that are saved in this browser, given the ID of the open one.
    pub saved_runs: fn(Option<&RunId>) -> Rc<[SavedRun]>,
    /// Reports to the host page why no run is open, and returns that error; `None` while a run is being
    /// opened.
    pub handle_no_run: fn(&EmptyState, &Callback<Msg>) -> Option<ScriptProblem>,
    /// Answers the host page of a frame that shows only *Write Raft*.
    pub handle_calls_while_writing: fn(&Callback<Msg>),
}

const VIEWS: Views = Views {
    tools: toolbox::create_tools,
    dialog: dialogs::dialog,
    saved_runs: saved_runs::list,
    handle_no_run,
    handle_calls_while_writing,
};

browser::fetched_with!(later, fetch_views() -> Views { VIEWS });
browser::fetched_with!(later, fetch_search() -> () { worker::serve() });
browser::fetched_with!(later, read_address(options: Options) -> Fetching { url_script::read(&options) });
browser::fetched_with!(later, open_import(source: ImportSource, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    dropped_and_pasted::open(source, ticket, on)
});
browser::fetched_with!(trace, fetch_trace() -> traces::TraceReader { traces::read });
browser::fetched_with!(write, fetch_write_raft() -> write_raft::Draw { write_raft::draw });
browser::fetched_with!(write, fetch_tests() -> Pin<Box<dyn Future<Output = ()>>> { Box::pin(write_raft::testing::run()) });

thread_local! {
    static LOADED: Cell<Option<Views>> = const { Cell::new(None) };
}

/// Returns the entry points of the panels and dialogs, or `None` if their code has not been loaded.
pub fn views() -> Option<Views> {
    LOADED.get()
}

/// Loads the code of the panels and dialogs, and their style sheets. Returns `None` if the code cannot be
/// fetched.
pub async fn load(on: &Callback<Msg>) -> Option<Views> {
    if let Some(loaded) = views() {
        return Some(loaded);
    }
    let Some(fetched) = fetch_views().await.ok() else {
        opening::check_outdated(on).await;
        return None;
    };
    // A missing style sheet is not an error: the views still work, unstyled.
    style_sheet::fetch(&[
        "later.css",
        "card.css",
        "course.css",
        "embedded.css",
        "palette.css",
        "views.css",
        "diagram.css",
        "rules.css",
        "practice.css",
        "exercise.css",
        "stage-tools.css",
        "lesson.css",
        "media.css",
        "figure.css",
    ])
    .await;
    LOADED.set(Some(fetched));
    Some(fetched)
}

/// Runs a Web Worker's job: either testing a student's program, or searching for runs that violate a safety
/// property.
pub async fn run_worker() {
    // A search worker that fails to load sends nothing, and the page then searches on its own thread.
    match write_raft::is_test_worker() {
        true => match fetch_tests().await {
            Ok(tests) => tests.await,
            // The page treats a message that it cannot decode as `Report::NotLoaded`.
            Err(_) => browser::worker::tell_page(&JsValue::NULL),
        },
        false => _ = fetch_search().await,
    }
}

/// Loads the script or the exam question that the URL names.
pub fn load_url_script(options: Options, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        match (load(&on).await, read_address(options).await) {
            (Some(_), Ok(reading)) => reading.await,
            _ => OpenStepResult::NotFetched,
        }
    })
}

/// Opens the run or trace in a link or file.
pub fn open(source: ImportSource, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        if views().is_none() {
            let label = if let ImportSource::File(_) = source { text::ARRIVING_FILE } else { text::ARRIVING };
            on.emit(Msg::Progress(ticket.clone(), label, (0, 0)));
        }
        match (load(&on).await, open_import(source, ticket, on).await) {
            (Some(_), Ok(opening)) => opening.await,
            _ => OpenStepResult::NotFetched,
        }
    })
}

/// Loads the trace parser and viewer with their style sheet. Returns `None` if the fetch fails.
pub async fn load_traces() -> Option<traces::TraceReader> {
    let read = fetch_trace().await.ok()?;
    style_sheet::fetch(&["trace.css"]).await;
    Some(read)
}

/// Loads *Write Raft* with its style sheet. Returns `None` if the fetch fails.
pub async fn load_write_raft() -> Option<write_raft::Draw> {
    style_sheet::fetch(&["write/write.css"]).await;
    fetch_write_raft().await.ok()
}

//! The parts of the page's program that are loaded lazily:
//!
//! | part | what is in it | when it is loaded |
//! |---|---|---|
//! | the program | the run that is open, with its past and its safety checks; what shows an election | at once |
//! | `later` | panels, dialogs, scripts and lessons, links and files, the page around this one | when the first picture is drawn, or when it is asked for |
//! | `trace` | what reads and shows traces of other Rafts | with the first of them |
//! | `write` | *Write Raft* and the lab's tests | when its dialog opens |
//! | a language each | the sentences of another language than English | when it is chosen |
//!
//! What is reached only through [`load`], or through a function below that is marked as fetched, lies in `later`:
//! `tools/split.mjs` cuts there. Until it is loaded, [`Loading`](super::loading::Loading) stands in its place.

use super::arrivals::{inbox, traces};
use super::dialogs::{self, DialogProps};
use super::empty_state::EmptyState;
use super::runs::{self, SavedRun};
use super::tools::{Tools, closed, toolbox};
use super::{opening, style_sheet, write_raft};
use crate::page::browser::{self, ImportSource};
use crate::page::learn::orders;
use crate::page::message::order::{Fetching, OrderResult, Ticket};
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

/// What the part `later` makes and draws.
#[derive(Clone, Copy)]
pub struct Views {
    /// The tools of a run that is open: see [`toolbox::tools`].
    pub tools: MakeTools,
    /// The inside of a dialog.
    pub dialog: fn(Dialog, &DialogProps) -> Html,
    /// The runs that this browser keeps; the argument is the one that is open.
    pub stored: fn(Option<&RunId>) -> Rc<[SavedRun]>,
    /// Why no run is open, unless one is being opened. The page in whose frame this one stands is told.
    pub closed: fn(&EmptyState, &Callback<Msg>) -> Option<ScriptProblem>,
}

const VIEWS: Views = Views { tools: toolbox::tools, dialog: dialogs::dialog, stored: runs::stored, closed };

browser::fetched_with!(later, fetch_views() -> Views { VIEWS });
browser::fetched_with!(later, fetch_search() -> () { worker::serve() });
browser::fetched_with!(later, read_address(options: Options) -> Fetching { orders::read(&options) });
browser::fetched_with!(later, open_import(source: ImportSource, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    inbox::open(source, ticket, on)
});
browser::fetched_with!(trace, fetch_trace() -> traces::TraceReader { traces::read });
browser::fetched_with!(write, fetch_write_raft() -> write_raft::Draw { write_raft::draw });
browser::fetched_with!(write, fetch_tests() -> Pin<Box<dyn Future<Output = ()>>> { Box::pin(write_raft::testing::run()) });

thread_local! {
    static LOADED: Cell<Option<Views>> = const { Cell::new(None) };
}

/// The views, once they are loaded.
pub fn views() -> Option<Views> {
    LOADED.get()
}

/// Loads the views, with their style sheets; `None` if they do not come.
pub async fn load(on: &Callback<Msg>) -> Option<Views> {
    if let Some(loaded) = views() {
        return Some(loaded);
    }
    let Some(fetched) = fetch_views().await.ok() else {
        opening::find_out_why(on).await;
        return None;
    };
    // Without them everything works, and looks plain.
    style_sheet::fetch(&[
        "later.css",
        "palette.css",
        "views.css",
        "diagram.css",
        "rules.css",
        "practice.css",
        "media.css",
    ])
    .await;
    LOADED.set(Some(fetched));
    Some(fetched)
}

/// Does what a worker of the browser is for: it tests a student's program, or searches for runs that break.
pub async fn work() {
    // The page hears nothing of a worker that cannot begin: it searches by itself.
    match write_raft::is_tested_here() {
        true => match fetch_tests().await {
            Ok(tests) => tests.await,
            // What is no news says that.
            Err(_) => browser::worker::tell_page(&JsValue::NULL),
        },
        false => _ = fetch_search().await,
    }
}

/// Reads the script or the exam question that the address names.
pub fn addressed(options: Options, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        match (load(&on).await, read_address(options).await) {
            (Some(_), Ok(reading)) => reading.await,
            _ => OrderResult::NotFetched,
        }
    })
}

/// Opens the run or trace in a link or file.
pub fn open(source: ImportSource, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        if views().is_none() {
            let doing = if let ImportSource::File(_) = source { text::ARRIVING_FILE } else { text::ARRIVING };
            on.emit(Msg::Progress(ticket.clone(), doing, (0, 0)));
        }
        match (load(&on).await, open_import(source, ticket, on).await) {
            (Some(_), Ok(opening)) => opening.await,
            _ => OrderResult::NotFetched,
        }
    })
}

/// Loads what reads and shows traces, with its style sheet; `None` if it does not come.
pub async fn load_traces() -> Option<traces::TraceReader> {
    let read = fetch_trace().await.ok()?;
    style_sheet::fetch(&["trace.css"]).await;
    Some(read)
}

/// Loads *Write Raft*; `None` if it does not come.
pub async fn load_write_raft() -> Option<write_raft::Draw> {
    style_sheet::fetch(&["write/write.css"]).await;
    fetch_write_raft().await.ok()
}

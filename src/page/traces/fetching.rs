//! Fetches traces over HTTP: the example, and the one that `raftglass check FILE --open` serves, which is polled while it grows.

use super::reader;
use crate::page::common::dom::fetch;
use crate::page::common::dom::files::{response_file, text_file};
use crate::page::common::message::Msg;
use crate::page::common::message::imports::ImportMsg;
use gloo_timers::future::TimeoutFuture;
use raftglass_text::traces as text;
use std::cell::Cell;
use std::rc::{Rc, Weak};
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, Response, window};
use yew::Callback;

const OK: u16 = 200;
/// The HTTP status with which the CLI's server reports that the trace has not grown since the last poll.
const UNCHANGED: u16 = 204;
/// Interval between two polls, in milliseconds.
const POLL_INTERVAL_MS: u32 = 1_000;

/// A handle to a polling task, which stops when the handle is dropped.
pub type Watch = Rc<()>;

/// Returns the name of the trace that the CLI serves, from the URL's fragment, and whether a test is still
/// writing it. Returns `None` if the fragment names no trace.
pub fn requested_trace() -> Option<(String, bool)> {
    let fragment = window()?.location().hash().ok()?;
    let parse =
        |(prefix, is_growing): (&str, bool)| Some((fragment.strip_prefix(prefix)?.to_owned(), is_growing));
    [("#trace=", false), ("#watch=", true)].into_iter().find_map(parse)
}

/// Opens the trace that the URL names, if any. Returns a handle if the trace is polled for changes.
pub fn open(on: &Callback<Msg>) -> Option<Watch> {
    let (name, is_growing) = requested_trace()?;
    let (on, watch) = (on.clone(), Rc::new(()));
    if is_growing {
        spawn_local(poll(name, on, Rc::downgrade(&watch)));
        return Some(watch);
    }
    spawn_local(async move {
        if let Some((OK, response)) = get("trace?known=0").await
            && let Some(file) = response_file(response, &name).await
        {
            on.emit(ImportMsg::File(file).into());
        }
    });
    None
}

/// Polls a trace and parses it again whenever it has grown, until the HTTP server stops or the handle is
/// dropped.
async fn poll(name: String, on: Callback<Msg>, watch: Weak<()>) {
    let (mut known_bytes, mut notified) = (0, false);
    while watch.strong_count() > 0 {
        match get(&format!("trace?known={known_bytes}")).await {
            Some((OK, response)) => {
                let Some(file) = response_file(response, &name).await else { return };
                known_bytes = file.size() as u32;
                let watched = watch.clone();
                let contents = reader::parse(&file, Rc::new(move |_, _| watched.strong_count() > 0)).await;
                on.emit(ImportMsg::Grown(Cell::new(Some(contents))).into());
            }
            Some((UNCHANGED, _)) if known_bytes == 0 && !notified => {
                notified = true;
                on.emit(Msg::Notice(text::not_written_yet(&name).into()));
            }
            Some((UNCHANGED, _)) => {}
            _ => return,
        }
        TimeoutFuture::new(POLL_INTERVAL_MS).await;
    }
}

/// Fetches the example, a small trace that contains a fault.
pub async fn fetch_example() -> Option<File> {
    text_file(&fetch::text("traces/example.jsonl").await?, "example.jsonl")
}

/// Sends a GET request and returns the HTTP status and the response.
async fn get(url: &str) -> Option<(u16, Response)> {
    let response: Response = JsFuture::from(window()?.fetch_with_str(url)).await.ok()?.dyn_into().ok()?;
    Some((response.status(), response))
}

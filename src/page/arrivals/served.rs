//! Fetches traces over HTTP: the example, and the one that `raftglass check FILE --open` serves, which is polled while it grows.

use super::traces;
use crate::page::message::Msg;
use crate::page::message::arrivals::ArrivalMsg;
use crate::page::message::take_once::TakeOnce;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Array, Uint8Array};
use raftglass_text::traces as words;
use std::rc::{Rc, Weak};
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, Response, window};
use yew::Callback;

const OK: u16 = 200;
/// The status for a trace that has just the `known` number of bytes.
const UNCHANGED: u16 = 204;
/// The pause between two polls, in milliseconds.
const PAUSE: u32 = 1_000;

/// Polling stops when this is dropped.
pub type Watch = Rc<()>;

/// The name of the served trace in the address, and whether a test still writes it.
pub fn requested() -> Option<(String, bool)> {
    let fragment = window()?.location().hash().ok()?;
    let named = |(form, grows): (&str, bool)| Some((fragment.strip_prefix(form)?.to_owned(), grows));
    [("#trace=", false), ("#watch=", true)].into_iter().find_map(named)
}

/// Opens the trace that the address names, if it names one.
pub fn open(on: &Callback<Msg>) -> Option<Watch> {
    let (name, grows) = requested()?;
    let (on, watch) = (on.clone(), Rc::new(()));
    if grows {
        spawn_local(poll(name, on, Rc::downgrade(&watch)));
        return Some(watch);
    }
    spawn_local(async move {
        if let Some((OK, response)) = get("trace?known=0").await
            && let Some(file) = to_file(response, &name).await
        {
            on.emit(ArrivalMsg::File(file).into());
        }
    });
    None
}

/// Parses a trace again whenever it has grown, until the server is gone.
async fn poll(name: String, on: Callback<Msg>, watch: Weak<()>) {
    let (mut known_bytes, mut notified) = (0, false);
    while watch.strong_count() > 0 {
        match get(&format!("trace?known={known_bytes}")).await {
            Some((OK, response)) => {
                let Some(file) = to_file(response, &name).await else { return };
                known_bytes = file.size() as u32;
                let watched = watch.clone();
                let contents = traces::parse(&file, Rc::new(move |_, _| watched.strong_count() > 0)).await;
                on.emit(ArrivalMsg::Grown(TakeOnce::new(contents)).into());
            }
            Some((UNCHANGED, _)) if known_bytes == 0 && !notified => {
                notified = true;
                on.emit(Msg::Notice(words::not_written_yet(&name)));
            }
            Some((UNCHANGED, _)) => {}
            _ => return,
        }
        TimeoutFuture::new(PAUSE).await;
    }
}

/// A small trace with a mistake in it.
pub async fn example() -> Option<File> {
    let (_, response) = get("traces/example.jsonl").await.filter(|(_, response)| response.ok())?;
    to_file(response, "example.jsonl").await
}

/// The response with its HTTP status.
async fn get(url: &str) -> Option<(u16, Response)> {
    let response: Response = JsFuture::from(window()?.fetch_with_str(url)).await.ok()?.dyn_into().ok()?;
    Some((response.status(), response))
}

async fn to_file(response: Response, name: &str) -> Option<File> {
    let bytes = Uint8Array::new(&JsFuture::from(response.array_buffer().ok()?).await.ok()?);
    File::new_with_buffer_source_sequence(&Array::of1(&bytes), name).ok()
}

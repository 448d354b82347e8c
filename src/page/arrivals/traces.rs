//! Parses and judges a file that may be a trace, without blocking the page. The parser is loaded lazily.

use super::notes_view::NotesView;
use super::trace_view::TraceView;
use crate::page::browser::{ProgressCallback, pause};
use crate::page::lazy;
use crate::page::message::arrivals::Contents;
use js_sys::{Date, Uint8Array};
use raftglass_run::share::is_foreign;
use raftglass_text::traces as words;
use raftglass_trace::{File, Judgement, MAX_TRACE_BYTES, Unreadable};
use std::cell::Cell;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::task::Poll;
use wasm_bindgen_futures::JsFuture;

/// Takes the file's bytes and its name.
pub type TraceReader = fn(Vec<u8>, String, ProgressCallback) -> Pin<Box<dyn Future<Output = Contents>>>;

/// The longest work between two yields to the browser, in milliseconds.
const SLICE: f64 = 12.0;
/// The progress bar's maximum: half of it is parsing, half judging.
const ALL: usize = 1_000;

/// Loads the parser and parses a file. `is_continuation` gets the progress, and cancels by returning `false`.
pub async fn parse(file: &web_sys::File, goes_on: ProgressCallback) -> Contents {
    if file.size() > MAX_TRACE_BYTES as f64 {
        return Contents::Unreadable(words::not_read(Unreadable::TooLarge));
    }
    let Ok(bytes) = JsFuture::from(file.array_buffer()).await else { return Contents::NoTrace };
    let Some(read) = lazy::load_traces().await else { return Contents::NotFetched };
    read(Uint8Array::new(&bytes).to_vec(), file.name(), goes_on).await
}

/// The entry point of the lazily loaded part.
pub fn read(
    bytes: Vec<u8>,
    name: String,
    goes_on: ProgressCallback,
) -> Pin<Box<dyn Future<Output = Contents>>> {
    Box::pin(async move {
        let done = Cell::new(0);
        let mut work = pin!(parse_and_judge(&bytes, &done));
        let read = poll_fn(|context| {
            if !goes_on(done.get() as u64, ALL as u64) {
                return Poll::Ready(None);
            }
            work.as_mut().poll(context).map(Some)
        });
        match read.await {
            None => Contents::Cancelled,
            Some(Ok((File::Trace(trace), judgements))) => {
                Contents::Trace(Box::new(TraceView::new(name, trace, judgements)))
            }
            Some(Ok((File::Notes(notes), _))) => {
                Contents::Notes(notes.clone(), Box::new(NotesView::new(name, notes)))
            }
            Some(Err(Unreadable::NoTrace)) if is_foreign(&bytes) => Contents::Foreign,
            Some(Err(Unreadable::NoTrace)) => Contents::NoTrace,
            Some(Err(why)) => Contents::Unreadable(words::not_read(why)),
        }
    })
}

/// Parses and judges in slices of at most a frame, and writes the progress to `done`.
async fn parse_and_judge(bytes: &[u8], done: &Cell<usize>) -> Result<(File, Vec<Judgement>), Unreadable> {
    let mut since = Date::now();
    let mut yield_if_due = async || {
        if Date::now() - since > SLICE {
            pause().await;
            since = Date::now();
        }
    };
    let mut reading = async |line: usize, lines: usize| {
        done.set(ALL / 2 * line / lines.max(1));
        yield_if_due().await;
    };
    let file = File::read_in_pieces(bytes, &mut reading).await?;
    let File::Trace(trace) = &file else { return Ok((file, Vec::new())) };
    let events: usize = trace.tests.iter().map(|test| test.events.len()).sum();
    let (mut before, mut judgements) = (0, Vec::new());
    for test in &trace.tests {
        let mut judging = async |part: usize, parts: usize| {
            let judged = before + test.events.len() * part / parts.max(1);
            done.set(ALL / 2 + ALL / 2 * judged / events.max(1));
            yield_if_due().await;
        };
        judgements.push(test.judge_in_pieces(&mut judging).await);
        before += test.events.len();
    }
    Ok((file, judgements))
}

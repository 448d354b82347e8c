//! Parses and checks a file that may be a trace, without blocking the page. The parser is loaded lazily.

use super::log_output_view::NotesView;
use super::report::TraceView;
use crate::page::common::browser::{ProgressCallback, yield_now};
use crate::page::common::chunks::fetched_with;
use crate::page::common::dom::{site_file, style_sheet};
use crate::page::common::message::imports::ParsedFile;
use js_sys::{Date, Uint8Array};
use raftglass_run::share::{is_foreign, resembles_script};
use raftglass_text::traces::not_read;
use raftglass_trace::{File, Judgement, MAX_TRACE_BYTES, Unreadable};
use raftglass_view::traces::oversized_file_error;
use std::cell::Cell;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::task::Poll;
use wasm_bindgen_futures::JsFuture;

/// A function that parses and checks a trace, given the file's bytes, its name and a progress callback.
type TraceReader = fn(Vec<u8>, String, ProgressCallback) -> Pin<Box<dyn Future<Output = ParsedFile>>>;

fetched_with!(trace, fetch_trace() -> TraceReader { read });

/// Maximum time between two yields to the browser, in milliseconds.
const SLICE_MS: f64 = 12.0;
/// The progress bar's maximum. The first half is for parsing, the second for checking.
const PROGRESS_MAX: usize = 1_000;

/// Loads the trace parser and parses a file. `on_progress` receives the progress, and cancels by returning
/// `false`.
pub async fn parse(file: &web_sys::File, on_progress: ProgressCallback) -> ParsedFile {
    // One byte beyond the limit shows that the trace is longer.
    let Ok(beginning) = file.slice_with_i32_and_i32(0, MAX_TRACE_BYTES as i32 + 1) else {
        return ParsedFile::NotATrace;
    };
    let Ok(bytes) = JsFuture::from(beginning.array_buffer()).await else { return ParsedFile::NotATrace };
    let (Some(read), Some(())) = (fetch_trace().await.ok(), style_sheet::fetch(&["trace.css"]).await) else {
        site_file::report_failure();
        return ParsedFile::NotFetched;
    };
    read(Uint8Array::new(&bytes).to_vec(), file.name(), on_progress).await
}

/// Parses and checks a trace, or a file of log output or tester annotations, and creates its viewer. This is
/// the entry point of the lazily loaded `trace` chunk.
fn read(
    bytes: Vec<u8>,
    name: String,
    on_progress: ProgressCallback,
) -> Pin<Box<dyn Future<Output = ParsedFile>>> {
    Box::pin(async move {
        let done = Cell::new(0);
        let mut work = pin!(create_viewer(&bytes, name, &done));
        let read = poll_fn(|context| {
            if !on_progress(done.get() as u64, PROGRESS_MAX as u64) {
                return Poll::Ready(None);
            }
            work.as_mut().poll(context).map(Some)
        });
        read.await.unwrap_or(ParsedFile::Cancelled)
    })
}

async fn create_viewer(bytes: &[u8], name: String, done: &Cell<usize>) -> ParsedFile {
    match parse_and_judge(bytes, done).await {
        Ok((File::Trace(trace), judgements)) => {
            ParsedFile::Trace(Box::new(TraceView::new(name, trace, judgements, &mut yielding()).await))
        }
        Ok((File::Notes(notes), _)) => {
            ParsedFile::Notes(notes.clone(), Box::new(NotesView::new(name, notes)))
        }
        Err(Unreadable::NoTrace) if is_foreign(bytes) => ParsedFile::UnknownFormat,
        Err(Unreadable::NoTrace | Unreadable::NotText) => ParsedFile::NotATrace,
        Err(Unreadable::Line(_)) if resembles_script(bytes) => ParsedFile::NotATrace,
        Err(error @ Unreadable::Line(_)) => ParsedFile::Unreadable(not_read(error)),
        Err(error) => ParsedFile::Unreadable(oversized_file_error(&name, bytes, error)),
    }
}

/// Returns a function that yields to the browser once in each [`SLICE_MS`].
fn yielding() -> impl AsyncFnMut() {
    let mut last_yield = Date::now();
    async move || {
        if Date::now() - last_yield > SLICE_MS {
            yield_now().await;
            last_yield = Date::now();
        }
    }
}

/// Parses and checks a file, yielding to the browser within each frame. Writes the progress to `done`, from 0
/// to `PROGRESS_MAX`. Returns the file and the verdict on each of its tests.
pub async fn parse_and_judge(bytes: &[u8], done: &Cell<usize>) -> Result<(File, Vec<Judgement>), Unreadable> {
    let mut yield_if_due = yielding();
    let mut reading = async |line: usize, lines: usize| {
        done.set(PROGRESS_MAX / 2 * line / lines.max(1));
        yield_if_due().await;
    };
    let file = File::read_in_pieces(bytes, &mut reading).await?;
    let File::Trace(trace) = &file else { return Ok((file, Vec::new())) };
    let events: usize = trace.tests.iter().map(|test| test.events.len()).sum();
    let (mut events_done, mut judgements) = (0, Vec::new());
    for test in &trace.tests {
        let mut judging = async |part: usize, parts: usize| {
            let judged = events_done + test.events.len() * part / parts.max(1);
            done.set(PROGRESS_MAX / 2 + PROGRESS_MAX / 2 * judged / events.max(1));
            yield_if_due().await;
        };
        let mut judgement = test.judge_in_pieces(&mut judging).await;
        judgement.follow_report(test);
        judgements.push(judgement);
        events_done += test.events.len();
    }
    Ok((file, judgements))
}

//! Parses and checks a file that may be a trace, without blocking the page. The parser is loaded lazily.

use super::log_output_view::NotesView;
use super::report::TraceView;
use crate::page::common::browser::ProgressCallback;
use crate::page::common::chunks::fetched_with;
use crate::page::common::dom::files::bytes_of;
use crate::page::common::dom::{site_file, style_sheet};
use crate::page::common::job::{Job, Progress};
use crate::page::common::message::imports::ParsedFile;
use raftglass_run::share::{is_foreign, resembles_script};
use raftglass_text::traces::not_read;
use raftglass_trace::{File, Judgement, MAX_TRACE_BYTES, Unreadable};
use raftglass_view::traces::oversized_file_error;
use std::pin::Pin;

/// A function that parses and checks a trace, given the file's bytes, its name and a progress callback.
type TraceReader = fn(Vec<u8>, String, ProgressCallback) -> Pin<Box<dyn Future<Output = ParsedFile>>>;

fetched_with!(trace, fetch_trace() -> TraceReader { read });

/// Maximum time between two yields to the browser, in milliseconds.
pub const SLICE_MS: f64 = 12.0;
/// The progress bar's maximum. The first half is for parsing, the second for checking.
const PROGRESS_MAX: usize = 1_000;

/// Loads the trace parser and parses a file. `on_progress` receives the progress, and cancels by returning
/// `false`.
pub async fn parse(file: &web_sys::File, on_progress: ProgressCallback) -> ParsedFile {
    // One byte beyond the limit shows that the trace is longer.
    let Ok(beginning) = file.slice_with_i32_and_i32(0, MAX_TRACE_BYTES as i32 + 1) else {
        return ParsedFile::NotATrace;
    };
    let Some(bytes) = bytes_of(&beginning).await else { return ParsedFile::NotATrace };
    let (Some(read), Some(())) = (fetch_trace().await.ok(), style_sheet::fetch(&["trace.css"]).await) else {
        site_file::report_failure();
        return ParsedFile::NotFetched;
    };
    read(bytes, file.name(), on_progress).await
}

/// Parses and checks a trace, or a file of log output or tester annotations, and creates its viewer. This is
/// the entry point of the lazily loaded `trace` chunk.
fn read(
    bytes: Vec<u8>,
    name: String,
    on_progress: ProgressCallback,
) -> Pin<Box<dyn Future<Output = ParsedFile>>> {
    let job = Job::new(async move |progress: Progress| create_viewer(&bytes, name, &progress).await);
    let reading = job.with_slice_ms(SLICE_MS).run(move |done| on_progress(done as u64, PROGRESS_MAX as u64));
    Box::pin(async { reading.await.unwrap_or(ParsedFile::Cancelled) })
}

async fn create_viewer(bytes: &[u8], name: String, progress: &Progress) -> ParsedFile {
    match parse_and_judge(bytes, progress).await {
        Ok((File::Trace(trace), judgements)) => {
            let mut pause = async || progress.pause(PROGRESS_MAX, PROGRESS_MAX).await;
            ParsedFile::Trace(Box::new(TraceView::new(name, trace, judgements, &mut pause).await))
        }
        Ok((File::Notes(notes), _)) => {
            ParsedFile::Notes(notes.clone(), Box::new(NotesView::new(name, notes)))
        }
        Err(Unreadable::NoTrace) if is_foreign(bytes) => ParsedFile::UnknownFormat,
        Err(Unreadable::NoTrace | Unreadable::NotText) => ParsedFile::NotATrace,
        Err(Unreadable::Line(_)) if resembles_script(bytes) => ParsedFile::NotATrace,
        Err(error @ (Unreadable::Line(_) | Unreadable::Damaged)) => ParsedFile::Unreadable(not_read(error)),
        Err(error) => ParsedFile::Unreadable(oversized_file_error(&name, bytes, error)),
    }
}

/// Parses and checks a file, as the work of a [`Job`]. Returns the file and the verdict on each of its tests.
pub async fn parse_and_judge(
    bytes: &[u8],
    progress: &Progress,
) -> Result<(File, Vec<Judgement>), Unreadable> {
    let pause = async |done| progress.pause(done, PROGRESS_MAX).await;
    let mut reading = async |line: usize, lines: usize| pause(PROGRESS_MAX / 2 * line / lines.max(1)).await;
    let file = File::read_in_pieces(bytes, &mut reading).await?;
    let File::Trace(trace) = &file else { return Ok((file, Vec::new())) };
    let events: usize = trace.tests.iter().map(|test| test.events.len()).sum();
    let (mut events_done, mut judgements) = (0, Vec::new());
    for test in &trace.tests {
        let mut judging = async |part: usize, parts: usize| {
            let judged = events_done + test.events.len() * part / parts.max(1);
            pause(PROGRESS_MAX / 2 + PROGRESS_MAX / 2 * judged / events.max(1)).await;
        };
        let mut judgement = test.judge_in_pieces(&mut judging).await;
        judgement.follow_report(test);
        judgements.push(judgement);
        events_done += test.events.len();
    }
    Ok((file, judgements))
}

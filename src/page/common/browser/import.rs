//! Reads runs from links and from dropped or chosen files, in slices, and saves an imported run in the browser.

use super::lock::{Locked, TabLock, lock};
use super::page_session::{
    EVENTS_PER_SLICE, HEADROOM, PageSession, ProgressCallback, new_run_id, remember_as_last,
};
use super::task_runs::new_task_run_id;
use super::web_storage::WebStorage;
use super::{rescue, wait};
use crate::page::common::dom::files::bytes_of;
use js_sys::Reflect;
use raftglass_node::store::StorageError;
use raftglass_run::RunId;
use raftglass_run::share::{
    FromFile, Import, MAX_FILE_BYTES, ShareError, from_file, from_fragment, script_in_file,
    script_in_fragment,
};
use raftglass_script::script::Script;
use wasm_bindgen::JsCast as _;
use web_sys::File;

/// The source of an imported run.
#[derive(Clone, Debug)]
pub enum ImportSource {
    Fragment(String),
    File(File),
}

/// The JavaScript global in which `www/boot.js` stores a file that was dropped before the application
/// started.
const EARLY_FILE_GLOBAL: &str = "raftglassFile";

/// Returns the file that was dropped before the application started, if any.
#[must_use]
pub fn early_file() -> Option<File> {
    Reflect::get(&js_sys::global(), &EARLY_FILE_GLOBAL.into()).ok()?.dyn_into().ok()
}

/// Removes and returns [`early_file`]. From then on, the application handles drops itself.
#[must_use]
pub fn take_early_file() -> Option<File> {
    let file = early_file();
    Reflect::delete_property(&js_sys::global(), &EARLY_FILE_GLOBAL.into()).ok();
    file
}

/// Imports a run from a link or file into memory, yielding to the browser between slices. Returns `None` if
/// the callback cancels the import.
///
/// # Errors
/// Returns a [`ShareError`] if the link or file cannot be read or replayed.
pub async fn import(
    source: ImportSource,
    on_progress: ProgressCallback,
) -> Result<Option<Box<PageSession>>, ShareError> {
    let (contents, script) = decode(source).await?;
    let mut importer = Import::new(contents)?;
    loop {
        let (done, total) = importer.progress();
        if !on_progress(done, total) {
            return Ok(None);
        }
        wait::yield_now().await;
        match importer.advance(EVENTS_PER_SLICE)? {
            Err(remaining) => importer = remaining,
            Ok(reopened) => {
                // The import may have been cancelled during its last slice.
                if !on_progress(total, total) {
                    return Ok(None);
                }
                let mut session = PageSession::shared(reopened).ok_or(ShareError::NoSetup)?;
                session.set_imported_script(script);
                rescue::watch(session.record_text());
                return Ok(Some(Box::new(session)));
            }
        }
    }
}

/// Decodes the run or script in a link or file. Also returns the script that produced the run, if that is
/// more than a plain run.
async fn decode(source: ImportSource) -> Result<(FromFile, Option<Script>), ShareError> {
    match source {
        ImportSource::Fragment(fragment) => {
            let run = from_fragment(&fragment).ok_or(ShareError::NotALink)??;
            Ok((FromFile::Run(Box::new(run)), script_in_fragment(&fragment)))
        }
        ImportSource::File(file) if file.size() > MAX_FILE_BYTES as f64 => Err(ShareError::TooLarge),
        ImportSource::File(file) => {
            let bytes = bytes_of(&file).await.ok_or(ShareError::NotRead)?;
            let contents = from_file(&bytes)?;
            let script = match &contents {
                FromFile::Script(script) => Some(script.clone()).filter(Script::is_for_readers),
                FromFile::Run(_) => script_in_file(&bytes),
            };
            Ok((contents, script))
        }
    }
}

/// A new, locked run ID in localStorage under which an imported run can be saved.
pub struct RunSlot {
    storage: WebStorage,
    run: RunId,
    permit: TabLock,
}

impl RunSlot {
    /// Generates the ID of a task's run or of an own run, and acquires its lock.
    ///
    /// # Errors
    /// Returns a [`StorageError`] if localStorage is unavailable.
    pub async fn new(is_of_task: bool) -> Result<RunSlot, StorageError> {
        let (storage, run) =
            (WebStorage::local()?, if is_of_task { new_task_run_id() } else { new_run_id() });
        match lock(&run, &storage).await {
            Locked::Here(permit) => Ok(RunSlot { storage, run, permit }),
            // No other tab can hold the lock of a new ID.
            Locked::Elsewhere => Err(StorageError::Blocked),
        }
    }

    /// Saves the run and makes it the one that the next visit opens. Returns `None` on success, and the
    /// storage error if the run does not fit.
    pub fn keep(self, session: &mut PageSession) -> Option<StorageError> {
        let RunSlot { storage, run, permit } = self;
        session.set_headroom(HEADROOM);
        let error = session.keep(storage, run, Box::new(permit));
        session.run().into_iter().for_each(remember_as_last);
        error
    }
}

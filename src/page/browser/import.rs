//! Reads runs from links and from dropped or chosen files, in slices, and saves an imported run in the browser.

use super::lock::{Locked, TabLock, lock};
use super::page_session::{PageSession, ProgressCallback, SLICE, new_run, remember};
use super::web_storage::WebStorage;
use super::{rescue, wait};
use js_sys::{Reflect, Uint8Array};
use raftglass_node::store::StorageError;
use raftglass_run::RunId;
use raftglass_run::share::{
    FromFile, Import, MAX_FILE_BYTES, ShareError, from_file, from_fragment, has_narration, script_in_file,
    script_in_fragment,
};
use raftglass_script::script::Script;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// The source of an imported run.
#[derive(Clone, Debug)]
pub enum ImportSource {
    Fragment(String),
    File(File),
}

/// The global in which `www/boot.js` holds a file that was dropped before the program handles drops.
const EARLY_FILE: &str = "raftglassFile";

/// The file that was dropped before the program handled drops.
#[must_use]
pub fn early_file() -> Option<File> {
    Reflect::get(&js_sys::global(), &EARLY_FILE.into()).ok()?.dyn_into().ok()
}

/// Takes [`early_file`]; from then on the program handles drops.
#[must_use]
pub fn take_early_file() -> Option<File> {
    let file = early_file();
    Reflect::delete_property(&js_sys::global(), &EARLY_FILE.into()).ok();
    file
}

/// Imports a run into memory; `None` if the callback cancelled it.
///
/// # Errors
/// [`ShareError`].
pub async fn import(
    source: ImportSource,
    on_progress: ProgressCallback,
) -> Result<Option<Box<PageSession>>, ShareError> {
    let (contents, script) = contents(source).await?;
    let mut opening = Import::new(contents)?;
    loop {
        let (done, all) = opening.progress();
        if !on_progress(done, all) {
            return Ok(None);
        }
        wait::pause().await;
        match opening.advance(SLICE)? {
            Err(left) => opening = left,
            Ok(reopened) => {
                // It may have been stopped in its last slice.
                if !on_progress(all, all) {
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

/// Decodes the link or file. The script that made the run comes with it if it has notes for readers.
async fn contents(source: ImportSource) -> Result<(FromFile, Option<Script>), ShareError> {
    match source {
        ImportSource::Fragment(fragment) => {
            let run = from_fragment(&fragment).ok_or(ShareError::NotALink)??;
            Ok((FromFile::Run(Box::new(run)), script_in_fragment(&fragment)))
        }
        ImportSource::File(file) if file.size() > MAX_FILE_BYTES as f64 => Err(ShareError::TooLarge),
        ImportSource::File(file) => {
            let bytes = JsFuture::from(file.array_buffer()).await.map_err(|_| ShareError::NotRead)?;
            let bytes = Uint8Array::new(&bytes).to_vec();
            let contents = from_file(&bytes)?;
            let script = match &contents {
                FromFile::Script(script) => Some(script.clone()).filter(has_narration),
                FromFile::Run(_) => script_in_file(&bytes),
            };
            Ok((contents, script))
        }
    }
}

/// A new name in localStorage, with its lock, under which an imported run can be saved.
#[derive(Debug)]
pub struct RunSlot {
    storage: WebStorage,
    run: RunId,
    permit: TabLock,
}

impl RunSlot {
    /// # Errors
    /// [`StorageError`] where the storage cannot be used.
    pub async fn new() -> Result<RunSlot, StorageError> {
        let (storage, run) = (WebStorage::local()?, new_run());
        match lock(&run, &storage).await {
            Locked::Here(permit) => Ok(RunSlot { storage, run, permit }),
            // No tab can hold a new name.
            Locked::Elsewhere => Err(StorageError::Blocked),
        }
    }

    /// Saves the run, and makes it the one that the next visit opens. Returns the error if it does not fit.
    pub fn keep(self, session: &mut PageSession) -> Option<StorageError> {
        let RunSlot { mut storage, run, permit } = self;
        let refused = session.keep(storage.clone(), run, Box::new(permit));
        if let Some(run) = session.run() {
            remember(&mut storage, run);
        }
        refused
    }
}

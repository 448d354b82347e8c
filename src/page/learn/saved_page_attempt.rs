//! Remembers which attempt at the task of a saved page was last worked on. Each tab has an attempt of its own.

use crate::page::common::browser::{WebStorage, failed_writes};
use crate::page::common::dom::{single_file, url};
use raftglass_node::store::Storage as _;
use raftglass_run::RunId;
use raftglass_text as text;

fn key() -> Option<String> {
    url::saved_task()?;
    Some(format!("raftglass/page/{}", single_file::field("id")?))
}

/// Returns the run that opening this page resumes.
pub fn last() -> Option<RunId> {
    RunId::new(&WebStorage::local().ok()?.get(&key()?)?)
}

/// Records that the student has worked in `run`. Opening or reloading a tab is not work.
pub fn remember(run: &RunId) {
    if let Some(key) = key() {
        let result = WebStorage::local().and_then(|mut storage| storage.set(&key, &run.to_string().into()));
        failed_writes::check(result, text::PROGRESS_NOT_SAVED);
    }
}

//! Keeps the runs of tasks (lessons, challenges, exam questions, the rules) apart from the user's own runs.
//! Only an own run is the last run, which a visit resumes.

use super::failed_writes;
use super::preferences::preference;
use super::random::random_bits;
use super::run_metadata::{LAST_USED_KEY, run_note, set_run_note};
use super::web_storage::WebStorage;
use raftglass_run::{self as run, RunId};
use raftglass_text as text;
use raftglass_view::learn::platform::{CLOSED_SUFFIX, RunNotes};
use std::sync::Arc;

#[must_use]
pub fn new_task_run_id() -> RunId {
    RunId::of_task(random_bits())
}

/// The browser's storage and clock, for the logic of tasks.
pub struct Browser;

impl RunNotes for Browser {
    fn note(&self, run: &RunId, key: &str) -> Option<String> {
        run_note(run, key)
    }

    fn set_note(&self, run: &RunId, key: &str, value: &str) {
        set_run_note(run, key, value);
    }

    fn preference(&self, name: &str) -> Option<Arc<str>> {
        preference(name)
    }
}

/// Returns whether a run belongs to a task. Those of earlier releases are recognized by their stored task.
#[must_use]
pub fn is_task_run(run: &RunId) -> bool {
    run.is_of_task() || Browser.stored_task(run).is_some()
}

/// Repairs the last run if an earlier release has left that of a task there: the most recently used own run
/// takes its place. Returns the task's run if the task was still open and can be resumed without a URL.
pub fn take_last_task() -> Option<RunId> {
    let mut storage = WebStorage::local().ok()?;
    let last = run::last(&storage).filter(is_task_run)?;
    let is_own = |run: &RunId| run.is_generated() && !run.is_of_script() && !is_task_run(run);
    // The times have the same number of digits, so they compare as text.
    match run::run_names(&storage).into_iter().filter(is_own).max_by_key(|run| run_note(run, LAST_USED_KEY)) {
        Some(own) => failed_writes::check(run::remember(&mut storage, &own), text::RUN_DETAILS_NOT_SAVED),
        None => run::forget_last(&mut storage).ok()?,
    }
    let task = Browser.stored_task(&last)?;
    let is_custom = task.starts_with('@');
    (last.is_generated() && !is_custom && !task.ends_with(CLOSED_SUFFIX)).then_some(last)
}

//! Keeps the runs of tasks (lessons, challenges, exam questions, the rules) apart from the user's own runs.
//! Only an own run is the last run, which a visit resumes.

use super::failed_writes;
use super::preferences::preference;
use super::random::random_bits;
use super::run_metadata::{LAST_USED_KEY, run_note, set_run_note};
use super::web_storage::WebStorage;
use raftglass_run::{self as run, RunId};
use raftglass_text as text;

/// The metadata key under which a run's task is stored.
pub const TASK_KEY: &str = "task";
/// The suffix that marks a stored task as closed. The task is kept for its title in the list of runs.
pub const CLOSED_SUFFIX: &str = " over";

/// The preference keys under which earlier releases stored each run's lesson, question or challenge, as
/// space-separated `RUN=TASK` pairs. They are read but never written.
const LEGACY_KEYS: [&str; 3] = ["lesson-runs", "practice-runs", "challenge-runs"];

#[must_use]
pub fn new_task_run_id() -> RunId {
    RunId::of_task(random_bits())
}

/// Returns the text of the task that is stored with a run, if any.
#[must_use]
pub fn stored_task(run: &RunId) -> Option<String> {
    run_note(run, TASK_KEY).or_else(|| {
        let prefix = format!("{run}=");
        let find =
            |key| Some(preference(key)?.split(' ').find_map(|pair| pair.strip_prefix(&prefix))?.into());
        LEGACY_KEYS.into_iter().find_map(find)
    })
}

/// Marks the task that is stored with a run as closed, so that opening the run does not resume it.
pub fn close_task(run: &RunId) {
    if let Some(task) = stored_task(run).filter(|task| !task.ends_with(CLOSED_SUFFIX)) {
        set_run_note(run, TASK_KEY, &format!("{task}{CLOSED_SUFFIX}"));
    }
}

/// Returns whether a run belongs to a task. Those of earlier releases are recognized by their stored task.
#[must_use]
pub fn is_task_run(run: &RunId) -> bool {
    run.is_of_task() || stored_task(run).is_some()
}

/// Repairs the last run if an earlier release has left that of a task there: the most recently used own run
/// takes its place. Returns the task's run if the task was still open and can be resumed without a URL.
pub fn take_last_task() -> Option<RunId> {
    let mut storage = WebStorage::local().ok()?;
    let last = run::last(&storage).filter(is_task_run)?;
    let is_own = |run: &RunId| run.is_generated() && !run.is_of_script() && !is_task_run(run);
    // The times have the same number of digits, so they compare as text.
    match run::run_names(&storage).into_iter().filter(is_own).max_by_key(|run| run_note(run, LAST_USED_KEY)) {
        Some(own) => failed_writes::check(run::try_remember(&mut storage, &own), text::RUN_DETAILS_NOT_SAVED),
        None => run::forget_last(&mut storage).ok()?,
    }
    let task = stored_task(&last)?;
    let is_custom = task.starts_with('@');
    (last.is_generated() && !is_custom && !task.ends_with(CLOSED_SUFFIX)).then_some(last)
}

//! Stores the learner's progress in localStorage, and with each saved run its task (lesson, challenge or exam
//! question).

use crate::page::common::browser;
use crate::page::common::browser::task_runs::{CLOSED_SUFFIX, TASK_KEY, stored_task};
use raftglass_practice::Learner;
use raftglass_run::RunId;
use raftglass_view::learn::progress::Progress;
use raftglass_view::learn::task::TaskNote;

/// The preference key of [`Progress`], the progress in lessons and challenges. Links and tabs with older
/// versions expect it to be separate from that of exam questions.
const PROGRESS_KEY: &str = "lessons";
/// The preference key of [`Learner`], the results of exam questions.
const LEARNER_KEY: &str = "practice";

/// Returns whether any progress is stored. Unlike [`progress`], this needs no code of the course.
pub fn has_progress() -> bool {
    browser::preference(PROGRESS_KEY).is_some()
}

/// Loads the learner's progress in lessons and challenges.
pub fn progress() -> Progress {
    Progress::read(&browser::preference(PROGRESS_KEY).unwrap_or_default())
}

pub fn update_progress(change: impl FnOnce(&mut Progress)) {
    let mut progress = progress();
    change(&mut progress);
    browser::save_progress(PROGRESS_KEY, &progress.to_string());
}

/// Loads the learner's results in exam questions.
pub fn learner() -> Learner {
    Learner::read(&browser::preference(LEARNER_KEY).unwrap_or_default())
}

pub fn update_learner(change: impl FnOnce(&mut Learner)) {
    let mut learner = learner();
    change(&mut learner);
    browser::save_progress(LEARNER_KEY, &learner.to_string());
}

pub fn save_task(run: &RunId, task: &TaskNote) {
    browser::set_run_note(run, TASK_KEY, &task.to_string());
}

/// Returns the task that is stored with a run, or `None` if there is none or it is closed.
pub fn open_task(run: &RunId) -> Option<TaskNote> {
    TaskNote::read(&stored_task(run).filter(|text| !text.ends_with(CLOSED_SUFFIX))?)
}

/// Returns the task that is stored with a run, closed or not.
pub fn task_of(run: &RunId) -> Option<TaskNote> {
    TaskNote::read(stored_task(run)?.trim_end_matches(CLOSED_SUFFIX))
}

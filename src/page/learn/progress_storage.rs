//! The learner's progress in localStorage, and beside each saved run the task that is open in it.

use crate::page::browser;
use raftglass_practice::{Learner, Series};
use raftglass_run::RunId;
use raftglass_view::learn::progress::{Progress, TaskNote};

/// The key of [`Progress`]. Links and tabs with older versions expect it apart from exam questions.
const PROGRESS: &str = "lessons";
/// The key of [`Learner`]: how exam questions went.
const LEARNER: &str = "practice";

/// The key of the [`TaskNote`] beside a run.
const TASK: &str = "task";
/// The suffix of a finished task's note. The note stays, for the title in the list of runs.
const OVER: &str = " over";

/// The keys of earlier versions, with `RUN=TASK` for each run. Only read.
const LEGACY_KEYS: [&str; 3] = ["lesson-runs", "practice-runs", "challenge-runs"];

pub fn progress() -> Progress {
    Progress::read(&browser::preference(PROGRESS).unwrap_or_default())
}

pub fn update_progress(change: impl FnOnce(&mut Progress)) {
    let mut progress = progress();
    change(&mut progress);
    browser::set_preference(PROGRESS, &progress.to_string());
}

pub fn learner() -> Learner {
    Learner::read(&browser::preference(LEARNER).unwrap_or_default())
}

pub fn update_learner(change: impl FnOnce(&mut Learner)) {
    let mut learner = learner();
    change(&mut learner);
    browser::set_preference(LEARNER, &learner.to_string());
}

pub fn save_task(run: &RunId, task: &TaskNote) {
    browser::set_run_note(run, TASK, &task.to_string());
}

pub fn finish_task(run: &RunId) {
    if let Some(task) = open_task(run) {
        browser::set_run_note(run, TASK, &format!("{task}{OVER}"));
    }
}

/// The task of a run, unless it is finished.
pub fn open_task(run: &RunId) -> Option<TaskNote> {
    TaskNote::read(&note_text(run).filter(|text| !text.ends_with(OVER))?)
}

/// The title of a run's lesson or challenge, finished or not.
pub fn title_of(run: &RunId) -> Option<String> {
    TaskNote::read(note_text(run)?.trim_end_matches(OVER))?.title()
}

fn note_text(run: &RunId) -> Option<String> {
    let legacy = || {
        LEGACY_KEYS.into_iter().filter_map(browser::preference).find_map(|list| {
            let mut notes = list.split(' ').filter_map(|note| note.split_once('='));
            notes.find(|(name, _)| *name == run.to_string()).map(|(_, task)| task.to_owned())
        })
    };
    browser::run_note(run, TASK).or_else(legacy)
}

/// The unfinished series of exam questions in a run, and its length.
pub fn questions_in(run: &RunId) -> Option<(Series, usize)> {
    match open_task(run)? {
        TaskNote::Questions(series, length) => Some((series, length)),
        _ => None,
    }
}

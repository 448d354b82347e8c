//! Stores the learner's progress in localStorage, and with each saved run its task (lesson, challenge or exam
//! question).

use crate::page::browser;
use raftglass_practice::{Learner, Series};
use raftglass_run::RunId;
use raftglass_view::learn::progress::{Progress, TaskNote};

/// The preference key of [`Progress`], the progress in lessons and challenges. Links and tabs with older
/// versions expect it to be separate from that of exam questions.
const PROGRESS_KEY: &str = "lessons";
/// The preference key of [`Learner`], the results of exam questions.
const LEARNER_KEY: &str = "practice";

/// The metadata key under which a run's lesson, challenge or exam question is stored, as a [`TaskNote`].
const TASK_KEY: &str = "task";
/// The suffix that marks a stored task as finished. The task is kept for its title in the list of runs.
const FINISHED_SUFFIX: &str = " over";

/// The preference keys under which earlier versions stored each run's lesson, question or challenge, as
/// space-separated `RUN=TASK` pairs. They are read but never written.
const LEGACY_KEYS: [&str; 3] = ["lesson-runs", "practice-runs", "challenge-runs"];

/// Loads the learner's progress in lessons and challenges.
pub fn progress() -> Progress {
    Progress::read(&browser::preference(PROGRESS_KEY).unwrap_or_default())
}

pub fn update_progress(change: impl FnOnce(&mut Progress)) {
    let mut progress = progress();
    change(&mut progress);
    browser::set_preference(PROGRESS_KEY, &progress.to_string());
}

/// Loads the learner's results in exam questions.
pub fn learner() -> Learner {
    Learner::read(&browser::preference(LEARNER_KEY).unwrap_or_default())
}

pub fn update_learner(change: impl FnOnce(&mut Learner)) {
    let mut learner = learner();
    change(&mut learner);
    browser::set_preference(LEARNER_KEY, &learner.to_string());
}

pub fn save_task(run: &RunId, task: &TaskNote) {
    browser::set_run_note(run, TASK_KEY, &task.to_string());
}

/// Marks the lesson, challenge or exam question that is stored with a run as finished.
pub fn finish_task(run: &RunId) {
    if let Some(task) = unfinished_task(run) {
        browser::set_run_note(run, TASK_KEY, &format!("{task}{FINISHED_SUFFIX}"));
    }
}

/// Returns the lesson, challenge or exam question that is stored with a run, or `None` if there is none or it
/// is finished.
pub fn unfinished_task(run: &RunId) -> Option<TaskNote> {
    TaskNote::read(&stored_task_text(run).filter(|text| !text.ends_with(FINISHED_SUFFIX))?)
}

/// Returns the title of a run's lesson or challenge, finished or not.
pub fn title_of(run: &RunId) -> Option<String> {
    TaskNote::read(stored_task_text(run)?.trim_end_matches(FINISHED_SUFFIX))?.title()
}

fn stored_task_text(run: &RunId) -> Option<String> {
    let legacy = || {
        LEGACY_KEYS.into_iter().filter_map(browser::preference).find_map(|list| {
            let mut notes = list.split(' ').filter_map(|note| note.split_once('='));
            notes.find(|(name, _)| *name == run.to_string()).map(|(_, task)| task.to_owned())
        })
    };
    browser::run_note(run, TASK_KEY).or_else(legacy)
}

/// Returns the unfinished series of exam questions that is stored with a run, and its planned number of
/// questions.
pub fn questions_in(run: &RunId) -> Option<(Series, usize)> {
    match unfinished_task(run)? {
        TaskNote::Questions(series, length) => Some((series, length)),
        _ => None,
    }
}

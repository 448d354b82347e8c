//! The places in the course's half-done tasks, at which every way back to a task continues it.
//!
//! A lesson's place is a bookmark in the progress. A quiz or challenge continues in its stored run, which a preference
//! names. Another attempt takes a place only by passing it, and otherwise only [`discard`] removes one.

use super::course::{CHAPTERS, Step};
use super::lesson_bookmark::Bookmark;
use super::platform::Platform;
use super::progress::Progress;
use super::resumption::{self, StoredTask};
use super::task::TaskNote;
use raftglass_run::RunId;

/// The place at which a half-done task continues.
pub enum HalfDone {
    Lesson(Bookmark),
    /// An attempt at a quiz or challenge.
    Attempt(StoredTask),
}

impl HalfDone {
    /// Returns the place in `task`, or `None` if it is not half done.
    pub fn of(platform: &impl Platform, progress: &Progress, task: Step) -> Option<HalfDone> {
        match task {
            Step::Lesson(lesson) => progress.left_at(lesson).cloned().map(HalfDone::Lesson),
            _ => attempt(platform, task).map(HalfDone::Attempt),
        }
    }

    /// Returns whether the stored `run` is at this place.
    pub fn is_in(&self, platform: &impl Platform, run: &RunId) -> bool {
        match self {
            HalfDone::Lesson(mark) => platform.open_task(run) == Some(TaskNote::Lesson(mark.clone())),
            HalfDone::Attempt(attempt) => attempt.run == *run,
        }
    }
}

/// Returns whether opening a task continues it. A figure or saved page has its own run, and a presenter starts at the
/// beginning.
pub fn is_continued(platform: &impl Platform) -> bool {
    platform.is_full_page() && !platform.options().present
}

/// Discards the place in `task`. Its runs stay in the list of saved runs.
pub fn discard(platform: &impl Platform, task: Step) {
    match task {
        Step::Lesson(lesson) => platform.update_progress(|progress| progress.discard_place(lesson)),
        _ if attempt(platform, task).is_some() => platform.set_preference(&attempt_key(task), ""),
        _ => {}
    }
}

/// Discards the place in the task of `run`, if that run is the place.
pub(super) fn discard_attempt(platform: &impl Platform, run: &RunId) {
    if let Some(task) = task_in(platform, run)
        && attempt(platform, task).is_some_and(|attempt| attempt.run == *run)
    {
        discard(platform, task);
    }
}

/// Records an answer or action in the quiz or challenge of `run`, which becomes the place unless another attempt is
/// further.
pub fn record_work(platform: &impl Platform, run: &RunId) {
    let Some(task) = task_in(platform, run) else { return };
    let is_further =
        |known: StoredTask| is_finished(platform, run) || reach(platform, run) > reach(platform, &known.run);
    if attempt(platform, task).is_none_or(is_further) {
        set_attempt(platform, run);
    }
}

/// Makes `run` the place in its quiz or challenge.
pub fn set_attempt(platform: &impl Platform, run: &RunId) {
    if let Some(task) = task_in(platform, run).filter(|_| platform.is_full_page()) {
        platform.set_preference(&attempt_key(task), &run.to_string());
    }
}

/// Returns the preference key of the run of a half-done quiz or challenge.
fn attempt_key(task: Step) -> String {
    format!("attempt/{}", task.name())
}

fn attempt(platform: &impl Platform, task: Step) -> Option<StoredTask> {
    if !platform.is_full_page() {
        return None;
    }
    let run = RunId::new(&platform.preference(&attempt_key(task))?)?;
    if task_in(platform, &run) != Some(task) || is_finished(platform, &run) {
        return None;
    }
    StoredTask::of(platform, &run)
}

/// Returns the quiz or built-in challenge that is open in a stored run.
fn task_in(platform: &impl Platform, run: &RunId) -> Option<Step> {
    match platform.open_task(run)? {
        TaskNote::Challenge(card) => card.map(Step::Challenge),
        note => CHAPTERS.iter().map(Step::Questions).find(|quiz| quiz.is_attempted_in(&note)),
    }
}

fn is_finished(platform: &impl Platform, run: &RunId) -> bool {
    match platform.open_task(run) {
        Some(TaskNote::Questions(series, length)) => series.answered() >= length,
        _ => resumption::is_solved(platform, run),
    }
}

/// Returns how far an attempt has come: its answers in a quiz, and its run's actions in a challenge.
fn reach(platform: &impl Platform, run: &RunId) -> usize {
    match platform.open_task(run) {
        Some(TaskNote::Questions(series, _)) => series.answered(),
        _ => resumption::header(platform, run).map_or(0, |header| header.actions),
    }
}

//! Stores the learner's progress in localStorage.

use crate::page::common::browser;
use raftglass_practice::Learner;
use raftglass_view::learn::progress::Progress;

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

//! Stores the learner's progress in localStorage.

use crate::page::common::browser;
use raftglass_view::learn::course::CourseStatus;
use raftglass_view::learn::progress::{Progress, RECORD_KEY, RELEASED_KEYS, Record};

/// Returns whether any progress in the course is stored. Unlike [`status`], this needs no code of the course.
pub fn has_progress() -> bool {
    browser::preference(RECORD_KEY).is_some() || browser::preference(RELEASED_KEYS[0]).is_some()
}

/// Returns `false` if the storage has rejected the progress, which then lasts only as long as this tab.
pub fn is_saved() -> bool {
    browser::is_preference_saved(RECORD_KEY)
}

/// Loads the learner's status in the course.
pub fn status() -> CourseStatus {
    Record::load(browser::preference).status
}

/// Changes the learner's stored status in the course.
pub fn update_status(change: impl FnOnce(&mut CourseStatus)) {
    let mut record = Record::load(browser::preference);
    let before = record.status.clone();
    change(&mut record.status);
    if record.status != before {
        browser::save_progress(RECORD_KEY, &record.to_string());
    }
}

pub fn update_progress(change: impl FnOnce(&mut Progress)) {
    update_status(|status| change(&mut status.progress));
}

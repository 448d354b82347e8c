//! Decides whether a visit offers *Continue* to a student who is partway through the course.

use super::lazy;
use crate::page::learn::progress_storage;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CourseOffer {
    Hidden,
    /// Progress is stored, but the chunk `lessons`, which interprets it, is not loaded yet.
    Undecided,
    Shown,
}

impl CourseOffer {
    /// Creates the offer for a page load. `is_plain_visit` is set if the URL names no run or task.
    pub(super) fn new(is_plain_visit: bool) -> CourseOffer {
        if is_plain_visit && progress_storage::has_progress() {
            CourseOffer::Undecided
        } else {
            CourseOffer::Hidden
        }
    }

    /// Decides the offer if the chunk `lessons` is loaded.
    pub(super) fn decide(&mut self) {
        if let (CourseOffer::Undecided, Some(lessons)) = (*self, lazy::loaded().lessons) {
            *self = if (lessons.is_partway)() { CourseOffer::Shown } else { CourseOffer::Hidden };
        }
    }
}

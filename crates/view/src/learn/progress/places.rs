//! A learner's place and answers in each lesson that is in progress.

use crate::learn::lesson_bookmark::{Bookmark, count_answers};
use raftglass_text::learn::lessons::Lesson;

/// At most one bookmark for each lesson, in the order of the lessons' names.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Places(Vec<Bookmark>);

impl Places {
    pub fn get(&self, lesson: &Lesson) -> Option<&Bookmark> {
        self.0.iter().find(|mark| mark.lesson == lesson)
    }

    pub fn iter(&self) -> impl Iterator<Item = &Bookmark> {
        self.0.iter()
    }

    pub fn set(&mut self, mark: Bookmark) {
        self.remove(mark.lesson);
        let index = self.0.partition_point(|other| other.lesson.name < mark.lesson.name);
        self.0.insert(index, mark);
    }

    /// Stores `mark` if it is started, and further than its lesson's place: at a later step, or with more answers at
    /// the same one.
    pub fn keep_further(&mut self, mark: Bookmark) {
        let reach = |mark: &Bookmark| (mark.step, count_answers(&mark.answers));
        if mark.is_started() && self.get(mark.lesson).is_none_or(|known| reach(known) < reach(&mark)) {
            self.set(mark);
        }
    }

    pub fn remove(&mut self, lesson: &Lesson) {
        self.0.retain(|mark| mark.lesson != lesson);
    }
}

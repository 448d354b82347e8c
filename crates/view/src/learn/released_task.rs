//! `progress::TaskNote` as earlier releases defined it. The page uses [`task::TaskNote`].

use super::task;
use crate::learn::lesson_bookmark::Bookmark;
use raftglass_practice::Series;
use raftglass_text::learn::challenges::ChallengeCard;
use std::fmt;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TaskNote {
    Lesson(Bookmark),
    OwnLesson(usize, Vec<usize>),
    Challenge(&'static ChallengeCard),
    Questions(Series, usize),
}

impl TaskNote {
    #[must_use]
    pub fn read(text: &str) -> Option<TaskNote> {
        Some(match task::TaskNote::read(text)? {
            task::TaskNote::Lesson(mark) => TaskNote::Lesson(mark),
            task::TaskNote::OwnLesson(step, answers) => TaskNote::OwnLesson(step, answers),
            task::TaskNote::Challenge(card) => TaskNote::Challenge(card?),
            task::TaskNote::Questions(series, length) => TaskNote::Questions(series, length),
            _ => return None,
        })
    }

    #[must_use]
    pub fn title(&self) -> Option<String> {
        self.to_current().title()
    }

    fn to_current(&self) -> task::TaskNote {
        match self.clone() {
            TaskNote::Lesson(mark) => task::TaskNote::Lesson(mark),
            TaskNote::OwnLesson(step, answers) => task::TaskNote::OwnLesson(step, answers),
            TaskNote::Challenge(card) => task::TaskNote::Challenge(Some(card)),
            TaskNote::Questions(series, length) => task::TaskNote::Questions(series, length),
        }
    }
}

impl fmt::Display for TaskNote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_current().fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_and_writes_only_the_released_tasks() {
        for text in ["figure-8@3-0-2", "@4-2-0-1", "elect-s3", "applied-1-7:3*1"] {
            assert_eq!(TaskNote::read(text).map(|note| note.to_string()).as_deref(), Some(text));
        }
        assert_eq!((TaskNote::read(":rules"), TaskNote::read(":challenge")), (None, None));
    }
}

//! The stored record of a learner's progress.
//!
//! Its first line has the words of the [`CourseStatus`]. Its second line has the words that were last imported from the
//! keys of earlier releases, whose saved pages share the storage and may still write them.

use super::released;
use crate::learn::course::CourseStatus;
use std::fmt;
use std::sync::Arc;

/// The preference key of the record. Its number is the version of the format.
pub const RECORD_KEY: &str = "progress-1";
/// The preference keys of releases up to 0.10.0. They are read but never written.
pub const RELEASED_KEYS: [&str; 4] = ["lessons", "lesson-places", "practice", "practice-totals"];

pub struct Record {
    pub status: CourseStatus,
    imported: String,
}

impl Record {
    /// Reads the record, and merges in the changes to [`RELEASED_KEYS`] since it was stored. Merging them whole would
    /// bring back a discarded place, or an outdated level.
    pub fn load(preference: impl Fn(&str) -> Option<Arc<str>>) -> Record {
        let stored = preference(RECORD_KEY).unwrap_or_default();
        let (words, known) = stored.split_once('\n').unwrap_or((&stored, ""));
        let mut status = CourseStatus::read(words);
        let imported =
            released::read(&RELEASED_KEYS.map(|key| preference(key).unwrap_or_default()).join(" "));
        let imported = imported.to_string();
        let is_new = |word: &&str| known.split(' ').all(|known| known != *word);
        let mut changes =
            CourseStatus::read(&imported.split(' ').filter(is_new).collect::<Vec<_>>().join(" "));
        status.progress.merge(&changes.progress);
        // Releases before 0.10.0 do not count answers, so equal totals leave the changed side the more recent one.
        changes.learner.merge(&status.learner);
        status.learner = changes.learner;
        Record { status, imported }
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n{}", self.status, self.imported)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the record of a browser that has stored `record`, and `released` under an old key.
    fn load(record: &str, released: &str) -> Record {
        Record::load(|key| match key {
            RECORD_KEY => Some(record.into()),
            "lessons" => Some(released.into()),
            _ => None,
        })
    }

    /// Returns the stored record after importing `released`, and then working until the status is `words`.
    fn after_work(released: &str, words: &str) -> String {
        Record { status: CourseStatus::read(words), ..load("", released) }.to_string()
    }

    #[test]
    fn imports_all_four_keys() {
        let texts = ["timing no-op@2-0", "again-timing@3-1", "applied~2~10110", "answered-applied-9-10110"];
        let record =
            Record::load(|key| Some(texts[RELEASED_KEYS.iter().position(|old| *old == key)?].into()));
        let expected = "timing place-no-op@2-0 again-timing@3-1 latest-no-op applied~2~10110~9";
        assert_eq!(record.status.to_string(), expected);
    }

    #[test]
    fn unchanged_keys_bring_nothing_back() {
        let released = "at-timing timing@3-1 elected~3~11 longer-log~elected~1~3~3";
        let words = "at-first-election elected~2~1100";
        assert_eq!(load(&after_work(released, words), released).status.to_string(), words);
    }

    #[test]
    fn only_the_changes_of_a_saved_page_are_merged() {
        let before = "place-timing@3-1 elected~3~11 applied~1~00001 answered-applied-7-00001";
        let record = after_work(before, "split-vote elected~2~1100 applied~1~00001~7");
        let after = before.replace("applied~1~00001", "applied~2~00011 no-op");
        let status = load(&record, &after).status;
        assert_eq!(status.to_string(), "split-vote no-op applied~2~00011~7 elected~2~1100");
        assert_eq!(load(&load(&record, &after).to_string(), &after).status, status);
    }
}

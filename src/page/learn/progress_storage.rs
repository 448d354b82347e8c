//! Stores the learner's progress in localStorage.

use crate::page::common::browser;
use raftglass_practice::Learner;
use raftglass_view::learn::progress::Progress;

/// The two preference keys of a value. Saved pages have the web app of their release, which shares this storage and
/// drops the words that it does not know from the key `shared`. So newer words go into the key `protected`.
struct Keys {
    shared: &'static str,
    protected: &'static str,
}

/// The keys of [`Progress`], the progress in lessons and challenges.
const PROGRESS: Keys = Keys { shared: "lessons", protected: "lesson-places" };
/// The keys of [`Learner`], the results of exam questions.
const LEARNER: Keys = Keys { shared: "practice", protected: "practice-totals" };

impl Keys {
    fn load(&self) -> String {
        [self.shared, self.protected].map(|key| browser::preference(key).unwrap_or_default()).join(" ")
    }

    fn save(&self, shared: &str, protected: &str) {
        for (key, text) in [(self.protected, protected), (self.shared, shared)] {
            if *browser::preference(key).unwrap_or_default() != *text {
                browser::save_progress(key, text);
            }
        }
    }
}

/// Returns whether any progress is stored. Unlike [`progress`], this needs no code of the course.
pub fn has_progress() -> bool {
    browser::preference(PROGRESS.shared).is_some()
}

/// Returns `false` if the storage has rejected a part of the progress, which then lasts only as long as this tab.
pub fn is_saved() -> bool {
    [PROGRESS, LEARNER]
        .iter()
        .flat_map(|keys| [keys.shared, keys.protected])
        .all(browser::is_preference_saved)
}

/// Loads the learner's progress in lessons and challenges.
pub fn progress() -> Progress {
    Progress::read(&PROGRESS.load())
}

pub fn update_progress(change: impl FnOnce(&mut Progress)) {
    let mut progress = progress();
    change(&mut progress);
    PROGRESS.save(&progress.to_string(), &progress.protected_text());
}

/// Loads the learner's results in exam questions.
pub fn learner() -> Learner {
    Learner::read(&LEARNER.load())
}

pub fn save_learner(learner: &Learner) {
    LEARNER.save(&learner.to_string(), &learner.totals_text());
}

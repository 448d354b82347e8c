//! Exams from one seed: a sheet and a key to print, and the same questions as files for learning platforms and programs.
//!
//! This crate must never read or write files, or put the seed or an answer on a student's sheet. It is public API,
//! re-exported as `raftglass::exam`.
//!
//! ```
//! # mod raftglass { pub use raftglass_exam as exam; pub use raftglass_practice as practice; }
//! use raftglass::exam::{Exam, key, sheet};
//! use raftglass::practice::Seed;
//!
//! let seed = Seed::new(48_392_017_465_512).ok_or("made by a newer generator")?;
//! let exam = Exam { questions: 3, versions: 2, ..Exam::new(seed) };
//! assert!(!sheet(&exam).contains("48392017465512"), "students could print the key");
//! assert!(key(&exam).contains("48392017465512"));
//! # Ok::<(), &str>(())
//! ```

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod form;
mod gift;
mod json;
mod moodle;
mod print;
mod solve;
mod study;
mod table;
mod traced;

pub use gift::gift;
pub use json::json;
pub use moodle::moodle;
pub use print::{key, sheet, sheets};
pub use raftglass_text::markup::escaped;
pub use solve::{Solved, solve};
pub use study::{study_key, study_sheet};
pub use table::{Table, state};
pub use traced::{traced_key, traced_sheet};

use form::Form;
use raftglass_practice::{Kind, Level, Name, Question, Seed, Study};

/// What an exam is made from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exam {
    /// Where all chance comes from. Who knows it can print the key.
    pub seed: Seed,
    /// How many questions each version has.
    pub questions: usize,
    /// How many versions there are, of the same difficulty.
    pub versions: usize,
    /// What it asks about, in turn.
    pub kinds: Vec<Kind>,
    /// How hard all questions are; `None` for easy ones first and hard ones last.
    pub level: Option<Level>,
}

impl Exam {
    /// The largest number of questions.
    pub const MOST_QUESTIONS: usize = 100;
    /// The largest number of versions: one for each letter.
    pub const MOST_VERSIONS: usize = 26;

    /// Ten questions of all kinds, in one version.
    #[must_use]
    pub fn new(seed: Seed) -> Exam {
        Exam { seed, questions: 10, versions: 1, kinds: Kind::ALL.to_vec(), level: None }
    }

    /// Among so many questions one is looked for that asks in the same way as that of the first version.
    const TRIES: usize = 200;

    /// The questions of a version, counted from 0. Those with the same number are of the same kind and level in each, and ask in
    /// the same way.
    pub fn version(&self, version: usize) -> impl Iterator<Item = Question> {
        let kinds = self.kinds.iter().copied().cycle().take(self.questions);
        kinds.enumerate().map(move |(number, kind)| self.question(version, number, kind))
    }

    fn question(&self, version: usize, number: usize, kind: Kind) -> Question {
        let level = self.level.unwrap_or_else(|| {
            let third = 3 * number / self.questions.max(1);
            Level::ALL.get(third).copied().unwrap_or(Level::Hard)
        });
        let draw = |version: usize| {
            let seed = self.seed.derive((version * Exam::MOST_QUESTIONS + number) as u64);
            Name { kind, level, seed }.question()
        };
        if version == 0 {
            return draw(version);
        }
        let form = Form::of(&draw(0));
        // Each version has numbers of its own.
        let mut drawn = (0..Exam::TRIES).map(|attempt| draw(version + attempt * Exam::MOST_VERSIONS));
        drawn.find(|question| Form::of(question) == form).unwrap_or_else(|| draw(version))
    }

    /// All versions with their letters.
    fn letters(&self) -> impl Iterator<Item = (usize, char)> {
        (0..self.versions).zip('A'..='Z')
    }
}

/// What a right answer is worth: a minute a point.
#[must_use]
pub fn points(question: &Question) -> u32 {
    let study = question.name.study().and_then(|number| Study::ALL.get(number - 1));
    if let Some(study) = study {
        return study.points;
    }
    u32::from(question.name.level.number())
}

/// The letters of the options.
fn letter(place: usize) -> char {
    ('A'..='Z').nth(place).unwrap_or('?')
}

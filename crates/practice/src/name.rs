//! A question's name: the kind, level and seed from which it can be generated again.

use super::question::Question;
use super::{applied, broken, committed, elected, ending, message, possible, stated, study, timing};
use raftglass_sim::Generator;
use std::fmt;

/// What questions are about.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Kind {
    /// Who can be elected?
    Elected,
    /// Which entries are committed, and which can still be lost?
    Committed,
    /// Can this log exist?
    Possible,
    /// What does this message do?
    Message,
    /// A story of cuts and crashes.
    Story,
    /// A changed rule: what breaks first?
    Rule,
    /// Lost state: what breaks first?
    Lost,
    /// How often is a command applied?
    Applied,
    /// Who wins an election, and when?
    Timing,
    /// Which statements are true?
    Statements,
    /// The quiz of the Raft user study: its questions are asked only if somebody names it.
    Study,
}

/// How many rules have to be combined. It is not the number of servers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Level {
    /// One rule.
    Easy,
    /// Two.
    Medium,
    /// Three or more, or a future that has to be thought through.
    Hard,
}

/// Where all chance of a question comes from. It names the version of the generator: each has as many seeds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Seed(u64);

/// What a question is made from.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Name {
    /// What it is about.
    pub kind: Kind,
    /// How hard it is.
    pub level: Level,
    /// Which of them.
    pub seed: Seed,
}

impl Kind {
    /// Those of which there are new questions each time, in the order in which they are best learned.
    pub const ALL: &'static [Kind] = &[
        Kind::Elected,
        Kind::Committed,
        Kind::Possible,
        Kind::Message,
        Kind::Story,
        Kind::Rule,
        Kind::Lost,
        Kind::Applied,
        Kind::Timing,
        Kind::Statements,
    ];

    /// Its name in addresses and files.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Kind::Elected => "elected",
            Kind::Committed => "committed",
            Kind::Possible => "possible",
            Kind::Message => "message",
            Kind::Story => "story",
            Kind::Rule => "rule",
            Kind::Lost => "lost",
            Kind::Applied => "applied",
            Kind::Timing => "timing",
            Kind::Statements => "statements",
            Kind::Study => "study",
        }
    }

    /// The kind with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Kind> {
        Kind::ALL.iter().copied().chain([Kind::Study]).find(|kind| kind.name() == name)
    }
}

impl Level {
    /// All of them, the easiest first.
    pub const ALL: [Level; 3] = [Level::Easy, Level::Medium, Level::Hard];

    /// 1 for the easiest.
    #[must_use]
    pub fn number(self) -> u8 {
        self as u8 + 1
    }

    /// The level with this number.
    #[must_use]
    pub fn numbered(number: u8) -> Option<Level> {
        Level::ALL.into_iter().find(|level| level.number() == number)
    }
}

impl Seed {
    /// The newest version of the generator, from 1 on.
    pub const VERSION: u64 = 2;

    /// How many seeds each version has. So many that nobody finds the one of an exam by trying them.
    const EACH: u64 = 100_000_000_000_000;

    /// Seeds are below this.
    pub const LIMIT: u64 = Seed::VERSION * Seed::EACH;

    /// The seed with this number; `None` for one of a newer generator.
    #[must_use]
    pub const fn new(number: u64) -> Option<Seed> {
        if number < Seed::LIMIT { Some(Seed(number)) } else { None }
    }

    /// Its number.
    #[must_use]
    pub const fn number(self) -> u64 {
        self.0
    }

    /// Which version of the generator it is for, from 1 on.
    pub(super) fn version(self) -> u64 {
        self.0 / Seed::EACH + 1
    }

    /// Another seed, of the newest version, for a question of an exam: each number has its own.
    #[must_use]
    pub fn derive(self, number: u64) -> Seed {
        Seed::draw(&mut self.chance("exam", number))
    }

    /// Any seed of the newest version, which has the most kinds of states.
    #[must_use]
    pub fn draw(rng: &mut Generator) -> Seed {
        Seed(Seed::LIMIT - Seed::EACH + rng.below(Seed::EACH))
    }

    /// A separate random generator for each purpose and number.
    pub(super) fn chance(self, purpose: &str, number: u64) -> Generator {
        Generator::new(self.0, purpose.as_bytes(), number)
    }
}

impl Name {
    /// The question with this name, always the same.
    #[must_use]
    pub fn question(self) -> Question {
        let mut making = Making::new(self);
        loop {
            if let Some(question) = making.attempt() {
                return question;
            }
        }
    }
}

/// A question that is being made. Many states make no good one; each attempt comes to another state and takes a moment, so
/// that whoever waits can do other things between them.
#[derive(Clone, Debug)]
pub struct Making {
    name: Name,
    purpose: String,
    attempt: u64,
}

impl Making {
    /// Begins to make the question with this name.
    #[must_use]
    pub fn new(name: Name) -> Making {
        Making { name, purpose: format!("practice {name}"), attempt: 0 }
    }

    /// One attempt; the first that succeeds has made the question.
    pub fn attempt(&mut self) -> Option<Question> {
        let name = self.name;
        let mut rng = name.seed.chance(&self.purpose, self.attempt);
        self.attempt += 1;
        let drawn = match name.kind {
            Kind::Elected => elected::draw(name, &mut rng),
            Kind::Committed => committed::draw(name, &mut rng),
            Kind::Possible => possible::draw(name, &mut rng),
            Kind::Message => message::draw(name, &mut rng),
            Kind::Story => ending::draw(name, &mut rng),
            Kind::Rule | Kind::Lost => broken::draw(name, &mut rng),
            Kind::Applied => applied::draw(name, &mut rng),
            Kind::Timing => timing::draw(name, &mut rng),
            Kind::Statements => stated::draw(name, &mut rng),
            Kind::Study => return study::question(name),
        };
        drawn.filter(Question::is_reached)
    }
}

impl fmt::Display for Name {
    /// `elected-2-71`: kind, level, seed.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}-{}", self.kind.name(), self.level.number(), self.seed.0)
    }
}

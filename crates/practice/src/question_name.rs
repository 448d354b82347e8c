//! Question names (kind, level and seed), and generation of the question that a name identifies.

use super::question::Question;
use super::{
    apply_count, committed_entries, election_timing, election_winners, message_handling, possible_logs,
    safety_violation, story_outcome, true_statements, user_study,
};
use raftglass_script::named;
use raftglass_sim::Generator;
use std::fmt;

named! {
    /// Topic of a question.
    #[derive(PartialOrd, Ord, Hash)]
    pub enum QuestionKind listed in EVERY {
        /// Asks which servers can be elected, or which vote for a candidate.
        Elected = "elected",
        /// Asks which entries are committed or can still be lost.
        Committed = "committed",
        /// Asks which logs can exist.
        Possible = "possible",
        /// Asks how a server handles a message.
        Message = "message",
        /// Asks for the outcome of a sequence of partitions and crashes.
        Story = "story",
        /// Asks which safety property is violated first when a rule is changed.
        Rule = "rule",
        /// Asks which safety property is violated first when a server loses state.
        Lost = "lost",
        /// Asks how often a command is applied.
        Applied = "applied",
        /// Asks which server wins an election, or when, given timeouts and message delays.
        Timing = "timing",
        /// Asks which statements about a cluster state are true.
        Statements = "statements",
        /// The fixed quiz of the Raft user study. Its questions are asked only on explicit request.
        Study = "study",
    }
}

/// Difficulty of a question, measured by the number of rules that must be combined rather than by cluster
/// size.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Level {
    /// Requires one rule.
    Easy,
    /// Requires two rules.
    Medium,
    /// Requires three or more rules, or reasoning about future events.
    Hard,
}

/// Seed for all randomness in a question. Each version of the generator has its own, equally large range of
/// seeds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Seed(u64);

/// Identifier of a question, from which the question can be generated again.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Name {
    /// Topic of the question.
    pub kind: QuestionKind,
    /// Difficulty of the question.
    pub level: Level,
    /// Seed that selects the question among those of its kind and level.
    pub seed: Seed,
}

impl QuestionKind {
    /// All randomly generated kinds, in teaching order. Excludes [`QuestionKind::Study`].
    pub const ALL: &'static [QuestionKind] = &[
        QuestionKind::Elected,
        QuestionKind::Committed,
        QuestionKind::Possible,
        QuestionKind::Message,
        QuestionKind::Story,
        QuestionKind::Rule,
        QuestionKind::Lost,
        QuestionKind::Applied,
        QuestionKind::Timing,
        QuestionKind::Statements,
    ];
}

impl Level {
    /// All levels, easiest first.
    pub const ALL: [Level; 3] = [Level::Easy, Level::Medium, Level::Hard];

    /// Returns the level's number, from 1 (easy) to 3 (hard).
    #[must_use]
    pub fn number(self) -> u8 {
        self as u8 + 1
    }

    /// Returns the level with the given number, or `None` unless it is 1, 2 or 3.
    #[must_use]
    pub fn numbered(number: u8) -> Option<Level> {
        Level::ALL.into_iter().find(|level| level.number() == number)
    }
}

impl Seed {
    /// Newest version of the question generator. Versions start at 1.
    pub const VERSION: u64 = 3;

    /// Number of seeds per version, large enough that an exam's seed cannot be found by brute force.
    const SEEDS_PER_VERSION: u64 = 100_000_000_000_000;

    /// Exclusive upper bound of valid seeds.
    pub const LIMIT: u64 = Seed::VERSION * Seed::SEEDS_PER_VERSION;

    /// Creates a seed. Returns `None` if `number` belongs to a newer version of the generator.
    #[must_use]
    pub const fn new(number: u64) -> Option<Seed> {
        if number < Seed::LIMIT { Some(Seed(number)) } else { None }
    }

    /// Returns the seed as a number.
    #[must_use]
    pub const fn number(self) -> u64 {
        self.0
    }

    /// Returns the version of the question generator that the seed belongs to, starting at 1.
    pub(super) fn version(self) -> u64 {
        self.0 / Seed::SEEDS_PER_VERSION + 1
    }

    /// Returns which of `count` variants of a question the seed selects, or `None` before version 3. The seed
    /// selects it once for all attempts, because some variants are much rarer than others.
    pub(super) fn variant(self, purpose: &str, count: u64) -> Option<u64> {
        (self.version() >= 3).then(|| self.rng(purpose, 0).below(count))
    }

    /// Returns whether a question that has or lacks some outcome may be used. From version 3 on, half of the
    /// seeds require the outcome, and the others exclude it.
    pub(super) fn allows(self, has_outcome: bool) -> bool {
        self.variant("outcome", 2).is_none_or(|variant| (variant == 0) == has_outcome)
    }

    /// Derives an independent seed for each `number`, for example for the questions of an exam. It has this
    /// seed's generator version, but at least version 2, so that a seed keeps its exam in later releases.
    #[must_use]
    pub fn derive(self, number: u64) -> Seed {
        Seed::draw_in(self.version().max(2), &mut self.rng("exam", number))
    }

    /// Returns a random seed for the newest generator version, which generates the widest variety of states.
    #[must_use]
    pub fn draw(rng: &mut Generator) -> Seed {
        Seed::draw_in(Seed::VERSION, rng)
    }

    /// Maps a random number to a seed for the newest generator version.
    #[must_use]
    pub fn newest(random: u64) -> Seed {
        Seed(Seed::LIMIT - Seed::SEEDS_PER_VERSION + random % Seed::SEEDS_PER_VERSION)
    }

    fn draw_in(version: u64, rng: &mut Generator) -> Seed {
        Seed((version - 1) * Seed::SEEDS_PER_VERSION + rng.below(Seed::SEEDS_PER_VERSION))
    }

    /// Returns an independent random number generator for each `purpose` and `number`.
    pub(super) fn rng(self, purpose: &str, number: u64) -> Generator {
        Generator::new(self.0, purpose.as_bytes(), number)
    }
}

impl Name {
    /// Generates the question. The same name always gives the same question.
    #[must_use]
    pub fn question(self) -> Question {
        let mut generator = QuestionGenerator::new(self);
        loop {
            if let Some(question) = generator.attempt() {
                return question;
            }
        }
    }
}

/// Generates a question incrementally. Many random states are unsuitable, so generation takes several short
/// attempts, between which the caller can do other work.
#[derive(Clone, Debug)]
pub struct QuestionGenerator {
    name: Name,
    purpose: String,
    attempt: u64,
}

impl QuestionGenerator {
    /// Creates a generator for the question with the given name.
    #[must_use]
    pub fn new(name: Name) -> QuestionGenerator {
        QuestionGenerator { name, purpose: format!("practice {name}"), attempt: 0 }
    }

    /// Makes one attempt to generate the question. Returns `None` if the random state was unsuitable, and the
    /// caller should try again. Only the first question returned is the one that the name identifies.
    pub fn attempt(&mut self) -> Option<Question> {
        let name = self.name;
        let mut rng = name.seed.rng(&self.purpose, self.attempt);
        self.attempt += 1;
        let generated = match name.kind {
            QuestionKind::Elected => election_winners::generate(name, &mut rng),
            QuestionKind::Committed => committed_entries::generate(name, &mut rng),
            QuestionKind::Possible => possible_logs::generate(name, &mut rng),
            QuestionKind::Message => message_handling::generate(name, &mut rng),
            QuestionKind::Story => story_outcome::generate(name, &mut rng),
            QuestionKind::Rule | QuestionKind::Lost => safety_violation::generate(name, &mut rng),
            QuestionKind::Applied => apply_count::generate(name, &mut rng),
            QuestionKind::Timing => election_timing::generate(name, &mut rng),
            QuestionKind::Statements => true_statements::generate(name, &mut rng),
            QuestionKind::Study => return user_study::question(name),
        };
        generated.filter(Question::is_reproducible)
    }
}

impl fmt::Display for Name {
    /// Formats the name as kind, level and seed, for example `elected-2-71`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}-{}", self.kind.name(), self.level.number(), self.seed.0)
    }
}

//! A question to many runs: in how many of them does a short script come to its end?

use crate::script::{Expected, FoundText, Header, Line, LineError, Runner, Script, ScriptError, WhyFailed};
use raftglass_sim::{Micros, Setup, SetupError, World};
use std::fmt;

/// What many runs are asked: lines of a script, each of which has to come true.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Question {
    /// What the clusters are made from, with the first seed.
    pub setup: Setup,
    steps: Vec<Line>,
}

/// What a run says.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Answer {
    /// All of it came true.
    Yes,
    /// Something did not.
    No,
    /// A line could not be carried out, such as a command for a server that had stopped.
    Impossible,
}

/// A run that was asked.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Sample {
    /// Its seed.
    pub seed: u64,
    /// What it says.
    pub answer: Answer,
    /// When that was known, in its virtual time.
    pub at: Micros,
}

impl Answer {
    /// All of them, each with its name.
    pub const ALL: [(Answer, &'static str); 3] =
        [(Answer::Yes, "yes"), (Answer::No, "no"), (Answer::Impossible, "impossible")];

    pub(super) fn name(self) -> &'static str {
        Answer::ALL.iter().find(|(answer, _)| *answer == self).map_or("", |(_, name)| name)
    }

    pub(super) fn named(word: &str) -> Option<Answer> {
        Answer::ALL.iter().find(|(_, name)| *name == word).map(|(answer, _)| *answer)
    }
}

/// What runs have said as a table for spreadsheets: a line with the names of the columns, and one for each run. Times are whole
/// microseconds, which are read alike wherever a point or a comma is used in numbers.
#[must_use]
pub fn csv(samples: &[Sample]) -> String {
    let row = |Sample { seed, answer, at }: &Sample| format!("{seed},{},{}\n", answer.name(), at.0);
    samples.iter().fold(String::from("seed,answer,time_us\n"), |table, sample| table + &row(sample))
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let steps = Script { lines: self.steps.clone() };
        f.write_str(&steps.to_string())
    }
}

impl Question {
    /// How many runs are asked if nothing else is said.
    pub const USUAL: u64 = 1_000;

    /// Questions to begin with.
    pub const EXAMPLES: [&'static str; 5] = [
        "wait until leader; expect any term >= 2",
        "wait 1s; expect no leader",
        "elect S1; crash S1; wait until leader within 300ms",
        "elect S1; disconnect S1; wait until S1 leader and any term 2 and leader within 300ms",
        "elect S1; propose S1 \"set x 5\"; wait until all key x 5 within 60ms",
    ];

    /// The question that a text is, to clusters like this one: `elect S1; crash S1; wait until leader within 300ms`. Its
    /// lines may be apart by semicolons. A first line with settings counts in the place of the cluster's.
    ///
    /// # Errors
    /// All lines that are wrong, each with the first mistake in it; the first line of a text that asks nothing.
    pub fn parse(text: &str, setup: Setup) -> Result<Question, Vec<ScriptError>> {
        let script = Script::parse(&lines_apart(text))?;
        if !script.lines.iter().any(|line| matches!(line, Line::Step { .. } | Line::Goal { .. })) {
            return Err(vec![asks_nothing(text)]);
        }
        let is_setup = |line: &Line| matches!(line, Line::Setup(_));
        let setup = if script.lines.iter().any(is_setup) { script.setup() } else { setup };
        Ok(Question { setup, steps: script.lines.into_iter().filter(|line| !is_setup(line)).collect() })
    }

    /// The run with this seed as a script, which ends where its answer is known.
    #[must_use]
    pub fn script(&self, seed: u64) -> Script {
        let header = Header { setup: Setup { seed, ..self.setup.clone() }, for_engine: false };
        Script { lines: [Line::Setup(header)].into_iter().chain(self.steps.iter().cloned()).collect() }
    }

    /// Asks the run with this seed.
    ///
    /// # Errors
    /// [`SetupError`] when no world can be made from the setup.
    pub fn ask(&self, seed: u64) -> Result<Sample, SetupError> {
        let script = self.script(seed);
        let mut world = World::new(script.setup())?;
        let mut runner = Runner::new(&script);
        let answer = loop {
            match runner.advance(&mut world) {
                Ok(true) => {}
                Ok(false) => break Answer::Yes,
                Err(failure) => match failure.why {
                    WhyFailed::Unmet { .. } | WhyFailed::TooLate { .. } => break Answer::No,
                    _ => break Answer::Impossible,
                },
            }
        };
        Ok(Sample { seed, answer, at: world.now() })
    }
}

/// What is wrong with a text that is empty, or has comments and settings alone.
fn asks_nothing(text: &str) -> ScriptError {
    let found = text.trim().lines().next().map_or(FoundText::End, FoundText::text);
    ScriptError { line: 1, error: LineError { column: 1, found, expected: Expected::Step } }
}

/// A semicolon ends a line, but for those in quotes.
fn lines_apart(text: &str) -> String {
    let (mut quoted, mut escaped) = (false, false);
    let apart = |letter| {
        quoted ^= letter == '"' && !escaped;
        escaped = letter == '\\' && !escaped;
        if letter == ';' && !quoted { '\n' } else { letter }
    };
    text.chars().map(apart).collect()
}

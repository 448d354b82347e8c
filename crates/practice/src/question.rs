//! A question: the state that it is about, what it asks, and how answers are marked.

use super::applied::Applied;
use super::broken::Change;
use super::committed::Committed;
use super::elected::Elected;
use super::ending::AfterStory;
use super::message::{Arrives, Outcome, Refusals};
use super::misconception::Misconception;
use super::name::Name;
use super::possible::Possible;
use super::scene::Scene;
use super::statement::{Stated, Statement};
use super::story::{Forgotten, Happens};
use super::timing::Timing;
use raftglass_raft::{EntryId, ServerId, ServerSet, Term};
use raftglass_script::script::Line;
use raftglass_sim::{Invariant, Violation};

/// A question with all that is known of its answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Question {
    /// What it is made from.
    pub name: Name,
    /// The cluster at the moment that it is about.
    pub scene: Scene,
    /// What has happened, if it is told.
    pub story: Vec<Happens>,
    /// What is asked, with the numbers that the answer rests on.
    pub asked: Prompt,
    /// What can be answered.
    pub answers: Answers,
    /// What somebody answers who is mistaken in this way; none of them is right, and no two are equal.
    pub mistakes: Vec<(Misconception, Answer)>,
    /// The lines of a script that lead a cluster to that moment.
    pub before: Vec<Line>,
}

/// What is asked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Prompt {
    /// Who can be elected?
    Elected(Elected),
    /// Which entries are committed, or can still be lost?
    Committed(Committed),
    /// Can this log exist?
    Possible(Possible),
    /// What does this message do?
    Message(Arrives),
    /// How often does a follower refuse?
    Refusals(Refusals),
    /// How does this story go on?
    Story(AfterStory),
    /// What breaks first with this change, and how it does?
    Changed(Change, Option<Violation>),
    /// What breaks first when a server forgets this, and how it does?
    Forgotten(Forgotten, Option<Violation>),
    /// How often is this command applied, by all servers together?
    Applied(Applied),
    /// Who wins this election, or when?
    Timing(Timing),
    /// Which of these statements are true?
    Statements(Vec<Stated>),
    /// What the user study asks, where none of the others is like it.
    Study,
}

/// What can be answered.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answers {
    /// One of these options, of which exactly one is right.
    One(Vec<Choice>),
    /// All of these options that are right.
    All(Vec<Choice>),
    /// A number.
    Number {
        /// The right one.
        right: u64,
        /// What happens next, by which it shows.
        shows: Vec<Line>,
    },
}

/// An option.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    /// What it says.
    pub claim: Claim,
    /// Whether it is right.
    pub right: bool,
    /// What happens next, by which it shows whether it is. The last line expects that.
    pub shows: Vec<Line>,
}

/// What an option says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Claim {
    /// This server.
    Server(ServerId),
    /// This entry.
    Entry(EntryId),
    /// A log with entries of these terms.
    Log(Vec<Term>),
    /// A server answers a message like this, and is like this afterwards.
    Outcome(Outcome),
    /// This property is violated first; `None` if none is.
    Breaks(Option<Invariant>),
    /// This command.
    Command(String),
    /// One of these servers leads next, in this term at the earliest.
    Leads {
        /// The servers.
        servers: ServerSet,
        /// The term.
        term: Term,
    },
    /// No server.
    Nobody,
    /// This statement is true.
    That(Statement),
    /// An answer to a question of the user study.
    Study {
        /// The number of the question.
        number: usize,
        /// The place of the answer, from 0 on.
        place: usize,
    },
}

/// What somebody answers.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Answer {
    /// The options at these places, counted from 0, in their order.
    Chosen(Vec<usize>),
    /// A number.
    Number(u64),
}

impl Question {
    /// So many misconceptions have to lead to a wrong answer, each to another one.
    const MISTAKES: usize = 2;

    /// With fewer options it is too easy to guess.
    const OPTIONS: usize = 3;

    /// Keeps a question if enough misconceptions err. Of those that lead to the same answer the first is named.
    pub(super) fn accepted(self) -> Option<Question> {
        if !matches!(self.answers, Answers::Number { .. }) && self.options().len() < Question::OPTIONS {
            return None;
        }
        let question = self.deduplicated();
        (question.mistakes.len() >= Question::MISTAKES).then_some(question)
    }

    /// The same without misconceptions that lead to the right answer, or to that of another one.
    pub(super) fn deduplicated(self) -> Question {
        let right = self.right();
        let mut mistakes: Vec<(Misconception, Answer)> = Vec::new();
        for (why, answer) in self.mistakes {
            if answer != right && mistakes.iter().all(|(_, known)| *known != answer) {
                mistakes.push((why, answer));
            }
        }
        Question { mistakes, ..self }
    }

    /// The right answer.
    #[must_use]
    pub fn right(&self) -> Answer {
        match &self.answers {
            Answers::One(options) | Answers::All(options) => {
                Answer::chosen(options.iter().map(|option| option.right))
            }
            Answers::Number { right, .. } => Answer::Number(*right),
        }
    }

    /// The options; none where a number is asked for.
    #[must_use]
    pub fn options(&self) -> &[Choice] {
        match &self.answers {
            Answers::One(options) | Answers::All(options) => options,
            Answers::Number { .. } => &[],
        }
    }

    /// Whether an answer is right.
    #[must_use]
    pub fn is_right(&self, answer: &Answer) -> bool {
        *answer == self.right()
    }

    /// The misconception that leads to an answer; `None` for one that is right, or wrong in a way of its own.
    #[must_use]
    pub fn misconception(&self, answer: &Answer) -> Option<Misconception> {
        self.mistakes.iter().find(|(_, mistaken)| mistaken == answer).map(|(why, _)| *why)
    }
}

impl Answer {
    /// The options for which this is true, in their order.
    pub(super) fn chosen(chosen: impl Iterator<Item = bool>) -> Answer {
        Answer::Chosen(chosen.enumerate().filter(|(_, chosen)| *chosen).map(|(place, _)| place).collect())
    }
}

//! The view model of a lesson's step.

use super::prompt::PromptedAction;
use super::score::Score;
use crate::common::why::Card as Why;
use raftglass_script::script::Failure;
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::lessons::Lesson;
use std::rc::Rc;

/// The feedback on the reader's answer to a lesson's question.
#[derive(Clone, PartialEq, Debug)]
pub struct Verdict {
    pub question: String,
    /// The text of the reader's answer, and whether it was correct; `None` if the reader gave no answer.
    pub chosen: Option<(String, bool)>,
    /// The text of the right answers.
    pub right_answer: String,
    /// The explanation of why the chosen answer is wrong.
    pub explanation: Option<String>,
    /// The server's decision that determined the right answer.
    pub decision: Option<Why>,
}

/// The text of a `!` line.
#[derive(Clone, PartialEq, Debug)]
pub struct Prompt {
    pub text: String,
    /// Whether the text asks for an action. Otherwise the reader only lets time pass.
    pub is_action: bool,
    /// The action, until it is performed.
    pub action: Option<PromptedAction>,
}

/// The view model of a lesson's step.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct StepView {
    pub title: Option<String>,
    /// The step's number and the total number of steps; `None` for a text that is not a numbered step.
    pub step: Option<(usize, usize)>,
    pub has_previous: bool,
    /// Whether the reader has gone back to this step, which disables its answers.
    pub revisited: bool,
    /// The line of the answer that the reader has chosen to the step's question.
    pub chosen: Option<usize>,
    /// Whether the reader has changed the run, so that it has left the script's path.
    pub diverged: bool,
    /// Whether the run has left that path only by playing on from the last step.
    pub plays_on: bool,
    pub between_steps: bool,
    /// Whether the text describes another moment than the displayed one.
    pub is_earlier: bool,
    pub verdict: Option<Rc<Verdict>>,
    pub content: StepContent,
    pub prompt: Option<Prompt>,
    /// Whether the reader has tried another action than the prompt asks for.
    pub tried_other_action: bool,
    /// The index of the script's line with the latest text.
    pub line: usize,
    /// Whether the run was shared or reopened, so that the card offers to play its script from the beginning.
    pub offers_replay: bool,
    /// Whether a reload has interrupted the script, so that the card offers to continue it.
    pub is_interrupted: bool,
    pub score: Option<Score>,
    pub lesson: Option<&'static Lesson>,
    /// The lesson whose mistake is shown.
    pub mistake_of: Option<&'static Lesson>,
    /// The actions of a challenge's solution, or of the replay of an attempt, and whether each is done.
    pub solution: Option<Vec<(String, bool)>>,
    /// The built-in challenge whose solution is shown.
    pub challenge: Option<&'static ChallengeCard>,
    /// Whether the card says that the lesson's faults end after its last step. The time view offers no way to play on.
    pub recovers: bool,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub enum StepContent {
    #[default]
    Empty,
    Note(String),
    /// A question, the note before it (which may be empty), and its answers with their line numbers.
    Question {
        note: String,
        question: String,
        answers: Vec<(usize, String)>,
    },
    /// The reader's answer, shown while the run plays out whether it is right.
    Guessed {
        question: String,
        answer: String,
    },
    /// The end of a lesson, with its summary sentence, which may be empty.
    End(String),
    /// The end of the replay of an attempt: paragraphs about the step at which correct Raft differs.
    Difference(Vec<String>),
    /// An action could not run, or an expectation did not hold.
    Failed(Failure),
    Stopped,
}

impl StepView {
    /// Returns the text that the picture illustrates.
    pub fn text(&self) -> &str {
        match &self.content {
            StepContent::Note(text) | StepContent::Question { question: text, .. } if !text.is_empty() => {
                text
            }
            _ => self.prompt.as_ref().map_or("", |prompt| &prompt.text),
        }
    }

    /// Returns whether the reader can continue to the next step, with Enter or a button.
    pub fn can_continue(&self) -> bool {
        match &self.content {
            StepContent::Note(_) | StepContent::Guessed { .. } => true,
            StepContent::Question { answers, .. } => {
                self.revisited || self.prompt.is_some() || answers.is_empty()
            }
            _ => self.is_interrupted,
        }
    }
}

impl StepContent {
    /// Returns whether the script has ended, failed or was stopped.
    pub fn is_final(&self) -> bool {
        matches!(
            self,
            StepContent::Failed(_) | StepContent::Stopped | StepContent::End(_) | StepContent::Difference(_)
        )
    }

    /// Returns whether the content counts as a numbered step.
    pub fn is_step(&self) -> bool {
        match self {
            StepContent::Note(_) | StepContent::Question { .. } | StepContent::Guessed { .. } => true,
            StepContent::End(sentence) => !sentence.is_empty(),
            _ => false,
        }
    }
}

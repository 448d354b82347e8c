//! The messages of the Learn dialog, and of a task's card.

use super::script_start::PosedChallenge;
use raftglass_practice::QuestionFilter;
use raftglass_run::RunId;
use raftglass_text::challenges::ChallengeCard;
use raftglass_text::faq::Question;
use raftglass_text::lessons::Lesson;
use std::rc::Rc;

/// Messages of the Learn dialog.
#[derive(Debug)]
pub enum LearnMsg {
    /// Opens a lesson at this step, from 1; 0 for its beginning.
    Open(&'static Lesson, usize),
    /// Shows the short answer to a frequent question.
    Answer(&'static Question),
    /// Opens the rules lab.
    Rules,
    Try(&'static ChallengeCard),
    /// Starts a series of exam questions.
    Practise(QuestionFilter),
    Print(PrintMsg),
    /// Opens the dialog at this tab.
    Show(LearnTab),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum LearnTab {
    #[default]
    Lessons,
    Challenges,
    Practice,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PrintMsg {
    Questions(usize),
    Versions(usize),
    /// Downloads the exam: one file for each version, so that it can be printed on both sides.
    Sheet,
    Key,
}

/// Messages of a task's card, and of the script panel's buttons.
#[derive(Clone, Debug)]
pub enum TaskMsg {
    /// Continues to the next step of a lesson, or to the next exam question.
    GoOn,
    /// Shows the previous step again.
    Back,
    /// Returns the run to where the script left it.
    Return,
    /// Selects an answer: in a lesson by its line, in an exam question by its index.
    Choose(usize),
    /// The text in the number field has changed.
    Type(String),
    /// Submits the answer to an exam question.
    Answer,
    Hint,
    /// Plays the solution of a challenge, or the demonstration of the right answer.
    Solution,
    /// Restarts the task or the script.
    Again,
    /// Opens the previous run, or the challenge whose solution was shown.
    RunBefore,
    /// Closes the card, and stops its task.
    Close,
    /// Stops the script; its card stays and says so.
    Stop,
    NextLine,
    /// The file of this run's challenge has been fetched.
    Pose(Rc<PosedChallenge>),
    /// This run belongs to a finished lesson or exam question, so its cluster is to be restored.
    Recover(RunId),
    /// Does the next slice of background work: judging the run, or generating the next question.
    Work,
}

//! The input of a task.

use super::script_start::LoadedChallenge;
use raftglass_run::RunId;
use std::rc::Rc;

/// A message from the card of a lesson, challenge or exam question, or from the script panel's buttons.
#[derive(Clone, Debug)]
pub enum TaskMsg {
    /// Continues to the next step of a lesson, or to the next exam question.
    Continue,
    /// Shows the previous step again.
    Back,
    /// Returns the run to where the script left it.
    ReturnToScript,
    /// Selects an answer: in a lesson by its line, in an exam question by its index.
    Choose(usize),
    /// The text in the number field has changed.
    Type(String),
    /// Submits the answer to an exam question.
    Submit,
    /// Shows or hides the right answer to an exam question, without counting an answer.
    Reveal(bool),
    Hint,
    /// Presses the button of a playable figure with this index.
    Press(usize),
    /// Plays the solution of a challenge, the demonstration of the right answer, or a lesson's mistake.
    Solution,
    /// Replays the attempt at a challenge with its wrong rule restored.
    ReplayCorrectly,
    /// Continues a half-done task at its place, as its link has offered.
    Resume,
    /// Restarts the challenge or the script.
    Restart,
    /// Opens the task of a figure at its start.
    StartAgain,
    /// Opens the previous run, or the challenge whose solution was shown.
    OpenPreviousRun,
    /// Closes the card, and stops its lesson, challenge or question.
    Close,
    /// Stops the script. Its card stays open and shows that it was stopped.
    Stop,
    NextLine,
    /// The file of this run's challenge has been fetched.
    ChallengeFetched(Rc<LoadedChallenge>),
    /// This run belongs to a finished lesson or exam question, so its cluster is to be restored to normal
    /// operation.
    Recover(RunId),
    /// Judges the next slice of the run.
    RunSlice,
}

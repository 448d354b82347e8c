//! The messages of the Learn dialog, and of the card of a lesson, challenge or exam question.

use super::script_start::LoadedChallenge;
use raftglass_practice::QuestionFilter;
use raftglass_run::RunId;
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::lessons::Lesson;
use raftglass_text::search::faq::Question;
use raftglass_view::learn::course::Step;
use std::rc::Rc;

/// A message for the Learn dialog.
#[derive(Debug)]
pub enum LearnMsg {
    /// Opens the first lesson of the course at its beginning.
    StartCourse,
    /// Opens the task that is next according to the stored progress.
    ContinueCourse,
    /// Opens a task of the course. A started lesson is resumed.
    ContinueWith(Step),
    /// Opens a task of the course at its beginning.
    OpenStep(Step),
    /// Makes this step the one that *Continue* opens.
    SkipTo(Step),
    /// Opens a lesson at this step, starting at 1; 0 opens it at its beginning.
    OpenLesson(&'static Lesson, usize),
    /// Shows the short answer to a frequently asked question.
    ShowAnswer(&'static Question),
    /// Opens the rules panel, in which the user fills in Figure 2.
    OpenRules,
    /// Opens a built-in challenge.
    OpenChallenge(&'static ChallengeCard),
    /// Starts a series of exam questions.
    Practise(QuestionFilter),
    Print(PrintMsg),
    /// Opens the dialog at this tab.
    ShowTab(LearnTab),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum LearnTab {
    /// The course.
    #[default]
    Lessons,
    Challenges,
    Practice,
}

/// A message for the form that downloads a printable exam.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PrintMsg {
    /// Sets the number of questions.
    Questions(usize),
    /// Sets the number of versions.
    Versions(usize),
    /// Downloads the exam: one file for each version, so that it can be printed on both sides.
    SaveSheet,
    /// Downloads the answer key.
    SaveKey,
}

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
    /// Plays the solution of a challenge, the demonstration of the right answer, or a lesson's mistake.
    Solution,
    /// Replays the attempt at a challenge with its wrong rule restored.
    ReplayCorrectly,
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
    /// Does the next slice of background work: judging the run, or generating the next question.
    RunSlice,
}

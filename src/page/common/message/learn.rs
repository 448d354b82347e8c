//! The messages of the Learn dialog, and of the card of a lesson, challenge or exam question.

use raftglass_practice::QuestionFilter;
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::lessons::Lesson;
use raftglass_text::search::faq::Question;
use raftglass_view::learn::course::Step;
pub use raftglass_view::learn::message::TaskMsg;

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
    Cancel,
}

/// A message for the generator of printable exams. Lessons load neither the questions nor the zip writer.
#[derive(Debug)]
pub enum ExamMsg {
    /// Begins to generate a new exam, which is then downloaded with its answer key.
    Save,
    /// More questions have been generated, or all of them.
    Progressed,
}

//! The messages of the Learn dialog, and of the card of a lesson, challenge or exam question.

use raftglass_practice::QuestionFilter;
use raftglass_text::search::faq::Question;
use raftglass_view::learn::course::Step;
pub use raftglass_view::learn::message::TaskMsg;

/// A message for the Learn dialog.
pub enum LearnMsg {
    /// Opens the first lesson of the course.
    StartCourse,
    /// Opens the task that is next according to the stored progress.
    ContinueCourse,
    /// Opens a task of the course, and makes it the position unless it is finished.
    ContinueWith(Step),
    /// Opens a task of the course. A half-done one continues.
    OpenStep(Step),
    /// Discards the place in a task, and opens it at its beginning.
    StartAgain(Step),
    /// Makes this step the one that *Continue* opens.
    SkipTo(Step),
    /// Shows the short answer to a frequently asked question.
    ShowAnswer(&'static Question),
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
pub enum ExamMsg {
    /// Begins to generate a new exam, which is then downloaded with its answer key.
    Save,
    /// More questions have been generated, or all of them.
    Progressed,
}

/// The download of the time view's code has ended.
pub struct TimeViewLoaded;

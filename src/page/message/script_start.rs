//! The options with which a script starts in a new run, and the learning task that it belongs to.

use super::arrivals::TraceMsg;
use super::order::{Order, OrderOptions, RunSource};
use raftglass_practice::{Question, QuestionFilter, Series};
use raftglass_run::RunId;
use raftglass_script::script::{Challenge, Line, Script};
use raftglass_sim::{Invariant, Micros};
use raftglass_text::challenges::ChallengeCard;
use raftglass_view::kit::bookmark::Bookmark;
use std::rc::Rc;

#[derive(Clone)]
pub struct ScriptStart {
    pub script: Rc<Script>,
    pub mode: PlayMode,
    /// The script is fast-forwarded to this time.
    pub at: Micros,
    /// Fast-forwarding stops at this line, from 0, if that comes first.
    pub until: Option<usize>,
    /// Whether time passes after fast-forwarding.
    pub plays: bool,
    pub shows_panel: bool,
    /// The run that was open before, for the button that leads back.
    pub before: Option<RunId>,
    pub task: Option<Task>,
    /// Multiplies the page's speed.
    pub speed_factor: f64,
    /// The safety property that the script is about: violations of others do not stop it.
    pub breach: Option<Invariant>,
}

impl ScriptStart {
    /// Plays from the first line, at the page's speed, with the script panel shown.
    pub fn watch(script: Rc<Script>, before: Option<RunId>) -> ScriptStart {
        ScriptStart {
            script,
            mode: PlayMode::Watch,
            at: Micros::ZERO,
            until: None,
            plays: true,
            shows_panel: true,
            before,
            task: None,
            speed_factor: 1.0,
            breach: None,
        }
    }

    /// The order that opens a new run with this script.
    pub fn order(self) -> Order {
        Order { source: RunSource::New(Rc::new(self.script.setup())), options: self.order_options() }
    }

    pub fn order_options(self) -> OrderOptions {
        OrderOptions { script: Some(Rc::new(self)), ..OrderOptions::default() }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PlayMode {
    /// At the page's speed, pausing at notes and questions.
    Watch,
    /// As fast as possible.
    ToTheEnd,
}

#[derive(Clone)]
pub enum Task {
    /// A built-in lesson, fast-forwarded to the bookmark.
    Lesson(Bookmark),
    OwnLesson(OwnLesson),
    Challenge(Rc<PosedChallenge>),
    Solution(Rc<PosedChallenge>),
    /// An exam question, or the demonstration of its answer.
    Question(Rc<PosedQuestion>),
}

/// A custom lesson: a script with questions from a user's file or a host page.
#[derive(Clone)]
pub struct OwnLesson {
    /// The file's name, which is part of the result code.
    pub file: Option<Rc<str>>,
    /// Where to resume: the step, and the answers as in a [`Bookmark`].
    pub read: Option<(usize, Vec<usize>)>,
    /// Whether the cluster is restored at the end. Otherwise the host page continues with it as it is.
    pub recovers: bool,
}

#[derive(PartialEq, Eq, Debug)]
pub struct PosedChallenge {
    pub challenge: Challenge,
    /// Its entry in the Learn dialog, if it is built in.
    pub card: Option<&'static ChallengeCard>,
}

/// An exam question within its series.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PosedQuestion {
    pub question: Question,
    /// The filter for the questions of the series.
    pub wanted: QuestionFilter,
    /// The questions so far, this one last, with what was answered.
    pub series: Series,
    /// The number of questions in the series.
    pub length: usize,
    /// Whether the run demonstrates the right answer.
    pub watched: bool,
    /// Why it is asked instead of the questions that the URL names.
    pub instead: Option<String>,
    /// All questions about the open trace, if this is one of them; otherwise empty.
    pub traced: Rc<[TracedQuestion]>,
}

/// An exam question about the open trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TracedQuestion {
    pub question: Question,
    /// The trace's line, and what happens there.
    pub about: String,
    /// The indexes of the test and of its event.
    pub place: (usize, usize),
}

impl TracedQuestion {
    /// Shows its line in the trace.
    pub fn show(&self) -> TraceMsg {
        let (test, event) = self.place;
        TraceMsg::Place { test, event }
    }
}

impl PosedQuestion {
    /// This question's entry in `traced`.
    pub fn of_trace(&self) -> Option<&TracedQuestion> {
        self.traced.get(self.series.given().count().checked_sub(1)?)
    }

    pub fn has_next(&self) -> bool {
        self.traced.is_empty() || self.series.given().count() < self.traced.len()
    }
}

pub fn has_questions(script: &Script) -> bool {
    script.lines.iter().any(|line| matches!(line, Line::Question(_)))
}

/// Where a lesson resumes: the step, from 1, and the answers given before.
pub fn resume_point(start: &ScriptStart) -> Option<(usize, &[usize])> {
    match &start.task {
        Some(Task::Lesson(mark)) => Some((mark.step.max(1), &mark.answers)),
        Some(Task::OwnLesson(own)) => own.read.as_ref().map(|(step, answers)| (*step, answers.as_slice())),
        _ => None,
    }
}

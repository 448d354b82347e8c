//! The options with which a script starts in a new run, and the lesson, challenge or exam question that it
//! belongs to.

use super::mode::{Mode, Origin, Resume};
use crate::learn::lesson_bookmark::Bookmark;
use crate::learn::task::TaskKind;
use raftglass_embed::{Options, SCRIPT_END};
use raftglass_practice::{Question, QuestionFilter, QuestionKind, Series};
use raftglass_run::RunId;
use raftglass_script::script::{Challenge, Line, Script};
use raftglass_sim::{Invariant, Micros};
use raftglass_text::learn::challenges::ChallengeCard;
use std::rc::Rc;

/// A script with the options for starting it in a new run.
#[derive(Clone)]
pub struct ScriptStart {
    pub script: Rc<Script>,
    /// Whether the script comes from its author's file, link or element, and not from the simulator.
    pub is_authored: bool,
    pub play_mode: PlayMode,
    /// The virtual time to which the script is fast-forwarded.
    pub at: Micros,
    /// The index of the line at which fast-forwarding stops, if that comes before `at`.
    pub until: Option<usize>,
    /// Whether the script is a lesson that continues where it was before the page was loaded.
    pub is_resumed: bool,
    /// Whether the script is a lesson that starts again, because the key of an answered question has changed.
    pub has_changed_key: bool,
    /// Whether the script belongs to the attempt of the previous run, whose answers and result the host page has.
    pub continues_attempt: bool,
    /// Whether the run plays after fast-forwarding.
    pub autoplay: bool,
    pub shows_panel: bool,
    /// The previously open run, for the button that returns to it.
    pub previous_run: Option<RunId>,
    pub task: Option<Task>,
    /// The step at which the solution of a challenge resumes, or 0 to play it from its beginning.
    pub solution_step: usize,
    /// The index of the line at which a script without a task continues.
    pub resume_line: Option<usize>,
    /// The factor by which the page's speed is multiplied.
    pub speed_factor: f64,
    /// The safety property that the script is expected to violate. Violations of other properties do not stop
    /// the script.
    pub expected_violation: Option<Invariant>,
    /// Whether the script starts in a new branch of a reopened run, so that the run's other branches are kept.
    pub in_new_branch: bool,
}

impl ScriptStart {
    /// Creates the default options: play from the first line, at the page's speed, with the script panel
    /// shown.
    pub fn new(script: Rc<Script>, previous_run: Option<RunId>) -> ScriptStart {
        ScriptStart {
            script,
            is_authored: false,
            play_mode: PlayMode::Watch,
            at: Micros::ZERO,
            until: None,
            is_resumed: false,
            has_changed_key: false,
            continues_attempt: false,
            autoplay: true,
            shows_panel: true,
            previous_run,
            task: None,
            solution_step: 0,
            resume_line: None,
            speed_factor: 1.0,
            expected_violation: None,
            in_new_branch: false,
        }
    }

    /// Returns whether the script replays an attempt at a challenge on a correct cluster.
    pub fn is_replay(&self) -> bool {
        matches!(self.task, Some(Task::Solution(_))) && !self.script.lines.iter().any(Line::starts_attempt)
    }

    /// Returns whether the script sets up a playable figure, or is its solution.
    pub fn is_playable(&self) -> bool {
        matches!(&self.task, Some(Task::Challenge(loaded) | Task::Solution(loaded)) if loaded.challenge.is_playable())
    }

    /// Creates the options for an author's lesson, figure or plain run. It is a task if its [`Mode`] resumes.
    pub fn authored(script: Rc<Script>, file: Option<&str>, at: Micros, options: &Options) -> ScriptStart {
        let is_task = Mode::of(&script, Origin::Author, at, options).resume != Resume::Cluster;
        let lesson = CustomLesson { file: file.map(Rc::from), resume_at: None };
        ScriptStart {
            is_authored: true,
            at,
            task: is_task.then_some(Task::CustomLesson(lesson)),
            ..ScriptStart::new(script, None)
        }
    }

    /// Creates the options for playing a task's script without the script panel.
    pub fn of_task(script: Script, task: Task, previous_run: Option<RunId>) -> ScriptStart {
        ScriptStart {
            task: Some(task),
            shows_panel: false,
            ..ScriptStart::new(Rc::new(script), previous_run)
        }
    }

    /// Like [`ScriptStart::of_task`], for a script that belongs to the open attempt.
    pub fn continuing(script: Script, task: Task, previous_run: Option<RunId>) -> ScriptStart {
        ScriptStart { continues_attempt: true, ..ScriptStart::of_task(script, task, previous_run) }
    }

    /// Creates the options that fast-forward a challenge to where the learner takes over, and pause there.
    pub fn of_challenge(loaded: Rc<LoadedChallenge>, previous_run: Option<RunId>) -> ScriptStart {
        let start = ScriptStart::of_task(loaded.challenge.start(), Task::Challenge(loaded), previous_run);
        ScriptStart { at: SCRIPT_END, autoplay: false, ..start }
    }

    /// Returns how the script is shown, resumed and ended on a page with these options.
    pub fn mode(&self, options: &Options) -> Mode {
        let origin = match &self.task {
            _ if self.is_playable() => Origin::Playable,
            None if !self.is_authored => Origin::Simulator,
            None | Some(Task::CustomLesson(_)) => Origin::Author,
            Some(Task::Lesson(_)) => Origin::BuiltIn,
            Some(Task::Mistake(_) | Task::Solution(_)) => Origin::Demo,
            Some(Task::Challenge(_) | Task::Question(_) | Task::Rules | Task::RulesRun) => Origin::Exercise,
        };
        Mode::of(&self.script, origin, self.at, options)
    }

    /// Returns the options for restarting the script.
    pub fn restarted(&self) -> ScriptStart {
        let ScriptStart { is_authored, at, until, autoplay, shows_panel, ref script, ref task, .. } = *self;
        let task = task.clone().map(|task| match task {
            Task::Lesson(mark) => Task::Lesson(Bookmark::at(mark.lesson, 0)),
            Task::CustomLesson(custom) => Task::CustomLesson(CustomLesson { resume_at: None, ..custom }),
            task => task,
        });
        let again = ScriptStart { is_authored, task, ..ScriptStart::new(script.clone(), None) };
        if at == SCRIPT_END { ScriptStart { at, until, autoplay, shows_panel, ..again } } else { again }
    }

    /// Starts the script in place of the stored run `replaced`, or else in a new run.
    pub fn replacing(self, replaced: Option<RunId>) -> Launch {
        Launch { start: self, run: replaced.map_or(Placement::New, Placement::Replace) }
    }
}

/// A script together with the run in which it starts.
#[derive(Clone)]
pub struct Launch {
    pub start: ScriptStart,
    pub run: Placement,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Placement {
    /// A new run. On a page with a single run, it replaces that one.
    New,
    /// A new run in place of this stored one.
    Replace(RunId),
    /// This stored run, which continues.
    Continue(RunId),
}

impl From<ScriptStart> for Launch {
    fn from(start: ScriptStart) -> Launch {
        Launch { start, run: Placement::New }
    }
}

/// The pace at which a script is played.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PlayMode {
    /// At the page's speed, pausing at explanatory text and questions.
    Watch,
    /// As fast as possible.
    ToTheEnd,
}

/// The task that a script belongs to. A task has a run and a history entry of its own.
#[derive(Clone)]
pub enum Task {
    /// A built-in lesson, fast-forwarded to the bookmarked step.
    Lesson(Bookmark),
    /// A built-in lesson's mistake, played with the rule off. It is stored as the bookmarked end of that lesson.
    Mistake(Bookmark),
    CustomLesson(CustomLesson),
    Challenge(Rc<LoadedChallenge>),
    /// The playback of a challenge's solution, or of an attempt at it with the wrong rule restored.
    Solution(Rc<LoadedChallenge>),
    /// An exam question, or the demonstration of its answer.
    Question(Rc<PosedQuestion>),
    /// *Write the rules*, whose script only sets up a cluster.
    Rules,
    /// A run that is watched from the rules.
    RulesRun,
}

impl Task {
    pub fn kind(&self) -> Option<TaskKind> {
        match self {
            Task::Lesson(_) | Task::Mistake(_) | Task::CustomLesson(_) => Some(TaskKind::Lesson),
            Task::Challenge(_) | Task::Solution(_) => Some(TaskKind::Challenge),
            Task::Question(posed) => Some(posed.kind()),
            Task::Rules => Some(TaskKind::Rules),
            Task::RulesRun => None,
        }
    }

    /// Returns the URL parameter that opens the task, or `None` for a custom task or a question about a trace.
    pub fn url_parameter(&self) -> Option<String> {
        match self {
            Task::Lesson(mark) | Task::Mistake(mark) => Some(format!("lesson={}", mark.lesson.name)),
            Task::CustomLesson(_) => None,
            Task::Challenge(loaded) | Task::Solution(loaded) => {
                loaded.card.map(|card| format!("challenge={}", card.name))
            }
            Task::Question(posed) if !posed.traced.is_empty() => None,
            Task::Question(posed) => {
                // A seed selects the first question only as a part of its full name.
                let filter =
                    QuestionFilter { seed: posed.filter.name().map(|name| name.seed), ..posed.filter };
                Some(format!("practice={filter}").trim_end_matches('=').to_owned())
            }
            Task::Rules | Task::RulesRun => Some("rules".to_owned()),
        }
    }
}

/// A custom lesson: a script from a user's file or a host page.
#[derive(Clone)]
pub struct CustomLesson {
    /// The file's name, which is part of the code with which a teacher verifies the score.
    pub file: Option<Rc<str>>,
    /// The point at which to resume: the step, and the number of the chosen answer for each question (0 if
    /// unanswered).
    pub resume_at: Option<(usize, Vec<usize>)>,
}

/// A challenge whose script has been loaded.
#[derive(PartialEq, Eq, Debug)]
pub struct LoadedChallenge {
    pub challenge: Challenge,
    /// The challenge's entry in the Learn dialog, if it is built in.
    pub card: Option<&'static ChallengeCard>,
}

/// An exam question within its series.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PosedQuestion {
    pub question: Question,
    /// The filter for the questions of the series.
    pub filter: QuestionFilter,
    /// The questions so far with their answers, ending with this one.
    pub series: Series,
    /// The number of questions in the series.
    pub length: usize,
    /// Whether the run demonstrates the right answer.
    pub is_demonstration: bool,
    /// The error to show if this question replaces an invalid selection in the URL.
    pub fallback_notice: Option<String>,
    /// All questions about the open trace, if this is one of them; otherwise empty.
    pub traced: Rc<[TracedQuestion]>,
}

/// An exam question about the open trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TracedQuestion {
    pub question: Question,
    /// The description of the trace line that the question is about.
    pub context: String,
    /// The indexes of the test and of its event.
    pub event_index: (usize, usize),
}

impl PosedQuestion {
    /// Appends a question to a series, or starts a new series with it if `length` questions have been
    /// answered.
    pub fn next_in_series(
        series: Series,
        length: usize,
        question: Question,
        filter: QuestionFilter,
    ) -> PosedQuestion {
        let (mut series, length) =
            if series.answered() < length { (series, length) } else { (Series::default(), filter.length()) };
        series.ask(question.name);
        PosedQuestion::new(question, filter, series, length)
    }

    pub fn new(question: Question, filter: QuestionFilter, series: Series, length: usize) -> PosedQuestion {
        PosedQuestion {
            question,
            filter,
            series,
            length,
            is_demonstration: false,
            fallback_notice: None,
            traced: Rc::default(),
        }
    }

    pub fn kind(&self) -> TaskKind {
        if self.question.name.kind == QuestionKind::Study { TaskKind::StudyQuiz } else { TaskKind::Question }
    }

    /// Returns this question's entry in `traced`, if it is about a trace.
    pub fn of_trace(&self) -> Option<&TracedQuestion> {
        self.traced.get(self.series.given().count().checked_sub(1)?)
    }

    pub fn has_next(&self) -> bool {
        self.traced.is_empty() || self.series.given().count() < self.traced.len()
    }
}

/// Returns the point at which a lesson resumes: the step, starting at 1, and the answers given before.
/// Returns `None` if the script is not a lesson to resume.
pub fn resume_point(start: &ScriptStart) -> Option<(usize, &[usize])> {
    match &start.task {
        Some(Task::Lesson(mark)) => Some((mark.step.max(1), &mark.answers)),
        Some(Task::Mistake(_)) => Some((1, &[])),
        Some(Task::CustomLesson(custom)) => {
            custom.resume_at.as_ref().map(|(step, answers)| (*step, answers.as_slice()))
        }
        _ => (start.solution_step > 0).then_some((start.solution_step, &[])),
    }
}

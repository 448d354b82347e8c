//! The script player: for users' scripts, lessons, solutions of challenges, and the runs of exam questions.

mod card;
mod detour;
mod history;
mod last_step;
pub(super) mod lesson;
mod playback;
mod position;
mod trial;

use super::lesson_bookmark::Bookmark;
use super::mode::{Look, Mode};
use super::script_start::{LoadedChallenge, ScriptStart, Task, resume_point};
use crate::timeline::Position;
use detour::{Departure, Relation};
use history::{Pause, StepHistory};
use last_step::LastStep;
use lesson::LessonState;
use raftglass_embed::Options;
use raftglass_node::store::Storage;
use raftglass_run::share::performance_at;
use raftglass_run::{Pace, Session};
use raftglass_script::script::{Line, PlayerState, QuizQuestion, Script, ScriptKind, ScriptPlayer};
use raftglass_sim::{BranchId, Micros};
use raftglass_text::learn::lessons::Lesson;
use std::cell::OnceCell;
use std::rc::Rc;
use std::sync::Arc;

/// Plays a script in the open run, frame by frame.
pub struct Player {
    pub script_player: ScriptPlayer,
    pub start: ScriptStart,
    pace: Pace,
    /// The remaining real time before the next line runs, in milliseconds.
    delay_ms: f64,
    /// The run's number of notifications when the script last paused.
    pub paused_after: u64,
    pub lesson_state: LessonState,
    /// Whether the user has stopped the script before its end.
    pub stopped: bool,
    /// The position at which the script left the run.
    position: Position,
    relation: Relation,
    departure: Option<Departure>,
    /// The state in which the script has left the cluster; `None` until it is done.
    last_step: Option<LastStep>,
    /// The key of the untouched script, computed on first use.
    key: OnceCell<Option<Vec<QuizQuestion>>>,
    /// Whether the host's actions may have changed which answers the run shows as correct.
    has_host_actions: bool,
    /// Whether the reader has acted between two of the script's steps.
    has_reader_actions: bool,
    /// The branch in which the script plays; `None` until the timeline has loaded the history.
    branch: Option<BranchId>,
    /// Whether the player is fast-forwarding to [`ScriptStart::at`].
    seeking_start: bool,
    /// The lesson step that the player is fast-forwarding to, or 0 if none.
    target_step: usize,
    /// The line that the player is fast-forwarding to, if any.
    target_line: Option<usize>,
    pub history: StepHistory,
    pub mode: Mode,
    /// The line of each action of a solution, once its past has been displayed.
    action_lines: OnceCell<Vec<usize>>,
}

/// The view model of a playing script, for the script panel.
#[derive(Clone)]
pub struct PlayerView {
    pub lines: Arc<[Line]>,
    /// The index of the current line.
    pub line: usize,
    pub state: PlayerState,
    /// The number of expectations met, and their total.
    pub expectations: (usize, usize),
    /// Whether the user has stopped the script.
    pub stopped: bool,
    /// Whether there is a run to go back to.
    pub has_previous_run: bool,
    /// The virtual time at which the script ended; zero until then.
    pub end: Micros,
    /// Whether the lines after the current one are hidden, because they could give answers away.
    pub hides_later_lines: bool,
}

impl PlayerView {
    pub fn is_over(&self) -> bool {
        self.stopped || matches!(self.state, PlayerState::Failed(_) | PlayerState::Done)
    }
}

impl Player {
    fn new(script_player: ScriptPlayer, start: ScriptStart, options: &Options) -> Player {
        Player {
            mode: start.mode(options),
            script_player,
            target_line: start.resume_line,
            seeking_start: start.at > Micros::ZERO,
            target_step: resume_point(&start).map_or(0, |(step, _)| step),
            start,
            pace: Pace::default(),
            delay_ms: 0.0,
            paused_after: 0,
            lesson_state: LessonState::default(),
            stopped: false,
            position: Position::default(),
            relation: Relation::AtScript,
            departure: None,
            last_step: None,
            key: OnceCell::new(),
            has_host_actions: false,
            action_lines: OnceCell::new(),
            has_reader_actions: false,
            branch: None,
            history: StepHistory::default(),
        }
    }

    /// Creates a player at the script's first line.
    pub fn begin(session: &Session<impl Storage>, requested: &ScriptStart, options: &Options) -> Player {
        let mut start = ScriptStart { is_resumed: false, has_changed_key: false, ..requested.clone() };
        // An embed has only one run, so there is none to go back to.
        start.previous_run.take_if(|before| session.run() == Some(before));
        let mut player = Player::new(ScriptPlayer::new(&start.script), start, options);
        if player.starts_at_first_note() {
            player.target_step = player.target_step.max(1);
        }
        player
    }

    /// Returns whether the script is a lesson that begins with a note. The lines before it are its initial state.
    fn starts_at_first_note(&self) -> bool {
        let first_text = self.script_player.lines().iter().find(|line| line.is_text());
        let plays_from_start = self.start.autoplay && !self.seeking_start && self.solution_of().is_none();
        plays_from_start && self.mode.look >= Look::Steps && matches!(first_text, Some(Line::Prose(_)))
    }

    /// Creates a player for the script of a shared run, at the line that the run has reached. Returns `None`
    /// if the run has diverged from the script or is too long to replay.
    pub fn resume(script: &Script, session: &Session<impl Storage>, options: &Options) -> Option<Player> {
        let shared = Rc::new(script.clone());
        let start = match script.kind() {
            ScriptKind::Lesson => ScriptStart::authored(shared, None, Micros::ZERO, options),
            _ => ScriptStart::new(shared, None),
        };
        let start = ScriptStart { shows_panel: false, ..start };
        let mut player = Player::new(performance_at(script, session.world())?, start, options);
        player.record_state(session);
        Some(player)
    }

    pub fn script(&self) -> Script {
        Script { lines: self.script_player.lines().to_vec() }
    }

    /// Returns the number of actions that the script and its recovery have applied, or `None` if the reader's are among them.
    pub fn own_action_count(&self) -> Option<usize> {
        (!self.has_reader_actions).then_some(self.played_on_from().unwrap_or(&self.position).actions.len())
    }

    /// Returns whether the reader has answered a question, or changed the cluster while the script had a step.
    pub fn has_reader_input(&self) -> bool {
        self.has_reader_actions || self.is_on_detour() || self.lesson_state.has_answer()
    }

    /// Returns whether the script was stopped, has failed, or is done.
    pub fn is_over(&self) -> bool {
        self.stopped || self.script_player.is_over()
    }

    pub fn is_fast_forwarding(&self) -> bool {
        (self.seeking_start || self.target_step > 0 || self.target_line.is_some())
            && !self.is_over()
            && !self.has_diverged()
    }

    /// Returns whether the script is a running lesson, or a task that is fast-forwarding to its start.
    pub fn plays_to_next_text(&self) -> bool {
        !self.is_over() && self.mode.look >= Look::Steps
            || self.start.task.is_some() && self.is_fast_forwarding()
    }

    /// Returns the index of the line at which the script would continue, or its number of lines if it is over.
    pub fn reached_line(&self) -> usize {
        if self.is_over() {
            self.script_player.lines().len()
        } else {
            self.target_line.unwrap_or(self.script_player.line())
        }
    }

    /// Returns whether the script has reached its end without a failure.
    pub fn is_done(&self) -> bool {
        *self.script_player.state() == PlayerState::Done
    }

    /// Returns whether the script is paused: at explanatory text, a question, a safety violation, or its end.
    pub fn is_paused(&self) -> bool {
        *self.script_player.state() != PlayerState::Running
    }

    pub fn view(&self, now: Micros) -> PlayerView {
        PlayerView {
            lines: self.script_player.lines().clone(),
            line: self.script_player.line(),
            state: self.script_player.state().clone(),
            expectations: self.script_player.expectations(),
            stopped: self.stopped,
            has_previous_run: self.start.previous_run.is_some(),
            end: if self.is_done() { now } else { Micros::ZERO },
            hides_later_lines: self.mode.look == Look::Lesson,
        }
    }

    /// Returns the challenge whose solution is being played, if any.
    pub fn solution_of(&self) -> Option<&Rc<LoadedChallenge>> {
        match &self.start.task {
            Some(Task::Solution(loaded)) => Some(loaded),
            _ => None,
        }
    }

    /// Returns the end of the lesson whose mistake is being played, if any.
    pub fn mistake_of(&self) -> Option<&Bookmark> {
        match &self.start.task {
            Some(Task::Mistake(end)) => Some(end),
            _ => None,
        }
    }

    /// Returns whether the script waits for the reader to perform its next step.
    pub fn is_prompting(&self) -> bool {
        matches!(self.script_player.state(), PlayerState::AtPrompt(_))
    }

    /// Returns the built-in lesson that is being played, if any.
    pub fn lesson(&self) -> Option<&'static Lesson> {
        match &self.start.task {
            Some(Task::Lesson(mark)) => Some(mark.lesson),
            _ => None,
        }
    }

    /// Starts fast-forwarding to the next text. Returns `false` unless the script is a lesson between two
    /// steps.
    pub fn skip_to_next_step(&mut self) -> bool {
        let skips = self.mode.look >= Look::Steps && !self.is_paused();
        if skips {
            // A prompt has the number of the step before it.
            self.target_step = self.step().0.max(1);
        }
        skips
    }

    /// Continues after a pause at explanatory text, a question or a safety violation.
    pub fn proceed(&mut self) {
        self.delay_ms = 0.0;
        self.lesson_state.clear_verdict(self.script_player.state());
        self.script_player.resume();
    }

    /// Remembers the run's position, and the paragraph or question that the script shows there.
    fn record_state(&mut self, session: &Session<impl Storage>) {
        self.position = Position::of(session.world());
        self.lesson_state.update(&self.script_player, session.world());
        self.lesson_state.record_guess(&self.script_player, session.world());
        if self.is_paused() {
            self.paused_after = session.world().notification_count();
        }
        if self.is_done() && self.last_step.is_none() {
            self.last_step = Some(LastStep::of(session.world(), self.mode.end));
        }
        self.record_step();
    }

    fn record_step(&mut self) {
        // The steps before `at` are not part of the figure, even if a frame happens to end at one.
        if self.seeking_start {
            return;
        }
        if let Some((pause, view)) = self.pause().zip(self.step_view()) {
            self.history.record(pause, view, &self.position);
        }
    }

    /// Returns the step at which the script waits, or `None` if it plays, has failed or was stopped.
    pub(super) fn pause(&self) -> Option<Pause> {
        match self.script_player.state() {
            _ if self.stopped => None,
            PlayerState::AtNote(_) | PlayerState::AtQuestion { .. } | PlayerState::AtPrompt(_) => {
                Some(Pause(self.script_player.line()))
            }
            PlayerState::Done => Some(Pause(self.script_player.lines().len())),
            PlayerState::Running | PlayerState::AtViolation | PlayerState::Failed(_) => None,
        }
    }

    pub fn has_previous_step(&self) -> bool {
        self.history.previous(self.pause()).is_some()
    }
}

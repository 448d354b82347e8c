//! The script player: for users' scripts, lessons, solutions of challenges, and the runs of exam questions.

use super::lesson::{LessonState, question_lines};
use super::step_history::StepHistory;
use crate::page::common::browser::PageSession;
use crate::page::common::dom::clock::now_ms;
use crate::page::common::dom::url;
use crate::page::common::message::script_start::{
    CustomLesson, LoadedChallenge, PlayMode, ScriptStart, Task, has_questions, resume_point,
};
use crate::page::common::run_state::RunState;
use raftglass_embed::{MAX_SEEK_TIME, SCRIPT_END};
use raftglass_run::Pace;
use raftglass_run::share::performance_at;
use raftglass_script::script::{Detail, Line, PlayerState, Script, ScriptPlayer, Subject};
use raftglass_sim::{Actions, BranchId, Invariant, Micros, Place};
use raftglass_text::learn::lessons::Lesson;
use raftglass_view::learn::lesson_bookmark::Bookmark;
use raftglass_view::learn::scene::prompt_is_next;
use std::rc::Rc;
use std::sync::Arc;

/// Real time for which a line is highlighted before it runs, in milliseconds.
const HIGHLIGHT_MS: f64 = 350.0;

/// The time budget of fast-forwarding per frame, in milliseconds, so that the page stays responsive.
const SLICE_MS: f64 = 12.0;

/// The number of script steps between two checks of the frame's real-time budget.
const STEPS_PER_CLOCK_CHECK: u64 = 200;

/// Maximum virtual time between two flushes to storage.
const FLUSH_INTERVAL: Micros = Micros::from_millis(1_000);

/// The longest virtual time without events that the replay of an attempt plays at the page's speed.
const MAX_REPLAYED_PAUSE: Micros = Micros::from_millis(50);

/// Plays a script in the open run, frame by frame.
pub struct Player {
    pub script_player: ScriptPlayer,
    pub start: ScriptStart,
    pace: Pace,
    /// The remaining highlight time of the next line, in milliseconds.
    highlight_left_ms: f64,
    pub lesson_state: LessonState,
    /// Whether the user has stopped the script before its end.
    pub stopped: bool,
    /// The position at which the script left the run (virtual time and event count), and the actions up to
    /// there.
    position: (Place, Actions),
    /// Whether the reader has acted between two of the script's steps.
    has_reader_actions: bool,
    /// The branch in which the script plays; `None` until the timeline has loaded the history.
    branch: Option<BranchId>,
    /// Whether the player is fast-forwarding to [`ScriptStart::at`].
    seeking_start: bool,
    /// The lesson step that the player is fast-forwarding to, or 0 if none.
    target_step: usize,
    pub history: StepHistory,
    /// Whether the page is embedded without panels.
    pub in_figure: bool,
    /// Whether the script has `show consequences`, so that no violation stops it.
    shows_consequences: bool,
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
    /// Whether the script is a lesson, whose later lines would reveal the answers to its questions.
    pub is_lesson: bool,
}

impl PlayerView {
    pub fn is_over(&self) -> bool {
        self.stopped || matches!(self.state, PlayerState::Failed(_) | PlayerState::Done)
    }
}

impl Player {
    fn new(script_player: ScriptPlayer, start: ScriptStart) -> Player {
        let options = url::options();
        Player {
            in_figure: options.embed && options.panels.is_none(),
            shows_consequences: start.script.lines.iter().any(|line| matches!(line, Line::Show(items) if items.contains(&Subject::Detail(Detail::Consequences)))),
            script_player,
            seeking_start: start.at > Micros::ZERO,
            target_step: resume_point(&start).map_or(0, |(step, _)| step),
            start,
            pace: Pace::default(),
            highlight_left_ms: 0.0,
            lesson_state: LessonState::default(),
            stopped: false,
            position: Default::default(),
            has_reader_actions: false,
            branch: None,
            history: StepHistory::default(),
        }
    }

    /// Creates a player at the script's first line.
    pub fn begin(session: &PageSession, requested: &ScriptStart) -> Player {
        let mut start = ScriptStart { is_resumed: false, ..requested.clone() };
        // An embed has only one run, so there is none to go back to.
        start.previous_run.take_if(|before| session.run() == Some(before));
        let mut player = Player::new(ScriptPlayer::new(&start.script), start);
        if player.starts_at_first_note() {
            player.target_step = player.target_step.max(1);
        }
        player
    }

    /// Returns whether the script is a lesson that begins with a note. The lines before it are its initial state.
    fn starts_at_first_note(&self) -> bool {
        let first_text = self.script_player.lines().iter().find(|line| line.is_text());
        let plays_from_start = self.start.autoplay && !self.seeking_start && self.solution_of().is_none();
        plays_from_start && self.is_shown_as_lesson() && matches!(first_text, Some(Line::Prose(_)))
    }

    /// Creates a player for the script of a shared run, at the line that the run has reached. Returns `None`
    /// if the run has diverged from the script or is too long to replay.
    pub fn resume(script: &Script, session: &PageSession) -> Option<Player> {
        let custom = CustomLesson { file: None, resume_at: None, recovers: true, is_dropped: false };
        let start = ScriptStart {
            shows_panel: false,
            task: has_questions(script).then_some(Task::CustomLesson(custom)),
            ..ScriptStart::new(Rc::new(script.clone()), None)
        };
        let mut player = Player::new(performance_at(script, session.world())?, start);
        player.record_state(session);
        Some(player)
    }

    pub fn script(&self) -> Script {
        Script { lines: self.script_player.lines().to_vec() }
    }

    /// Returns whether the run is at the position where the script left it, so that the script can continue.
    /// A custom script allows the reader's actions during a pause, since it may ask for them; a built-in one
    /// does not, and neither does a prompt.
    pub fn is_in_sync(&self, session: &PageSession) -> bool {
        let ((place, actions), world) = (&self.position, session.world());
        let allows_more = !self.is_built_in() && !self.is_prompting();
        // Another branch may have other actions at the same position.
        Place::of(world) == *place
            && world
                .record()
                .actions()
                .first_difference(actions)
                .is_none_or(|index| allows_more && index == actions.len())
    }

    /// Remembers `active` as the branch in which the script plays, if the run is where the script left it.
    pub fn refresh(&mut self, session: &PageSession, active: Option<BranchId>) {
        if !session.is_past() && self.is_in_sync(session) {
            self.branch = active;
        }
    }

    /// Returns the point to return to if the reader has changed the run: the branch, the position, and the
    /// number of actions there. Returns `None` if the run still follows the script.
    pub fn diverged_at(&self, session: &PageSession) -> Option<(BranchId, Place, usize)> {
        let (place, actions) = (self.position.0, self.position.1.len());
        let diverged = !self.is_over() && !session.is_past() && !self.is_in_sync(session);
        self.branch.filter(|_| diverged).map(|branch| (branch, place, actions))
    }

    /// Notes whether the reader has acted since the script's last step. Call it before the script continues.
    pub fn detect_reader_actions(&mut self, session: &PageSession) {
        self.has_reader_actions |= session.world().record().actions().len() > self.position.1.len();
    }

    /// Returns the number of actions that the script has applied, or `None` if the reader's are among them.
    pub fn own_action_count(&self) -> Option<usize> {
        (!self.has_reader_actions).then_some(self.position.1.len())
    }

    /// Records the run's current position as the script's.
    pub fn mark_position(&mut self, session: &PageSession) {
        let world = session.world();
        self.position = (Place::of(world), world.record().actions().clone());
    }

    /// Returns whether the script belongs to a lesson, challenge or exam question, after which the cluster is
    /// restored to normal operation.
    pub fn is_teaching(&self) -> bool {
        match &self.start.task {
            None | Some(Task::Rules | Task::RulesRun) => false,
            // A lesson that starts at its end only shows its final state.
            Some(Task::Lesson(_)) => self.start.at != SCRIPT_END,
            Some(Task::CustomLesson(custom)) => custom.recovers && self.start.at != SCRIPT_END,
            Some(Task::Challenge(_) | Task::Solution(_) | Task::Question(_) | Task::Mistake(_)) => true,
        }
    }

    /// Returns whether the script was stopped, or is done and shows no question or verdict that the reader
    /// may still be reading.
    pub fn has_ended(&self) -> bool {
        self.stopped || self.is_done() && (self.is_lesson() || self.lesson_state.is_idle())
    }

    /// Returns whether the script was stopped, has failed, or is done.
    pub fn is_over(&self) -> bool {
        self.stopped || self.script_player.is_over()
    }

    /// Returns the options for restarting the script.
    pub fn restart_options(&self) -> ScriptStart {
        let ScriptStart { at, until, autoplay, shows_panel, ref script, ref task, .. } = self.start;
        let task = task.clone().map(|task| match task {
            Task::Lesson(mark) => Task::Lesson(Bookmark::at(mark.lesson, 0)),
            Task::CustomLesson(custom) => Task::CustomLesson(CustomLesson { resume_at: None, ..custom }),
            task => task,
        });
        let again = ScriptStart { task, ..ScriptStart::new(script.clone(), None) };
        if at == SCRIPT_END { ScriptStart { at, until, autoplay, shows_panel, ..again } } else { again }
    }

    pub fn is_fast_forwarding(&self) -> bool {
        (self.seeking_start || self.target_step > 0) && !self.is_over()
    }

    /// Returns whether the script is a running lesson, or a task that is fast-forwarding to its start.
    pub fn plays_to_next_text(&self) -> bool {
        !self.is_over() && self.is_shown_as_lesson() || self.start.task.is_some() && self.is_fast_forwarding()
    }

    /// Returns whether the script has reached its end without a failure.
    pub fn is_done(&self) -> bool {
        *self.script_player.state() == PlayerState::Done
    }

    /// Returns whether the script is paused: at explanatory text, a question, a safety violation, or its end.
    pub fn is_paused(&self) -> bool {
        *self.script_player.state() != PlayerState::Going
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
            is_lesson: self.is_lesson(),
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

    /// Returns whether the script is a built-in lesson, its mistake, or the solution of a built-in challenge.
    fn is_built_in(&self) -> bool {
        self.lesson().is_some()
            || self.mistake_of().is_some()
            || self.solution_of().is_some_and(|loaded| loaded.card.is_some())
    }

    /// Returns whether the script is built in or dropped, is a replay, or has questions with answers.
    pub fn is_lesson(&self) -> bool {
        self.is_built_in()
            || matches!(&self.start.task, Some(Task::CustomLesson(custom)) if custom.is_dropped)
            || self.start.is_replay()
            || question_lines(self.script_player.lines()).next().is_some()
    }

    /// Returns whether the script always shows a text, from its first step to its end. In a figure, that includes
    /// scripts without questions.
    pub fn is_shown_as_lesson(&self) -> bool {
        let is_own = matches!(self.start.task, None | Some(Task::CustomLesson(_)));
        self.is_lesson() || self.in_figure && is_own && self.start.at == Micros::ZERO && self.has_text()
    }

    /// Returns whether the script has notes, questions or prompts.
    pub fn has_text(&self) -> bool {
        self.script_player.lines().iter().any(Line::is_text)
    }

    /// Returns whether the script asks the reader to answer or to act.
    pub fn is_interactive(&self) -> bool {
        self.is_lesson() || self.script_player.lines().iter().any(|line| matches!(line, Line::Prompt(_)))
    }

    /// Returns whether the script waits for the reader to perform its next step.
    pub fn is_prompting(&self) -> bool {
        matches!(self.script_player.state(), PlayerState::Prompts(_))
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
        let skips = self.is_shown_as_lesson() && !self.is_paused();
        if skips {
            // A prompt has the number of the step before it.
            self.target_step = self.step().0.max(1);
        }
        skips
    }

    /// Continues after a pause at explanatory text, a question or a safety violation.
    pub fn proceed(&mut self) {
        self.lesson_state.clear_verdict(self.script_player.state());
        self.script_player.resume();
    }

    /// Remembers the run's position, and the paragraph or question that the script shows there.
    fn record_state(&mut self, session: &PageSession) {
        self.mark_position(session);
        self.lesson_state.update(&self.script_player, session.world());
        self.lesson_state.record_guess(&self.script_player, session.world());
        self.history.record(self.step_view(), session.world());
    }

    /// Plays the script for one frame of `elapsed_ms` milliseconds of real time.
    pub fn advance(&mut self, run: &mut RunState, elapsed_ms: f64) {
        if self.is_paused() {
            self.proceed();
        }
        match self.start.mode {
            _ if self.target_step > 0 => self.skip_steps(run.session),
            _ if self.seeking_start => self.fast_forward(run),
            PlayMode::Watch => self.play_paced(run, elapsed_ms),
            PlayMode::ToTheEnd => self.play_fast(run.session),
        }
        let ignores_violations = self.is_built_in()
            || self.shows_consequences
            || run.session.has_accepted_cause()
            || self.start.expected_violation.is_some_and(|invariant| !is_violated(invariant, run));
        if ignores_violations {
            // A lesson explains its violations itself. The frame's last event may cause one, which the script
            // detects in the next frame.
            run.session.ignore_past_violations();
            if *self.script_player.state() == PlayerState::Broken {
                self.script_player.resume();
            }
        }
        self.skip_joined_pause(run.session);
        self.record_state(run.session);
        if self.is_paused() && !self.is_fast_forwarding() {
            // A run that starts at the script's end keeps playing, unless it was to start paused.
            let at_end = self.is_done() && self.start.at == SCRIPT_END;
            run.playback.playing = at_end && self.start.until.is_none() && self.start.autoplay;
        }
    }

    /// Fast-forwards towards the script's start time within the frame's time budget, past all text and
    /// questions.
    fn fast_forward(&mut self, run: &mut RunState) {
        let ScriptStart { at, until, autoplay, .. } = self.start;
        let is_at_line = |script_player: &ScriptPlayer, line| {
            script_player.line() >= line && *script_player.state() == PlayerState::Going
        };
        let is_at_target = |script_player: &ScriptPlayer| {
            script_player.is_over() || until.is_some_and(|line| is_at_line(script_player, line))
        };
        let end = now_ms() + SLICE_MS;
        let session = &mut *run.session;
        while session.now() < at && !is_at_target(&self.script_player) && now_ms() < end {
            self.script_player.resume();
            self.script_player.watch(at.min(session.now().plus(FLUSH_INTERVAL)), session);
            session.flush();
        }
        if self.is_done() && at != SCRIPT_END {
            session.pass(at.since(session.now()));
        }
        if session.now() >= at || is_at_target(&self.script_player) {
            self.seeking_start = false;
            // The reader saw none of this, so views treat it as a jump, and skipped notes and questions are
            // dropped.
            run.jumped |= at > Micros::ZERO;
            self.lesson_state = LessonState::starting_at(&self.script_player);
            run.playback.playing = autoplay;
        }
    }

    /// Fast-forwards to the step `target_step`, within the frame's time budget.
    fn skip_steps(&mut self, session: &mut PageSession) {
        let end = now_ms() + SLICE_MS;
        while self.target_step > 0 && now_ms() < end {
            session.ignore_past_violations();
            self.proceed();
            self.script_player.watch(session.now().plus(FLUSH_INTERVAL), session);
            self.skip_joined_pause(session);
            self.record_state(session);
            // At once, because the frame's time may be up, and the next frame continues past the question.
            self.repeat_answer();
            session.flush();
            let is_at_text = self.is_paused() && *self.script_player.state() != PlayerState::Broken;
            if self.is_over() || is_at_text && self.step().0 >= self.target_step {
                self.target_step = 0;
            }
        }
    }

    /// Plays one frame at the page's speed, pausing briefly at each new line.
    fn play_paced(&mut self, run: &mut RunState, elapsed_ms: f64) {
        if self.highlight_left_ms > 0.0 {
            self.highlight_left_ms -= elapsed_ms;
            return;
        }
        let mut time = self.pace.pass(elapsed_ms * self.start.speed_factor, run.playback.millionths());
        let line = self.script_player.lines().get(self.script_player.line());
        if self.start.is_replay() && matches!(line, Some(Line::Step { place: Some(_), .. })) {
            // Skip the time in which the reader was thinking.
            let idle = run
                .session
                .world()
                .next_event_at()
                .map_or(MAX_SEEK_TIME, |next| next.since(run.session.now()));
            time = if idle > MAX_REPLAYED_PAUSE { idle } else { time };
        }
        if self.script_player.watch(run.session.now().plus(time), run.session) {
            self.highlight_left_ms = HIGHLIGHT_MS;
        }
    }

    /// Plays as fast as possible, within the frame's time budget.
    fn play_fast(&mut self, session: &mut PageSession) {
        let end = now_ms() + SLICE_MS;
        let mut flushed = session.now();
        while self.script_player.run(STEPS_PER_CLOCK_CHECK, session) && now_ms() < end {
            if session.now().since(flushed) >= FLUSH_INTERVAL {
                session.flush();
                flushed = session.now();
            }
        }
    }

    /// Steps to the next event, action or line.
    pub fn step_once(&mut self, session: &mut PageSession) {
        self.proceed();
        self.highlight_left_ms = 0.0;
        let line = self.script_player.line();
        // The start of a line alone shows nothing, so it takes a second step.
        if self.script_player.step(session) && self.script_player.line() != line {
            self.script_player.step(session);
        }
        self.record_state(session);
    }

    /// Runs to the next line, but for at most an hour of virtual time, because the page is blocked meanwhile.
    pub fn next_line(&mut self, session: &mut PageSession) {
        self.proceed();
        self.highlight_left_ms = 0.0;
        // A line that is already highlighted runs first.
        self.script_player.watch(session.now().plus(MAX_SEEK_TIME), session);
        self.record_state(session);
    }

    /// Skips the pause at a note that is shown together with what follows: a prompt, or the end of a lesson.
    fn skip_joined_pause(&mut self, session: &mut PageSession) {
        let PlayerState::Speaks(note) = self.script_player.state() else { return };
        let lines = self.script_player.lines();
        self.lesson_state.update(&self.script_player, session.world());
        // A verdict, a note and a prompt would be too much at once.
        let joins_prompt = self.lesson_state.is_idle() && prompt_is_next(lines, note.end);
        if joins_prompt || self.is_shown_as_lesson() && note.end == lines.len() {
            self.script_player.resume();
            while self.script_player.watch(session.now(), session) {}
        }
    }
}

fn is_violated(invariant: Invariant, run: &RunState) -> bool {
    run.session.world().violations().iter().any(|violation| violation.invariant == invariant)
}

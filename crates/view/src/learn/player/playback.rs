//! Moves the player through its script: at the page's speed, in single steps, or as fast as possible.

use super::{LessonState, Player};
use crate::learn::mode::Look;
use crate::learn::platform::Platform;
use crate::learn::scene::prompt_is_next;
use crate::learn::script_start::{PlayMode, ScriptStart};
use crate::learn::task_run::{Effect, TaskRun};
use raftglass_embed::{MAX_SEEK_TIME, SCRIPT_END};
use raftglass_node::store::Storage;
use raftglass_run::Session;
use raftglass_script::script::{Line, PlayerState, ScriptPlayer, Step};
use raftglass_sim::{Action, Invariant, Micros};

/// Real time for which the script panel highlights a line before it runs, in milliseconds.
const HIGHLIGHT_MS: f64 = 350.0;

/// Real time for which a fault is shown before its consequences, in milliseconds.
const FAULT_BEAT_MS: f64 = 350.0;

/// Real time before a solution presses a button, in milliseconds. The reader gets the first half for the previous
/// outcome, and sees the button in the second.
const PRESS_DELAY_MS: f64 = 1_600.0;

/// The time budget of fast-forwarding per frame, in milliseconds, so that the page stays responsive.
const SLICE_MS: f64 = 12.0;

/// The number of script steps between two checks of the frame's real-time budget.
const STEPS_PER_CLOCK_CHECK: u64 = 200;

/// Maximum virtual time between two flushes to storage.
const FLUSH_INTERVAL: Micros = Micros::from_millis(1_000);

/// The longest virtual time without events that the replay of an attempt plays at the page's speed.
const MAX_REPLAYED_PAUSE: Micros = Micros::from_millis(50);

impl Player {
    /// Plays the script for one frame of `elapsed_ms` milliseconds of real time.
    pub fn advance(&mut self, run: &mut TaskRun<impl Platform>, elapsed_ms: f64) {
        if self.is_paused() {
            self.proceed();
        }
        match self.start.play_mode {
            _ if self.target_step > 0 => self.skip_steps(run),
            _ if self.seeking_start => self.fast_forward(run),
            _ if self.target_line.is_some() => self.skip_steps(run),
            PlayMode::Watch => self.play_paced(run, elapsed_ms),
            PlayMode::ToTheEnd => self.play_fast(run),
        }
        let ignores_violations = self.mode.explains_violations
            || run.session.has_accepted_cause()
            || self.start.expected_violation.is_some_and(|invariant| !is_violated(invariant, run));
        if ignores_violations {
            // A lesson explains its violations itself. The frame's last event may cause one, which the script
            // detects in the next frame.
            run.session.ignore_past_violations();
            if *self.script_player.state() == PlayerState::AtViolation {
                self.script_player.resume();
            }
        }
        self.skip_joined_pause(run.session);
        self.record_state(run.session);
        if self.is_paused() && !self.is_fast_forwarding() {
            // A run that starts at the script's end keeps playing, unless it was to start paused.
            let at_end = self.is_done() && self.start.at == SCRIPT_END;
            let plays_on = self.start.until.is_none() || self.start.is_playable();
            run.playing = at_end && plays_on && self.start.autoplay;
        }
    }

    /// Fast-forwards towards the script's start time within the frame's time budget, past all text and
    /// questions.
    fn fast_forward(&mut self, run: &mut TaskRun<impl Platform>) {
        let ScriptStart { at, until, autoplay, .. } = self.start;
        let is_at_line = |script_player: &ScriptPlayer, line| {
            script_player.line() >= line && *script_player.state() == PlayerState::Running
        };
        let is_at_target = |script_player: &ScriptPlayer| {
            script_player.is_over() || until.is_some_and(|line| is_at_line(script_player, line))
        };
        let end = run.platform.now_ms() + SLICE_MS;
        let session = &mut *run.session;
        while session.now() < at && !is_at_target(&self.script_player) && run.platform.now_ms() < end {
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
            if at > Micros::ZERO {
                run.emit(Effect::Jump);
            }
            self.lesson_state = LessonState::starting_at(&self.script_player);
            run.playing = autoplay;
            if self.is_at_press() {
                self.delay_ms = PRESS_DELAY_MS / 2.0;
            }
        }
    }

    /// Fast-forwards to `target_step` and `target_line`, within the frame's time budget.
    fn skip_steps(&mut self, run: &mut TaskRun<impl Platform>) {
        let session = &mut *run.session;
        let end = run.platform.now_ms() + SLICE_MS;
        while (self.target_step > 0 || self.target_line.is_some()) && run.platform.now_ms() < end {
            session.ignore_past_violations();
            self.proceed();
            self.script_player.watch(session.now().plus(FLUSH_INTERVAL), session);
            self.skip_joined_pause(session);
            self.record_state(session);
            // At once, because the frame's time may be up, and the next frame continues past the question.
            self.repeat_answer();
            session.flush();
            self.clear_reached_targets();
        }
    }

    fn clear_reached_targets(&mut self) {
        let is_at_text = self.is_paused() && *self.script_player.state() != PlayerState::AtViolation;
        if self.is_over() || is_at_text && self.step().0 >= self.target_step {
            self.target_step = 0;
        }
        self.target_line.take_if(|line| self.script_player.is_over() || self.script_player.line() >= *line);
    }

    /// Plays one frame at the page's speed, pausing briefly after a fault, and at each line that the script
    /// panel highlights.
    fn play_paced(&mut self, run: &mut TaskRun<impl Platform>, elapsed_ms: f64) {
        if self.delay_ms > 0.0 {
            self.delay_ms -= elapsed_ms;
            return;
        }
        let mut time = self.pace.pass(elapsed_ms * self.start.speed_factor, run.speed);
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
        let deadline = run.session.now().plus(time);
        let end = run.platform.now_ms() + SLICE_MS;
        let expectations = self.script_player.expectations();
        loop {
            let before = run.session.world().record().actions().len();
            if !self.script_player.watch(deadline, run.session) {
                break;
            }
            let mut applied = run.session.world().record().actions().iter_from(before);
            if self.is_at_press() {
                self.delay_ms = PRESS_DELAY_MS;
            } else if run.shows_script {
                self.delay_ms = HIGHLIGHT_MS;
            } else if applied.any(|placed| is_visible_fault(&placed.action)) {
                self.delay_ms = FAULT_BEAT_MS;
            }
            // The host page gets its events once per frame, and must get an expectation before what follows it.
            let next = self.script_player.lines().get(self.script_player.line());
            let has_checked = self.script_player.expectations() != expectations
                && !matches!(next, Some(Line::Step { step: Step::Expect(_), .. }));
            if has_checked || self.delay_ms > 0.0 || run.platform.now_ms() >= end {
                break;
            }
        }
    }

    fn is_at_press(&self) -> bool {
        self.script_player.lines().get(self.script_player.line()).and_then(button_name).is_some()
    }

    /// Returns the name of the button that the script is about to press.
    pub fn pressed_button(&self) -> Option<&str> {
        if self.delay_ms > PRESS_DELAY_MS / 2.0 {
            return None;
        }
        self.script_player.lines().get(self.script_player.line()).and_then(button_name)
    }

    /// Plays as fast as possible, within the frame's time budget.
    fn play_fast(&mut self, run: &mut TaskRun<impl Platform>) {
        let session = &mut *run.session;
        let end = run.platform.now_ms() + SLICE_MS;
        let mut flushed = session.now();
        while self.script_player.run(STEPS_PER_CLOCK_CHECK, session) && run.platform.now_ms() < end {
            if session.now().since(flushed) >= FLUSH_INTERVAL {
                session.flush();
                flushed = session.now();
            }
        }
    }

    /// Steps to the next event, action or line.
    pub fn step_once(&mut self, session: &mut Session<impl Storage>) {
        self.proceed();
        let line = self.script_player.line();
        // The start of a line alone shows nothing, so it takes a second step.
        if self.script_player.step(session) && self.script_player.line() != line {
            self.script_player.step(session);
        }
        self.record_state(session);
        self.clear_reached_targets();
    }

    /// Runs to the next line, but for at most an hour of virtual time, because the page is blocked meanwhile.
    pub fn next_line(&mut self, session: &mut Session<impl Storage>) {
        self.proceed();
        // A line that is already highlighted runs first.
        self.script_player.watch(session.now().plus(MAX_SEEK_TIME), session);
        self.record_state(session);
        self.clear_reached_targets();
    }

    /// Skips the pause at a note that is shown together with what follows: a prompt, or the end of a lesson.
    fn skip_joined_pause(&mut self, session: &mut Session<impl Storage>) {
        let PlayerState::AtNote(note) = self.script_player.state() else { return };
        let lines = self.script_player.lines();
        self.lesson_state.update(&self.script_player, session.world());
        // A verdict, a note and a prompt would be too much at once.
        let joins_prompt = self.lesson_state.is_idle() && prompt_is_next(lines, note.end);
        if joins_prompt || self.mode.look >= Look::Steps && note.end == lines.len() {
            self.script_player.resume();
            while self.script_player.watch(session.now(), session) {}
        }
    }
}

fn button_name(line: &Line) -> Option<&str> {
    match line {
        Line::Step { step: Step::Press(name), .. } => Some(name),
        _ => None,
    }
}

fn is_violated(invariant: Invariant, run: &TaskRun<impl Platform>) -> bool {
    run.session.world().violations().iter().any(|violation| violation.invariant == invariant)
}

/// Returns whether an action stops a server, or breaks a link or message, on the stage.
fn is_visible_fault(action: &Action) -> bool {
    matches!(
        action,
        Action::Crash { .. }
            | Action::Reload { .. }
            | Action::ReloadAll
            | Action::Pause { .. }
            | Action::Wipe { .. }
            | Action::Disconnect { .. }
            | Action::Cut { .. }
            | Action::Partition { .. }
            | Action::Drop { .. }
    )
}

//! The script player: for users' scripts, lessons, solutions of challenges, and the runs of exam questions.

use super::lesson::{Conversation, StepHistory, question_lines};
use crate::page::browser::PageSession;
use crate::page::context::RunState;
use crate::page::dom::clock::clock;
use crate::page::message::script_start::{
    OwnLesson, PlayMode, PosedChallenge, ScriptStart, Task, has_questions, resume_point,
};
use raftglass_embed::SCRIPT_END;
use raftglass_run::Pace;
use raftglass_run::share::performance_at;
use raftglass_script::script::{Line, PlayerState, Script, ScriptPlayer};
use raftglass_sim::{BranchId, Invariant, Micros, Place};
use raftglass_text::lessons::Lesson;
use raftglass_view::kit::bookmark::Bookmark;
use std::rc::Rc;
use std::sync::Arc;

/// How long a line is highlighted before it runs, in milliseconds of real time.
const DWELL: f64 = 350.0;

/// The time budget of fast-forwarding per frame, in milliseconds, so that the page stays responsive.
const SLICE: f64 = 12.0;

/// The number of steps between two reads of the clock.
const STEPS: u64 = 200;

/// The most virtual time between two flushes.
const LEAP: Micros = Micros::from_millis(1_000);

pub struct Player {
    pub performance: ScriptPlayer,
    pub start: ScriptStart,
    pace: Pace,
    /// The rest of [`DWELL`] for the next line.
    dwell: f64,
    pub conversation: Conversation,
    /// Whether the user has stopped it before its end.
    pub stopped: bool,
    /// Where the script left the run, and the number of actions up to there.
    position: (Place, usize),
    /// The branch that it plays in; `None` until the timeline has loaded the history.
    branch: Option<BranchId>,
    /// Whether it is fast-forwarding to [`ScriptStart::at`].
    before_start: bool,
    /// The lesson step that it is fast-forwarding to; 0 once it is there.
    skips_to: usize,
    pub history: StepHistory,
}

/// The view model of a playing script, for the script panel.
#[derive(Clone)]
pub struct PlayerView {
    pub lines: Arc<[Line]>,
    /// The current line, from 0.
    pub line: usize,
    pub standing: PlayerState,
    /// How many expectations were met, and how many there are.
    pub met: (usize, usize),
    pub left: bool,
    /// Whether there is a run to go back to.
    pub before: bool,
    /// When it ended; zero until then.
    pub end: Micros,
    /// Whether later lines would reveal the answers to its questions.
    pub is_lesson: bool,
}

impl PlayerView {
    pub fn is_over(&self) -> bool {
        self.left || matches!(self.standing, PlayerState::Failed(_) | PlayerState::Done)
    }
}

impl Player {
    fn new(performance: ScriptPlayer, start: ScriptStart) -> Player {
        Player {
            performance,
            before_start: start.at > Micros::ZERO,
            skips_to: resume_point(&start).map_or(0, |(step, _)| step),
            start,
            pace: Pace::default(),
            dwell: 0.0,
            conversation: Conversation::default(),
            stopped: false,
            position: (Place::default(), 0),
            branch: None,
            history: StepHistory::default(),
        }
    }

    /// A player at the script's beginning.
    pub fn begin(session: &PageSession, ordered: &ScriptStart) -> Player {
        let mut start = ordered.clone();
        // An embed has only one run, so there is none to go back to.
        start.before.take_if(|before| session.run() == Some(before));
        Player::new(ScriptPlayer::new(&start.script), start)
    }

    /// A player for the script of a shared run, at the line that the run has reached.
    pub fn resume(script: &Script, session: &PageSession) -> Option<Player> {
        let own = OwnLesson { file: None, read: None, recovers: true };
        let start = ScriptStart {
            shows_panel: false,
            task: has_questions(script).then_some(Task::OwnLesson(own)),
            ..ScriptStart::watch(Rc::new(script.clone()), None)
        };
        let mut player = Player::new(performance_at(script, session.world())?, start);
        player.record_state(session);
        Some(player)
    }

    pub fn script(&self) -> Script {
        Script { lines: self.performance.lines().to_vec() }
    }

    /// Whether the run is where the script left it, so that the script can continue. A custom script allows the reader's
    /// actions during a pause, since it may ask for them; a built-in one does not.
    pub fn fits(&self, session: &PageSession) -> bool {
        let ((place, actions), (left, done)) = (position(session), self.position);
        place == left && if self.is_built_in() { actions == done } else { actions >= done }
    }

    /// Records the branch that it plays in.
    pub fn refresh(&mut self, session: &PageSession, active: Option<BranchId>) {
        if !session.is_past() && self.fits(session) {
            self.branch = active;
        }
    }

    /// Where to return to if the reader has changed the run: the branch, the place, and the number of actions there.
    pub fn diverged_at(&self, session: &PageSession) -> Option<(BranchId, Place, usize)> {
        let (place, actions) = self.position;
        let diverged = !self.is_over() && !session.is_past() && !self.fits(session);
        self.branch.filter(|_| diverged).map(|branch| (branch, place, actions))
    }

    /// Records the run's current position as the script's.
    pub fn mark_position(&mut self, session: &PageSession) {
        self.position = position(session);
    }

    /// Whether it plays a task, after which the cluster is restored.
    pub fn teaches(&self) -> bool {
        match &self.start.task {
            None => false,
            // A lesson that starts at its end only shows its final state.
            Some(Task::Lesson(_)) => self.start.at != SCRIPT_END,
            Some(Task::OwnLesson(own)) => own.recovers && self.start.at != SCRIPT_END,
            Some(Task::Challenge(_) | Task::Solution(_) | Task::Question(_)) => true,
        }
    }

    /// Whether it was stopped, or is done and shows no question or verdict that is still being read.
    pub fn has_ended(&self) -> bool {
        self.stopped || self.is_done() && (self.is_lesson() || self.conversation.is_idle())
    }

    pub fn is_over(&self) -> bool {
        self.stopped || self.performance.is_over()
    }

    /// The options for restarting it.
    pub fn beginning(&self) -> ScriptStart {
        let ScriptStart { at, until, plays, shows_panel, ref script, ref task, .. } = self.start;
        let task = task.clone().map(|task| match task {
            Task::Lesson(mark) => Task::Lesson(Bookmark::at(mark.lesson, 0)),
            Task::OwnLesson(own) => Task::OwnLesson(OwnLesson { read: None, ..own }),
            task => task,
        });
        let again = ScriptStart { task, ..ScriptStart::watch(script.clone(), None) };
        if at == SCRIPT_END { ScriptStart { at, until, plays, shows_panel, ..again } } else { again }
    }

    pub fn is_fast_forwarding(&self) -> bool {
        (self.before_start || self.skips_to > 0) && !self.is_over()
    }

    /// Whether the script has reached its end without a failure.
    pub fn is_done(&self) -> bool {
        *self.performance.state() == PlayerState::Done
    }

    /// Whether the script is not advancing: at a note, a question, a violation, or its end.
    pub fn waits(&self) -> bool {
        *self.performance.state() != PlayerState::Going
    }

    pub fn view(&self, now: Micros) -> PlayerView {
        PlayerView {
            lines: self.performance.lines().clone(),
            line: self.performance.line(),
            standing: self.performance.state().clone(),
            met: self.performance.expectations(),
            left: self.stopped,
            before: self.start.before.is_some(),
            end: if self.is_done() { now } else { Micros::ZERO },
            is_lesson: self.is_lesson(),
        }
    }

    /// The challenge whose solution it shows.
    pub fn solution_of(&self) -> Option<&Rc<PosedChallenge>> {
        match &self.start.task {
            Some(Task::Solution(posed)) => Some(posed),
            _ => None,
        }
    }

    /// Whether it is a built-in lesson, or the solution of a built-in challenge.
    fn is_built_in(&self) -> bool {
        self.lesson().is_some() || self.solution_of().is_some_and(|posed| posed.card.is_some())
    }

    /// Whether it is built in, or has questions with answers. A lesson ends with a score.
    pub fn is_lesson(&self) -> bool {
        self.is_built_in() || question_lines(self.performance.lines()).next().is_some()
    }

    /// The built-in lesson that it plays.
    pub fn lesson(&self) -> Option<&'static Lesson> {
        match &self.start.task {
            Some(Task::Lesson(mark)) => Some(mark.lesson),
            _ => None,
        }
    }

    /// Fast-forwards to the next step; `false` unless this is a lesson between two steps.
    pub fn skip_to_next_step(&mut self) -> bool {
        let skips = self.is_lesson() && !self.waits();
        if skips {
            self.skips_to = self.step().0 + 1;
        }
        skips
    }

    /// Continues after a note, a question or a violation.
    pub fn go_on(&mut self) {
        self.conversation.go_on(self.performance.state());
        self.performance.resume();
    }

    /// Records the run's position, and what the script says there.
    fn record_state(&mut self, session: &PageSession) {
        self.mark_position(session);
        self.conversation.follow(&self.performance);
        self.history.record(self.step_view(), session.world());
    }

    /// Plays for one frame, in which `passed` milliseconds of real time have passed.
    pub fn advance(&mut self, run: &mut RunState, passed: f64) {
        if self.waits() {
            self.go_on();
        }
        match self.start.mode {
            _ if self.skips_to > 0 => self.skip_steps(run.session),
            _ if self.before_start => self.fast_forward(run),
            PlayMode::Watch => self.watch(run, passed),
            PlayMode::ToTheEnd => self.run(run.session),
        }
        let tolerates = self.is_built_in() || self.start.breach.is_some_and(|breach| !is_broken(breach, run));
        if tolerates {
            // A lesson explains its violations itself. The frame's last event may cause one, which the script sees in the next frame.
            run.session.ignore_past_violations();
            if *self.performance.state() == PlayerState::Broken {
                self.performance.resume();
            }
        }
        self.skip_last_pause(run.session);
        self.record_state(run.session);
        if self.waits() && !self.is_fast_forwarding() {
            // A run that starts at the script's end keeps playing, unless it was to start paused.
            let at_end = self.is_done() && self.start.at == SCRIPT_END;
            run.playback.playing = at_end && self.start.until.is_none() && self.start.plays;
        }
    }

    /// Fast-forwards to the start time, past all notes and questions.
    fn fast_forward(&mut self, run: &mut RunState) {
        let ScriptStart { at, until, plays, .. } = self.start;
        let is_at = |play: &ScriptPlayer, line| play.line() >= line && *play.state() == PlayerState::Going;
        let is_there = |play: &ScriptPlayer| play.is_over() || until.is_some_and(|line| is_at(play, line));
        let end = clock() + SLICE;
        let session = &mut *run.session;
        while session.now() < at && !is_there(&self.performance) && clock() < end {
            self.performance.resume();
            self.performance.watch(at.min(session.now().plus(LEAP)), session);
            session.flush();
        }
        if self.is_done() && at != SCRIPT_END {
            session.pass(at.since(session.now()));
        }
        if session.now() >= at || is_there(&self.performance) {
            self.before_start = false;
            // The reader saw none of this: views take it for a jump, and skipped notes and questions are dropped.
            run.jumped |= at > Micros::ZERO;
            self.conversation = Conversation::starting_at(&self.performance);
            run.playback.playing = plays;
        }
    }

    /// Fast-forwards to the step `skips_to`.
    fn skip_steps(&mut self, session: &mut PageSession) {
        let end = clock() + SLICE;
        while self.skips_to > 0 && clock() < end {
            session.ignore_past_violations();
            self.repeat_answer();
            self.go_on();
            self.performance.watch(session.now().plus(LEAP), session);
            self.skip_last_pause(session);
            self.record_state(session);
            session.flush();
            if self.is_over() || self.waits() && self.step().0 >= self.skips_to {
                self.skips_to = 0;
            }
        }
    }

    fn watch(&mut self, run: &mut RunState, passed: f64) {
        if self.dwell > 0.0 {
            self.dwell -= passed;
            return;
        }
        let time = self.pace.pass(passed * self.start.speed_factor, run.playback.speed.millionths());
        if self.performance.watch(run.session.now().plus(time), run.session) {
            self.dwell = DWELL;
        }
    }

    fn run(&mut self, session: &mut PageSession) {
        let end = clock() + SLICE;
        let mut flushed = session.now();
        while self.performance.run(STEPS, session) && clock() < end {
            if session.now().since(flushed) >= LEAP {
                session.flush();
                flushed = session.now();
            }
        }
    }

    /// Steps to the next event, action or line.
    pub fn one_step(&mut self, session: &mut PageSession) {
        self.go_on();
        self.dwell = 0.0;
        let line = self.performance.line();
        // The start of a line alone shows nothing, so it takes a second step.
        if self.performance.step(session) && self.performance.line() != line {
            self.performance.step(session);
        }
        self.record_state(session);
    }

    /// Runs to the next line, however long that takes.
    pub fn next_line(&mut self, session: &mut PageSession) {
        self.go_on();
        self.dwell = 0.0;
        // A line that is already highlighted runs first.
        self.performance.watch(Micros(u64::MAX), session);
        self.record_state(session);
    }

    /// A lesson's last note belongs on its end card, so the script does not pause for it.
    fn skip_last_pause(&mut self, session: &mut PageSession) {
        let lines = self.performance.lines().len();
        if self.is_lesson()
            && matches!(self.performance.state(), PlayerState::Speaks(range) if range.end == lines)
        {
            self.conversation.follow(&self.performance);
            self.performance.resume();
            self.performance.watch(session.now(), session);
        }
    }
}

fn is_broken(invariant: Invariant, run: &RunState) -> bool {
    run.session.world().violations().iter().any(|violation| violation.invariant == invariant)
}

fn position(session: &PageSession) -> (Place, usize) {
    let world = session.world();
    (Place::of(world), world.record().actions().len())
}

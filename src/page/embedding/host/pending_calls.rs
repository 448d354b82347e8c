//! The host page's calls that take several frames: `run` with script lines, and `seek` into the future.

use super::channel::Failure;
use super::events::TimeResult;
use crate::page::common::dom::clock::now_ms;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::run_state::RunState;
use crate::page::search::palette::line_runner::{LineRunner, LineState};
use crate::page::timeline::Timeline;
use raftglass_script::script::{Line, Script, ScriptError, ScriptPlayer};
use raftglass_sim::Micros;
use std::collections::VecDeque;
use std::mem;

/// The virtual time that a seek advances between two checks for violations.
const SEEK_STEP: Micros = Micros::from_millis(100);

/// Maximum time for which a seek blocks the page at once, in milliseconds.
const TIME_SLICE_MS: f64 = 12.0;

/// The id of a host page's call, and its result.
type CallResult = (u64, Result<TimeResult, Failure>);

/// Queue of the host's long-running calls. `run` calls execute in order, and a `seek` fails all earlier
/// calls.
#[derive(Default)]
pub struct PendingCalls {
    active: Option<ActiveCall>,
    waiting: VecDeque<(u64, Script)>,
    results: Vec<CallResult>,
    /// Finished scripts whose expectations have not been reported yet.
    finished_scripts: Vec<ScriptPlayer>,
    /// Whether the next slice of a seek is scheduled.
    slice_scheduled: bool,
    /// Whether the host page's queued script lines are waiting for the run's own script to end or pause.
    held: bool,
    /// Whether lines have run since the run's own script was last informed.
    pub has_run_lines: bool,
}

enum ActiveCall {
    Lines { call_id: u64, runner: Box<LineRunner> },
    Seek { call_id: u64, at: Micros },
}

impl ActiveCall {
    fn call_id(&self) -> u64 {
        match self {
            ActiveCall::Lines { call_id, .. } | ActiveCall::Seek { call_id, .. } => *call_id,
        }
    }
}

impl PendingCalls {
    /// Queues the script lines of the host page's call `call_id`. If `held`, they wait until `release` is
    /// called.
    pub fn run(
        &mut self,
        run: &mut RunState,
        timeline: &mut Timeline,
        call_id: u64,
        lines: &str,
        held: bool,
    ) {
        self.held |= held;
        match parse_lines(lines) {
            Ok(script) => self.waiting.push_back((call_id, script)),
            Err(failure) => self.results.push((call_id, Err(failure))),
        }
        self.start_queued(run, timeline);
    }

    /// Starts the queued script lines that were waiting for the run's own script. Called when that has ended
    /// or is waiting.
    pub fn release(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        if mem::take(&mut self.held) {
            self.start_queued(run, timeline);
        }
    }

    /// Drops the call `cancelled_id` without replying to it, and starts the next call.
    pub fn cancel(&mut self, run: &mut RunState, timeline: &mut Timeline, cancelled_id: u64) {
        self.waiting.retain(|(call_id, _)| *call_id != cancelled_id);
        match self.active.take_if(|active| active.call_id() == cancelled_id) {
            Some(ActiveCall::Lines { runner, .. }) => run.playback.playing &= runner.was_playing(),
            Some(ActiveCall::Seek { .. }) => {}
            None => return,
        }
        self.start_queued(run, timeline);
    }

    /// Fails all pending calls and starts a seek to the virtual time `at`.
    pub fn seek(&mut self, call_id: u64, at: Micros) {
        self.fail_all("interrupted by a seek");
        self.active = Some(ActiveCall::Seek { call_id, at });
    }

    pub fn fail_all(&mut self, message: &str) {
        self.held = false;
        let active = self.active.take().map(|active| active.call_id());
        let waiting = self.waiting.drain(..).map(|(call_id, _)| call_id);
        self.results
            .extend(active.into_iter().chain(waiting).map(|call_id| (call_id, Err(Failure::new(message)))));
    }

    /// Takes the results that are not sent yet.
    pub fn take_results(&mut self) -> Vec<CallResult> {
        mem::take(&mut self.results)
    }

    /// Calls `visit` for each script that has finished since the last call, and for the running one.
    pub fn for_each_script(&mut self, mut visit: impl FnMut(&ScriptPlayer)) {
        self.finished_scripts.drain(..).for_each(|player| visit(&player));
        if let Some(ActiveCall::Lines { runner, .. }) = &self.active {
            visit(runner.player());
        }
    }

    /// Returns whether lines are running or waiting for the run's own script.
    pub fn has_lines(&self) -> bool {
        self.held || matches!(self.active, Some(ActiveCall::Lines { .. }))
    }

    /// Returns whether the next slice of a seek has to be scheduled. Returns `true` only once for each slice.
    pub fn needs_seek_slice(&mut self) -> bool {
        let seeking = matches!(self.active, Some(ActiveCall::Seek { .. }));
        seeking && !mem::replace(&mut self.slice_scheduled, true)
    }

    /// Advances the running lines by one frame of `elapsed_ms` real time. Returns `false` if none are
    /// running, or if something else has moved the run.
    pub fn advance(&mut self, run: &mut RunState, timeline: &mut Timeline, elapsed_ms: f64) -> bool {
        let Some(ActiveCall::Lines { call_id, mut runner }) =
            self.active.take_if(|active| matches!(active, ActiveCall::Lines { .. }))
        else {
            return false;
        };
        let Some(state) = runner.advance(run, timeline, elapsed_ms) else {
            self.results.push((call_id, Err(Failure::new("interrupted: the run took a different path"))));
            self.start_queued(run, timeline);
            return false;
        };
        self.handle_line_state(run, timeline, call_id, runner, state);
        self.start_queued(run, timeline);
        true
    }

    /// Runs one time slice of the active seek. If `scripted`, a script drives the run, and the seek stops at
    /// the position that the script has reached.
    pub fn continue_seek(&mut self, run: &mut RunState, timeline: &mut Timeline, scripted: bool) {
        self.slice_scheduled = false;
        let Some(ActiveCall::Seek { call_id, at }) = self.active else { return };
        // Seeking has to wait until the history has been rebuilt.
        if timeline.past_access().travel().is_none() {
            return;
        }
        run.playback.playing = false;
        let head = timeline.past_access().head(run.session).now();
        if at <= head || scripted {
            timeline.handle_message(run, &TimelineMsg::SeekTime(at));
        } else if !advance_towards(run, timeline, at) {
            return;
        }
        self.active = None;
        self.results.push((call_id, Ok(TimeResult::of(run))));
        self.start_queued(run, timeline);
    }

    /// Starts queued calls in order, until one needs virtual time to pass.
    fn start_queued(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        while self.active.is_none()
            && !self.held
            && let Some((call_id, script)) = self.waiting.pop_front()
        {
            let mut runner = Box::new(LineRunner::new(&script, run));
            let state = runner.start(run, timeline);
            self.handle_line_state(run, timeline, call_id, runner, state);
        }
    }

    /// Continues or finishes a call, by the state of its lines.
    fn handle_line_state(
        &mut self,
        run: &mut RunState,
        timeline: &mut Timeline,
        call_id: u64,
        mut runner: Box<LineRunner>,
        mut state: LineState,
    ) {
        self.has_run_lines = true;
        // Do not pause at explanatory text or violations: the text is not for the host, and violations reach
        // it as events.
        while matches!(state, LineState::Done) && runner.resume() {
            state = runner.start(run, timeline);
        }
        let result = match state {
            LineState::Running => {
                run.playback.playing = true;
                self.active = Some(ActiveCall::Lines { call_id, runner });
                return;
            }
            LineState::Failed(failure) => {
                Err(Failure { message: failure.why.to_string(), line: Some(failure.line), column: None })
            }
            LineState::Done => Ok(TimeResult::of(run)),
        };
        run.playback.playing &= runner.was_playing();
        self.finished_scripts.push(runner.player().clone());
        self.results.push((call_id, result));
    }
}

/// Advances the run towards `at` for one time slice. Returns `true` once it has reached `at` or a safety
/// property is violated.
fn advance_towards(run: &mut RunState, timeline: &mut Timeline, at: Micros) -> bool {
    if run.session.is_past() {
        timeline.handle_message(run, &TimelineMsg::Now);
        run.playback.playing = false;
    }
    let deadline = now_ms() + TIME_SLICE_MS;
    while now_ms() < deadline {
        let remaining = at.since(run.session.now());
        if remaining == Micros::ZERO {
            return true;
        }
        timeline.advance_by(run, remaining.min(SEEK_STEP));
        if run.session.has_new_violations() {
            return true;
        }
    }
    false
}

/// Parses script lines for the open run. Returns the first syntax error, or an error for a setup line, which
/// would start a new run.
fn parse_lines(lines: &str) -> Result<Script, Failure> {
    let script = parse(lines)?;
    let is_setup = |line: &Line| matches!(line, Line::Setup(_));
    match script.lines.iter().position(is_setup) {
        None => Ok(script),
        Some(line) => Err(Failure {
            message: "this line starts a new run: pass the script to reset".to_string(),
            line: Some(line + 1),
            column: None,
        }),
    }
}

/// Parses a script, and checks that its setup is valid.
pub fn parse_script(text: &str) -> Result<Script, Failure> {
    let script = parse(text)?;
    script.world().map_err(|error| Failure {
        message: error.why.to_string(),
        line: Some(script.setup_line()),
        column: Some(1),
    })?;
    Ok(script)
}

fn parse(text: &str) -> Result<Script, Failure> {
    Script::parse_typed(text).map_err(|errors| {
        let first = errors.first();
        Failure {
            message: first.map_or_else(String::new, |ScriptError { error, .. }| error.to_string()),
            line: first.map(|problem| problem.line),
            column: first.map(|problem| problem.error.column),
        }
    })
}

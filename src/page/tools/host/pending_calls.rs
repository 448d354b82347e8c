//! The host page's calls that take several frames: `run` with script lines, and `seek` into the future.

use super::channel::Failure;
use super::events::MomentEvent;
use crate::page::context::RunState;
use crate::page::dom::clock::clock;
use crate::page::message::timeline::TimelineMsg;
use crate::page::timeline::Timeline;
use crate::page::tools::palette::performing::{LineState, RunningLines};
use raftglass_script::script::{Line, Script, ScriptError, ScriptPlayer};
use raftglass_sim::Micros;
use std::collections::VecDeque;
use std::mem;

/// The virtual time that a seek advances between two checks for violations.
const STRIDE: Micros = Micros::from_millis(100);

/// How long a seek blocks the page at a time, in milliseconds.
const SLICE: f64 = 12.0;

/// A call's number and its result.
type CallResult = (u64, Result<MomentEvent, Failure>);

/// A queue: one `run` after the other. A `seek` cancels them.
#[derive(Default)]
pub struct PendingCalls {
    active: Option<ActiveCall>,
    waiting: VecDeque<(u64, Script)>,
    done: Vec<CallResult>,
    /// Lines that are all done, until somebody has looked at what they have expected.
    over: Vec<ScriptPlayer>,
    /// Whether the next slice of a seek is scheduled.
    asked: bool,
    /// Whether lines wait for the run's own script.
    held: bool,
}

enum ActiveCall {
    Lines { number: u64, performing: Box<RunningLines> },
    Seek { number: u64, at: Micros },
}

impl ActiveCall {
    fn number(&self) -> u64 {
        match self {
            ActiveCall::Lines { number, .. } | ActiveCall::Seek { number, .. } => *number,
        }
    }
}

impl PendingCalls {
    /// Queues script lines. If `held`, they wait for the run's own script.
    pub fn run(&mut self, run: &mut RunState, timeline: &mut Timeline, number: u64, lines: &str, held: bool) {
        self.held |= held;
        match read(lines) {
            Ok(script) => self.waiting.push_back((number, script)),
            Err(failure) => self.done.push((number, Err(failure))),
        }
        self.begin(run, timeline);
    }

    /// The run's own script has ended or waits: the held lines start.
    pub fn release(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        if mem::take(&mut self.held) {
            self.begin(run, timeline);
        }
    }

    /// Drops a call without an answer, and starts the next.
    pub fn cancel(&mut self, run: &mut RunState, timeline: &mut Timeline, which: u64) {
        self.waiting.retain(|(number, _)| *number != which);
        match self.active.take_if(|active| active.number() == which) {
            Some(ActiveCall::Lines { performing, .. }) => run.playback.playing &= performing.played(),
            Some(ActiveCall::Seek { .. }) => {}
            None => return,
        }
        self.begin(run, timeline);
    }

    pub fn seek(&mut self, number: u64, at: Micros) {
        self.fail_all("interrupted by a seek");
        self.active = Some(ActiveCall::Seek { number, at });
    }

    /// Fails all calls with this message.
    pub fn fail_all(&mut self, why: &str) {
        self.held = false;
        let active = self.active.take().map(|active| active.number());
        let waiting = self.waiting.drain(..).map(|(number, _)| number);
        self.done.extend(active.into_iter().chain(waiting).map(|number| (number, Err(Failure::plain(why)))));
    }

    /// Takes the results that are not sent yet.
    pub fn done(&mut self) -> Vec<CallResult> {
        mem::take(&mut self.done)
    }

    /// Shows the lines that are under way, and those that have ended since.
    pub fn performances(&mut self, mut see: impl FnMut(&ScriptPlayer)) {
        self.over.drain(..).for_each(|performance| see(&performance));
        if let Some(ActiveCall::Lines { performing, .. }) = &self.active {
            see(performing.performance());
        }
    }

    /// Whether lines are under way, or wait for the run's own script.
    pub fn has_lines(&self) -> bool {
        self.held || matches!(self.active, Some(ActiveCall::Lines { .. }))
    }

    /// Whether the next slice of a seek has to be scheduled; `true` once for each slice.
    pub fn wants_time(&mut self) -> bool {
        let seeking = matches!(self.active, Some(ActiveCall::Seek { .. }));
        seeking && !mem::replace(&mut self.asked, true)
    }

    /// Lets the time of a frame pass as the lines have it; `false` if none are under way.
    pub fn advance(&mut self, run: &mut RunState, timeline: &mut Timeline, passed: f64) -> bool {
        let Some(ActiveCall::Lines { number, mut performing }) =
            self.active.take_if(|active| matches!(active, ActiveCall::Lines { .. }))
        else {
            return false;
        };
        let Some(state) = performing.advance(run, timeline, passed) else {
            self.done.push((number, Err(Failure::plain("interrupted: the run took a different path"))));
            self.begin(run, timeline);
            return false;
        };
        self.take(run, timeline, number, performing, state);
        self.begin(run, timeline);
        true
    }

    /// Goes on to the moment that is sought, for some milliseconds. `bound` if the run goes on as a script has it, and not
    /// further than that has come.
    pub fn go_on(&mut self, run: &mut RunState, timeline: &mut Timeline, bound: bool) {
        self.asked = false;
        let Some(ActiveCall::Seek { number, at }) = self.active else { return };
        // While the past is still being made, there is none to go to.
        if timeline.past_access().open().is_none() {
            return;
        }
        run.playback.playing = false;
        let head = timeline.past_access().head(run.session).now();
        if at <= head || bound {
            timeline.react(run, &TimelineMsg::Moment(at));
        } else if !pass(run, timeline, at) {
            return;
        }
        self.active = None;
        self.done.push((number, Ok(MomentEvent::of(run))));
        self.begin(run, timeline);
    }

    /// Begins what waits, one after the other, as long as it takes no time.
    fn begin(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        while self.active.is_none()
            && !self.held
            && let Some((number, script)) = self.waiting.pop_front()
        {
            let mut performing = Box::new(RunningLines::new(&script, run));
            let state = performing.begin(run, timeline);
            self.take(run, timeline, number, performing, state);
        }
    }

    /// Continues or finishes a call, by the state of its lines.
    fn take(
        &mut self,
        run: &mut RunState,
        timeline: &mut Timeline,
        number: u64,
        mut performing: Box<RunningLines>,
        mut state: LineState,
    ) {
        // What there is to read is not for the host, and what is broken it is told.
        while matches!(state, LineState::Done) && performing.go_on() {
            state = performing.begin(run, timeline);
        }
        let result = match state {
            LineState::Going => {
                run.playback.playing = true;
                self.active = Some(ActiveCall::Lines { number, performing });
                return;
            }
            LineState::Failed(failure) => {
                Err(Failure { message: failure.why.to_string(), line: Some(failure.line), column: None })
            }
            LineState::Done => Ok(MomentEvent::of(run)),
        };
        run.playback.playing &= performing.played();
        self.over.push(performing.performance().clone());
        self.done.push((number, result));
    }
}

/// Lets the run go on to a moment, for some milliseconds; `true` when it is there, or something is broken.
fn pass(run: &mut RunState, timeline: &mut Timeline, at: Micros) -> bool {
    if run.session.is_past() {
        timeline.react(run, &TimelineMsg::Now);
        run.playback.playing = false;
    }
    let end = clock() + SLICE;
    while clock() < end {
        let left = at.since(run.session.now());
        if left == Micros::ZERO {
            return true;
        }
        timeline.pass(run, left.min(STRIDE));
        if run.session.has_new_violations() {
            return true;
        }
    }
    false
}

/// Parses lines for the open run: no setup line is allowed.
fn read(lines: &str) -> Result<Script, Failure> {
    let script = parse(lines)?;
    let begins = |line: &Line| matches!(line, Line::Setup(_));
    match script.lines.iter().position(begins) {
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
    script.world().map_err(|impossible| Failure {
        message: impossible.why.to_string(),
        line: Some(script.setup_line()),
        column: Some(1),
    })?;
    Ok(script)
}

fn parse(text: &str) -> Result<Script, Failure> {
    Script::parse(text).map_err(|errors| {
        let first = errors.first();
        Failure {
            message: first.map_or_else(String::new, |ScriptError { error, .. }| error.to_string()),
            line: first.map(|problem| problem.line),
            column: first.map(|problem| problem.error.column),
        }
    })
}

//! Runs script lines from the palette or the host page in the open run, at the timeline's cursor.

use crate::page::context::RunState;
use crate::page::timeline::Timeline;
use raftglass_run::{Pace, Refused};
use raftglass_script::script::{Failure, PlayerState, Script, ScriptPlayer, Stage, WhyFailed};
use raftglass_sim::{Action, Micros, Place, World};

pub struct RunningLines {
    performance: ScriptPlayer,
    pace: Pace,
    played: bool,
    /// Where its last step left the run.
    place: Place,
}

pub enum LineState {
    Going,
    Done,
    /// An action was refused, or an expectation failed.
    Failed(Failure),
}

/// The open run as a script's [`Stage`]. An action in the past starts a branch.
struct OnTimeline<'a, 'b> {
    run: &'a mut RunState<'b>,
    timeline: &'a mut Timeline,
}

impl Stage for OnTimeline<'_, '_> {
    fn world(&self) -> &World {
        self.run.session.world()
    }

    fn act(&mut self, action: Action) -> Result<(), WhyFailed> {
        self.timeline.act(self.run, action).map(drop).map_err(|refused| match refused {
            Refused::Action(error) => WhyFailed::Action(error),
            Refused::StorageFull => WhyFailed::NoRoom,
        })
    }

    fn step(&mut self) {
        self.timeline.pass_event(self.run);
    }

    fn wait_until(&mut self, moment: Micros) {
        self.run.session.wait_until(moment);
    }

    fn holds_still(&self) -> bool {
        self.run.session.holds_still()
    }
}

impl RunningLines {
    pub fn new(line: &Script, run: &RunState) -> RunningLines {
        RunningLines {
            performance: ScriptPlayer::new(line),
            pace: Pace::default(),
            played: run.playback.playing,
            place: Place::of(run.session.world()),
        }
    }

    /// Whether the run was playing before the line began.
    pub fn played(&self) -> bool {
        self.played
    }

    pub fn performance(&self) -> &ScriptPlayer {
        &self.performance
    }

    /// Continues after a note or a violation; `false` if the script has ended.
    pub fn go_on(&mut self) -> bool {
        self.performance.resume();
        !self.performance.is_over()
    }

    /// Runs the steps that need no simulated time.
    pub fn begin(&mut self, run: &mut RunState, timeline: &mut Timeline) -> LineState {
        // Earlier violations do not stop it.
        run.session.ignore_past_violations();
        let now = run.session.now();
        self.watch(now, run, timeline)
    }

    /// Advances by a frame; `None` if something else has moved the run.
    pub fn advance(&mut self, run: &mut RunState, timeline: &mut Timeline, passed: f64) -> Option<LineState> {
        if Place::of(run.session.world()) != self.place {
            return None;
        }
        let time = self.pace.pass(passed, run.playback.speed.millionths());
        let moment = run.session.now().plus(time);
        Some(self.watch(moment, run, timeline))
    }

    fn watch(&mut self, moment: Micros, run: &mut RunState, timeline: &mut Timeline) -> LineState {
        // It stops once, where its line begins.
        while self.performance.watch(moment, &mut OnTimeline { run, timeline }) {}
        self.place = Place::of(run.session.world());
        match self.performance.state() {
            PlayerState::Going => LineState::Going,
            PlayerState::Failed(failure) => LineState::Failed(failure.clone()),
            _ => LineState::Done,
        }
    }
}

//! Runs script lines from the palette or the host page in the open run, at the timeline's playhead.

use crate::page::common::run_state::RunState;
use crate::page::timeline::Timeline;
use raftglass_run::{Pace, Refused};
use raftglass_script::script::{DrivenCluster, Failure, PlayerState, Script, ScriptPlayer, WhyFailed};
use raftglass_sim::{Action, Micros, Place, World};

/// Executes script lines in the open run, frame by frame.
pub struct LineRunner {
    player: ScriptPlayer,
    pace: Pace,
    was_playing: bool,
    /// Position of the run after the last step, to detect that something else has moved it.
    place: Place,
}

pub enum LineState {
    Running,
    Done,
    /// An action was refused, or an expectation failed.
    Failed(Failure),
}

/// The open run as the cluster that a script acts on (its [`DrivenCluster`]). An action in the past starts a branch.
struct TimelineCluster<'a, 'b> {
    run: &'a mut RunState<'b>,
    timeline: &'a mut Timeline,
}

impl DrivenCluster for TimelineCluster<'_, '_> {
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
        self.timeline.advance_one_event(self.run);
    }

    fn wait_until(&mut self, moment: Micros) {
        self.run.session.wait_until(moment);
    }

    fn must_pause(&self) -> bool {
        self.run.session.must_pause() && !self.run.session.has_accepted_cause()
    }
}

impl LineRunner {
    pub fn new(line: &Script, run: &RunState) -> LineRunner {
        LineRunner {
            player: ScriptPlayer::new(line),
            pace: Pace::default(),
            was_playing: run.playback.playing,
            place: Place::of(run.session.world()),
        }
    }

    /// Returns whether the run was playing before the lines started.
    pub fn was_playing(&self) -> bool {
        self.was_playing
    }

    pub fn player(&self) -> &ScriptPlayer {
        &self.player
    }

    /// Resumes after a pause at explanatory text or a safety violation. Returns `false` if the script has
    /// ended.
    pub fn resume(&mut self) -> bool {
        self.player.resume();
        !self.player.is_over()
    }

    /// Runs the steps that need no virtual time.
    pub fn start(&mut self, run: &mut RunState, timeline: &mut Timeline) -> LineState {
        // Earlier violations must not stop the lines.
        run.session.ignore_past_violations();
        let now = run.session.now();
        self.run_until(now, run, timeline)
    }

    /// Advances by one frame of `elapsed_ms` real time. Returns `None` if something else has moved the run.
    pub fn advance(
        &mut self,
        run: &mut RunState,
        timeline: &mut Timeline,
        elapsed_ms: f64,
    ) -> Option<LineState> {
        if Place::of(run.session.world()) != self.place {
            return None;
        }
        let time = self.pace.pass(elapsed_ms, run.playback.millionths());
        let moment = run.session.now().plus(time);
        Some(self.run_until(moment, run, timeline))
    }

    fn run_until(&mut self, moment: Micros, run: &mut RunState, timeline: &mut Timeline) -> LineState {
        // Loop, because the player pauses once at the start of a line.
        while self.player.watch(moment, &mut TimelineCluster { run, timeline }) {}
        self.place = Place::of(run.session.world());
        match self.player.state() {
            PlayerState::Running => LineState::Running,
            PlayerState::Failed(failure) => LineState::Failed(failure.clone()),
            _ => LineState::Done,
        }
    }
}

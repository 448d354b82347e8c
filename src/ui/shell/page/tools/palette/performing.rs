//! Runs script lines from the palette or the host page in the open run, at the timeline's cursor.

use crate::run::{Pace, Refused};
use crate::script::{Failure, Performance, PerformanceState, Script, Stage, WhyFailed};
use crate::sim::{Action, Micros, Place, World};
use crate::ui::kit::elements::context::Reach;
use crate::ui::timeline::timeline_view::Timeline;

pub struct Performing {
    performance: Performance,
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
    reach: &'a mut Reach<'b>,
    timeline: &'a mut Timeline,
}

impl Stage for OnTimeline<'_, '_> {
    fn world(&self) -> &World {
        self.reach.session.world()
    }

    fn act(&mut self, action: Action) -> Result<(), WhyFailed> {
        self.timeline.act(self.reach, action).map(drop).map_err(|refused| match refused {
            Refused::Action(error) => WhyFailed::Action(error),
            Refused::StorageFull => WhyFailed::NoRoom,
        })
    }

    fn step(&mut self) {
        self.timeline.pass_event(self.reach);
    }

    fn wait_until(&mut self, moment: Micros) {
        self.reach.session.wait_until(moment);
    }

    fn holds_still(&self) -> bool {
        self.reach.session.holds_still()
    }
}

impl Performing {
    pub fn new(line: &Script, reach: &Reach) -> Performing {
        Performing {
            performance: Performance::new(line),
            pace: Pace::default(),
            played: reach.playback.playing,
            place: Place::of(reach.session.world()),
        }
    }

    /// Whether the run was playing before the line began.
    pub fn played(&self) -> bool {
        self.played
    }

    pub fn performance(&self) -> &Performance {
        &self.performance
    }

    /// Continues after a note or a violation; `false` if the script has ended.
    pub fn go_on(&mut self) -> bool {
        self.performance.go_on();
        !self.performance.is_over()
    }

    /// Runs the steps that need no simulated time.
    pub fn begin(&mut self, reach: &mut Reach, timeline: &mut Timeline) -> LineState {
        // Earlier violations do not stop it.
        reach.session.condone();
        let now = reach.session.now();
        self.watch(now, reach, timeline)
    }

    /// Advances by a frame; `None` if something else has moved the run.
    pub fn advance(&mut self, reach: &mut Reach, timeline: &mut Timeline, passed: f64) -> Option<LineState> {
        if Place::of(reach.session.world()) != self.place {
            return None;
        }
        let time = self.pace.pass(passed, reach.playback.speed.millionths());
        let moment = reach.session.now().plus(time);
        Some(self.watch(moment, reach, timeline))
    }

    fn watch(&mut self, moment: Micros, reach: &mut Reach, timeline: &mut Timeline) -> LineState {
        // It stops once, where its line begins.
        while self.performance.watch(moment, &mut OnTimeline { reach, timeline }) {}
        self.place = Place::of(reach.session.world());
        match self.performance.standing() {
            PerformanceState::Going => LineState::Going,
            PerformanceState::Failed(failure) => LineState::Failed(failure.clone()),
            _ => LineState::Done,
        }
    }
}

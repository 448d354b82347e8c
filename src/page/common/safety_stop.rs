//! Pauses the run when a safety property is violated, until the user resumes it.

use super::message::Msg;
use super::run_state::RunState;
use raftglass_embed::Panel;
use raftglass_sim::Violation;
use raftglass_view::learn::task::TaskKind;

/// The safety violation at which the run is paused, if any.
#[derive(Default)]
pub struct SafetyStop(Option<Violation>);

impl SafetyStop {
    pub fn violation(&self) -> Option<&Violation> {
        self.0.as_ref()
    }

    /// Clears the violation and lets the session continue despite it. Call this before virtual time advances.
    pub fn before_advance(&mut self, run: &mut RunState) {
        if self.0.take().is_some() {
            run.session.ignore_past_violations();
        }
    }

    /// Pauses the run and raises the panel of safety properties if there is a new violation. Call this after
    /// each change to the run. In a challenge, violations are progress, and its card reports them.
    pub fn after_change(&mut self, run: &mut RunState) {
        if run.task == Some(TaskKind::Challenge) {
            run.session.ignore_past_violations();
        }
        if !run.session.has_new_violations() {
            self.0 = None;
            return;
        }
        let most_severe = Violation::gravest(run.session.world().violations()).copied();
        if most_severe != self.0 {
            self.0 = most_severe;
            run.playback.playing = false;
            run.on.emit(Msg::RaisePanel(Panel::Promises));
        }
    }
}

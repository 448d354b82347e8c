//! Pauses the run when a safety property is violated, until the user resumes it. It does so once for each cause.

use super::message::Msg;
use super::run_state::RunState;
use raftglass_embed::Panel;
use raftglass_sim::Violation;
use raftglass_view::learn::task::TaskKind;

/// The safety violation at which the run is paused, if any.
#[derive(Default)]
pub struct SafetyStop {
    violation: Option<Violation>,
    /// The run's number of actions when it stopped.
    actions: usize,
}

impl SafetyStop {
    pub fn violation(&self) -> Option<&Violation> {
        self.violation.as_ref()
    }

    /// Clears the violation and lets the session continue despite it. Call this before virtual time advances.
    pub fn before_advance(&mut self, run: &mut RunState) {
        if let Some(violation) = self.violation.take() {
            // A task may lead up to a later violation.
            if run.task.is_none() {
                run.session.accept_cause(violation, self.actions);
            }
            run.session.ignore_past_violations();
        }
    }

    /// Pauses the run and raises the panel of safety properties if there is a new violation. Call this after
    /// each change to the run. In a challenge, violations are progress, and its card reports them.
    pub fn after_change(&mut self, run: &mut RunState) {
        if run.task == Some(TaskKind::Challenge) || run.session.has_accepted_cause() {
            run.session.ignore_past_violations();
        }
        if !run.session.has_new_violations() {
            self.violation = None;
            return;
        }
        let most_severe = Violation::gravest(run.session.world().violations()).copied();
        if most_severe != self.violation {
            self.violation = most_severe;
            run.playback.playing = false;
            self.actions = run.session.world().record().actions().len();
            run.on.emit(Msg::RaisePanel(Panel::Promises));
        }
    }
}

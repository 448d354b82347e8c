//! Pauses the run when a safety property is violated, until the user resumes it. It does so once for each cause.

use super::browser::PageSession;
use super::message::Msg;
use super::run_state::RunState;
use raftglass_embed::Panel;
use raftglass_sim::{Action, Placed, Violation};
use raftglass_view::learn::task::TaskKind;

/// The safety violation at which the run is paused, if any.
#[derive(Default)]
pub struct SafetyStop {
    violation: Option<Violation>,
    /// The violation at which the run last stopped, and its number of actions then.
    last_stop: Option<(Violation, usize)>,
}

impl SafetyStop {
    pub fn violation(&self) -> Option<&Violation> {
        self.violation.as_ref()
    }

    /// Clears the violation and lets the session continue despite it. Call this before virtual time advances.
    pub fn before_advance(&mut self, run: &mut RunState) {
        if self.violation.take().is_some() {
            run.session.ignore_past_violations();
        }
    }

    /// Pauses the run and raises the panel of safety properties if there is a new violation. Call this after
    /// each change to the run. In a challenge, violations are progress, and its card reports them.
    pub fn after_change(&mut self, run: &mut RunState) {
        if run.task == Some(TaskKind::Challenge)
            || run.task.is_none() && self.violation.is_none() && self.has_known_cause(run.session)
        {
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
            self.last_stop =
                most_severe.map(|violation| (violation, run.session.world().record().actions().len()));
            run.on.emit(Msg::RaisePanel(Panel::Promises));
        }
    }

    /// Returns whether the new violations follow from the fault at which the run last stopped. With all rules on,
    /// only a disk that loses data can cause one.
    fn has_known_cause(&self, session: &PageSession) -> bool {
        let (world, new) = (session.world(), session.new_violations());
        let known = &world.violations()[..world.violations().len() - new.len()];
        let Some((_, actions)) = self.last_stop.filter(|(stop, _)| !new.is_empty() && known.contains(stop))
        else {
            return false;
        };
        let lies = |id| world.server(id).is_some_and(|server| server.disk().cells_after_crash().is_some());
        let loses_data = |placed: &Placed| match placed.action {
            Action::SetCell { .. } | Action::Wipe { .. } | Action::Repair { .. } => true,
            Action::Crash { server } | Action::Reload { server } => lies(server),
            Action::ReloadAll => world.members().iter().any(lies),
            _ => false,
        };
        let is_repeated = |new: &Violation| known.iter().any(|known| known.invariant == new.invariant);
        !world.record().actions().iter_from(actions).any(loses_data)
            && (!world.setup().rules.modified() || new.iter().all(is_repeated))
    }
}

//! A violated safety property stops the run, until somebody lets time pass again.

use super::context::RunState;
use super::message::Msg;
use raftglass_embed::Panel;
use raftglass_sim::Violation;

/// The violation at which the run stands.
#[derive(Default)]
pub struct SafetyStop(Option<Violation>);

impl SafetyStop {
    pub fn violation(&self) -> Option<&Violation> {
        self.0.as_ref()
    }

    /// Time is going to pass: whoever lets it goes on in spite of the violation.
    pub fn before_time(&mut self, run: &mut RunState) {
        if self.0.take().is_some() {
            run.session.ignore_past_violations();
        }
    }

    /// Something has happened: a new violation stops the run.
    pub fn after_change(&mut self, run: &mut RunState) {
        if !run.session.has_new_violations() {
            self.0 = None;
            return;
        }
        let gravest = Violation::gravest(run.session.world().violations()).copied();
        if gravest != self.0 {
            self.0 = gravest;
            run.playback.playing = false;
            run.on.emit(Msg::Show(Panel::Promises));
        }
    }
}

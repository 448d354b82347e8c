//! The steps of a lesson, as a remote control takes them.

use super::Learning;
use crate::embedding::presenter_keys::Press;
use crate::learn::message::TaskMsg;

impl Learning {
    /// Returns whether a lesson, or another script with text, is open.
    pub fn has_steps(&self) -> bool {
        self.task.is_none()
            && self.playable().is_none()
            && self.player.as_ref().is_some_and(|player| player.mode.has_text)
            && self.has_text()
    }

    /// Returns the message that goes to the next or previous step, or `None` if there is no such step.
    pub fn step_message(&self, press: Press) -> Option<TaskMsg> {
        let player = self.player.as_ref().filter(|_| self.has_steps())?;
        match press {
            Press::Next if !player.is_over() || self.step.as_ref()?.revisited => Some(TaskMsg::Continue),
            Press::Back if self.step.as_ref().is_some_and(|step| step.plays_on) => {
                Some(TaskMsg::ReturnToScript)
            }
            Press::Back if player.has_previous_step() => Some(TaskMsg::Back),
            _ => None,
        }
    }

    /// Returns whether a task that the reader cannot leave, as in a SCORM package, waits for an answer.
    /// Revealing the answer would cost its point.
    pub fn is_at_graded_question(&self) -> bool {
        self.step.as_ref().is_some_and(|step| !step.can_continue()) && !self.shows_exits()
    }
}

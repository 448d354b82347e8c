//! Routes the keys of a remote control: to the lesson, to presenter mode, or back to the slides.

use super::LessonTools;
use crate::page::common::message::LessonsMsg;
use crate::page::common::message::tools::PresenterMsg;
use crate::page::panels::panel::PanelContext;
use raftglass_view::embedding::presenter_keys::{Press, press};

impl LessonTools {
    pub(super) fn handle_presenter_message(&mut self, context: &mut PanelContext, msg: PresenterMsg) {
        match msg {
            PresenterMsg::Press(press @ (Press::Next | Press::Back))
                if self.learning.has_steps() && !self.stage.presenter.is_blank() =>
            {
                if let Some(step) = self.learning.step_message(press) {
                    self.handle_message(context, &LessonsMsg::Task(step));
                }
            }
            _ => {
                let scripted = !context.run.session.is_past() && self.learning.running_player().is_some();
                self.stage.presenter.handle_message(context.run, context.timeline, scripted, msg);
            }
        }
    }

    /// Handles a key of the slides, or returns it to them if the figure has no step in its direction.
    pub(super) fn route_slide_key(&mut self, context: &mut PanelContext, key: &'static str) {
        let has_step = |press: &Press| match self.learning.has_steps() {
            true => self.learning.step_message(*press).is_some(),
            false if *press == Press::Back => self.stage.presenter.can_undo(context.run),
            false => *press == Press::Next && self.stage.presenter.may_have_events(context.run),
        };
        if let Some(msg) = press(key).and_then(|press| self.card.question_message(press)) {
            self.handle_message(context, &LessonsMsg::Task(msg));
        } else if let Some(press) = press(key).filter(has_step) {
            self.handle_presenter_message(context, PresenterMsg::Press(press));
        } else if let Some(channel) = self.host.channel() {
            channel.notify_element("unused-key", key);
        }
    }

    /// Lets Page Down and Page Up step through the lesson outside of presenter mode. At its ends they scroll.
    pub(super) fn update_page_keys(&self) {
        let has_step = |press| self.learning.step_message(press).is_some();
        let next = has_step(Press::Next) && !self.learning.is_at_graded_question();
        self.stage.presenter.use_page_keys(next, has_step(Press::Back));
    }
}

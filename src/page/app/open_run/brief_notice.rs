//! The notices on the stage. They go away with the user's next input, or after the run has played for a while.

use super::OpenRun;
use crate::page::app::tools::Slot;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::{LessonsMsg, Msg, ToolMsg};
use crate::page::stage::last_command::LastCommand;
use yew::{AttrValue, Html, html};

/// The real time for which a notice stays while the run plays, in milliseconds.
const LIFETIME_MS: f64 = 10_000.0;

pub struct BriefNotice {
    pub text: AttrValue,
    pub age_ms: f64,
}

impl OpenRun {
    /// Ages the notices before `msg` is handled.
    pub(super) fn age_notices(&mut self, msg: &Msg) {
        let is_input = match msg {
            Msg::Tool(msg) => {
                matches!(
                    **msg,
                    ToolMsg::Lessons(LessonsMsg::Task(
                        TaskMsg::Continue | TaskMsg::Back | TaskMsg::ReturnToScript
                    ))
                )
            }
            _ => matches!(
                msg,
                Msg::Act(_)
                    | Msg::ActAll(_)
                    | Msg::Propose(_)
                    | Msg::ProposeExample
                    | Msg::Read(_)
                    | Msg::Select(_)
            ),
        };
        let elapsed_ms = match msg {
            Msg::Frame(elapsed_ms) => *elapsed_ms,
            _ if is_input => f64::INFINITY,
            _ => return,
        };
        if is_input {
            self.clear_notices();
        }
        self.timeline.age_notice(elapsed_ms, LIFETIME_MS);
        self.notice.take_if(|notice| {
            notice.age_ms += elapsed_ms;
            notice.age_ms > LIFETIME_MS
        });
    }

    /// Removes the notices about refused actions and commands.
    pub(super) fn clear_notices(&mut self) {
        self.notice = None;
        if matches!(self.last_command, LastCommand::Failed(_)) {
            self.last_command = LastCommand::Nothing;
        }
    }

    /// Renders one notice: the reason for a refusal, or else the timeline's.
    pub(super) fn view_brief_notice(&self) -> Html {
        match &self.notice {
            Some(notice) => html! { <p class="notice brief" role="alert">{ &notice.text }</p> },
            None => self.slot(Slot::TimelineNotice(&self.timeline)),
        }
    }
}

//! The trait of a panel's state. The panels' messages are in
//! [`message::panels`](crate::ui::kit::elements::message::panels).

use crate::ui::kit::elements::Msg;
use crate::ui::kit::elements::context::Reach;
use crate::ui::kit::elements::safety_stop::SafetyStop;
use crate::ui::timeline::timeline_view::Timeline;
use yew::{Callback, Html};

pub struct Context<'a, 'r> {
    pub reach: &'a mut Reach<'r>,
    pub timeline: &'a mut Timeline,
    pub safety: &'a mut SafetyStop,
}

pub trait PanelState {
    /// Refreshes after the run may have changed. A hidden panel should do nothing.
    fn look(&mut self, _: &mut Context, _in_sight: bool) {}
    fn view(&self, on: &Callback<Msg>) -> Html;
    /// The CSS class of its container.
    fn class(&self) -> &'static str {
        "tool"
    }
    /// Animates it in a frame without a render.
    fn paint(&mut self, _: &mut Context) {}
    /// Drops cached sentences after the language has changed.
    fn retell(&mut self, _: &mut Context) {}
}

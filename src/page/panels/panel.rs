//! The trait of a panel's state. The panels' messages are in
//! [`message::panels`](crate::page::message::panels).

use crate::page::context::RunState;
use crate::page::message::Msg;
use crate::page::safety_stop::SafetyStop;
use crate::page::timeline::Timeline;
use raftglass_sim::World;
use yew::{Callback, Html};

pub struct PanelContext<'a, 'r> {
    pub run: &'a mut RunState<'r>,
    pub timeline: &'a mut Timeline,
    pub safety: &'a mut SafetyStop,
}

pub trait PanelState {
    fn new(world: &World) -> Self
    where
        Self: Sized;
    /// Refreshes after the run may have changed. A hidden panel should do nothing.
    fn refresh(&mut self, _: &mut PanelContext, _in_sight: bool) {}
    fn view(&self, on: &Callback<Msg>) -> Html;
    /// The CSS class of its container.
    fn class(&self) -> &'static str {
        "tool"
    }
    /// Animates it in a frame without a render.
    fn paint(&mut self, _: &mut PanelContext) {}
    /// Drops cached sentences after the language has changed.
    fn retranslate(&mut self, _: &mut PanelContext) {}
}

//! The [`PanelState`] trait and its context. The panels' messages are in
//! [`message::panels`](crate::page::common::message::panels).

use crate::page::common::message::Msg;
use crate::page::common::run_state::RunState;
use crate::page::common::safety_stop::SafetyStop;
use crate::page::timeline::Timeline;
use raftglass_sim::World;
use yew::{Callback, Html};

/// Mutable access to the open run, for panels and tools.
pub struct PanelContext<'a, 'r> {
    pub run: &'a mut RunState<'r>,
    pub timeline: &'a mut Timeline,
    pub safety: &'a mut SafetyStop,
}

/// The state of a panel, with the hooks through which `PanelTools` updates and renders it.
pub trait PanelState {
    fn new(world: &World) -> Self
    where
        Self: Sized;
    /// Updates the state after the run may have changed. A hidden panel should do nothing.
    fn refresh(&mut self, _: &mut PanelContext, _visible: bool) {}
    fn view(&self, on: &Callback<Msg>) -> Html;
    /// Returns a further CSS class for the panel's container, whose class `tool` makes it fill the dock and scroll.
    fn class(&self) -> Option<&'static str> {
        None
    }
    /// Updates the DOM directly in an animation frame, without a yew render.
    fn paint(&mut self, _: &mut PanelContext) {}
    /// Drops cached sentences after the language has changed.
    fn retranslate(&mut self, _: &mut PanelContext) {}
}

//! The state and view of the details panel.

use super::inspector::{Inspector, InspectorContent};
use super::legend::Legend;
use crate::page::common::message::Msg;
use crate::page::common::widgets::memoized_component::part;
use crate::page::panels::panel::{PanelContext, PanelState};
use raftglass_sim::{ENGINE, Setup, World};
use raftglass_text as text;
use yew::{Callback, Html, html};

pub struct DetailsPanel {
    inspected: InspectorContent,
    setup: Setup,
}

impl PanelState for DetailsPanel {
    fn new(world: &World) -> DetailsPanel {
        DetailsPanel { inspected: InspectorContent::Nothing, setup: world.setup().clone() }
    }

    fn refresh(&mut self, context: &mut PanelContext, visible: bool) {
        if visible {
            let (world, selection) = (context.run.session.world(), *context.run.selection);
            self.inspected = self.inspected.updated(world, selection).unwrap_or_default();
        }
    }

    fn class(&self) -> &'static str {
        if self.inspected == InspectorContent::Nothing { "details" } else { "details inspecting" }
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let Setup { seed, servers, .. } = self.setup;
        html! {
            <>
                { part(Inspector { content: self.inspected.clone(), on: on.clone() }) }
                { part(Legend) }
                <p class="about">{ text::about(seed, usize::from(servers), env!("CARGO_PKG_VERSION"), ENGINE) }</p>
            </>
        }
    }
}

//! The state and view of the details panel.

use super::inspector::Inspector;
use super::legend::Legend;
use crate::page::common::message::Msg;
use crate::page::common::widgets::memoized_component::part;
use crate::page::panels::panel::{PanelContext, PanelState};
use crate::page::stage::card::selected::Selected;
use raftglass_sim::{ENGINE, Setup, World};
use raftglass_text as text;
use yew::{Callback, Html, html};

pub struct DetailsPanel {
    selected: Selected,
    setup: Setup,
}

impl PanelState for DetailsPanel {
    fn new(world: &World) -> DetailsPanel {
        DetailsPanel { selected: Selected::default(), setup: world.setup().clone() }
    }

    fn refresh(&mut self, context: &mut PanelContext, visible: bool) {
        if visible {
            self.selected.refresh(context.run, *context.run.selection);
        }
    }

    fn class(&self) -> Option<&'static str> {
        Some("details")
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let Setup { seed, servers, .. } = self.setup;
        html! {
            <>
                { part(Inspector { selected: self.selected.clone(), on: on.clone() }) }
                { part(Legend) }
                <p class="about">{ text::about(seed, usize::from(servers), env!("CARGO_PKG_VERSION"), ENGINE) }</p>
            </>
        }
    }
}

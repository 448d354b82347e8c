//! [`Panels`], the collection that holds the state of every panel.

use super::network::NetworkPanel;
use super::panel::PanelState;
use raftglass_embed::Panel;
use raftglass_sim::World;

/// Defines [`Panels`] from one row for each panel: its variant of [`Panel`], its field and its state.
macro_rules! panels {
    ($($panel:ident => $field:ident: $state:ty,)+) => {
        pub struct Panels {
            $(pub $field: $state,)+
        }

        impl Panels {
            pub fn new(world: &World) -> Panels {
                Panels { $($field: PanelState::new(world),)+ }
            }

            /// Returns the state of `panel`, or `None` for the logs, which the open run renders itself before
            /// the other panels are loaded. The stage owns `network`.
            pub fn get<'a>(&'a self, panel: Panel, network: &'a NetworkPanel) -> Option<&'a dyn PanelState> {
                match panel {
                    $(Panel::$panel => Some(&self.$field),)+
                    Panel::Network => Some(network),
                    Panel::Logs => None,
                }
            }

            /// Calls `act` with the ID and the state of each panel except the logs and the network.
            pub fn each(&mut self, mut act: impl FnMut(Panel, &mut dyn PanelState)) {
                $(act(Panel::$panel, &mut self.$field);)+
            }
        }
    };
}

panels! {
    Details => details: super::details::details_panel::DetailsPanel,
    Events => events: super::events::EventsPanel,
    Clients => clients: super::clients::ClientsPanel,
    Script => script: super::script::ScriptPanel,
    Promises => safety: super::safety::SafetyPanel,
    Diagram => diagram: super::diagram::DiagramPanel,
    Rules => rules: super::rules::rules_panel::RulesPanel,
}

//! The bar's buttons that act on the cluster: send a command, crash the leader, partition, restart and heal.

use crate::page::common::message::Msg;
use crate::page::common::widgets::icons::{self, icon};
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_sim::Action;
use raftglass_text::search::palette;
use raftglass_text::{stage, stage as text};
use raftglass_view::stage::quick_actions::QuickActions;
use yew::{AttrValue, Callback, Html, html};

/// A paper plane.
const SEND_ICON: &str = "M2.5 3 18.5 10 2.5 17l2-6.1L12 10 4.5 9.1z";
/// A flash of lightning.
const CRASH_ICON: &str = "M12 1.5 4 11.2h4.8L7.5 18.5 16 8.3h-5z";
/// Two dots with a dashed line between them.
const PARTITION_ICON: &str = "M1 10a3 3 0 1 0 6 0 3 3 0 1 0-6 0zm12 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0zM9 1h2v5H9zm0 6.5h2v5H9zM9 14h2v5H9z";
/// Two linked dots.
const HEAL_ICON: &str = "M1 10a3 3 0 1 0 6 0 3 3 0 1 0-6 0zm12 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0zM6 9v2h8V9z";

#[derive(PartialEq)]
pub struct QuickActionBar {
    pub actions: QuickActions,
    /// The first words of the actions that the open challenge forbids. Its faults need a chosen target, so they are
    /// in the cards, and not in the bar.
    pub forbidden: Option<Vec<&'static str>>,
    pub on: Callback<Msg>,
}

impl Part for QuickActionBar {
    fn view(&self) -> Html {
        let QuickActions { leader, stopped, has_faulty_link, partition } = &self.actions;
        // An action that is not possible keeps its button, and so its place and the keyboard focus.
        let button = |class: &'static str, icon_path, label: AttrValue, msg: Option<Msg>| {
            html! {
                <button type="button" {class} aria-disabled={msg.is_none().then_some("true")}
                    onclick={msg.map(|msg| on_click(&self.on, msg))}>
                    { icon(icon_path) }{ label }
                </button>
            }
        };
        let crash = leader.map(|server| Msg::Act(Action::Crash { server }));
        let network = if *has_faulty_link {
            button("repair", HEAL_ICON, palette::page_commands::HEAL.into(), Some(Msg::Act(Action::HealAll)))
        } else {
            button("fault", PARTITION_ICON, stage::CUT_THE_NETWORK.into(), partition.clone().map(Msg::Act))
        };
        let restart = stopped.map(|server| {
            button(
                "repair",
                icons::NEW_RUN,
                text::restart(server).into(),
                Some(Msg::Act(Action::Restart { server })),
            )
        });
        let allows = |word| self.forbidden.as_ref().is_none_or(|forbidden| !forbidden.contains(&word));
        html! {
            <section class="quick-actions" aria-label={text::ACTIONS}>
                if allows("propose") {
                    { button("send", SEND_ICON, text::SEND.into(), leader.map(|_| Msg::ProposeExample)) }
                }
                if self.forbidden.is_none() {
                    { button("fault", CRASH_ICON, stage::CRASH_THE_LEADER.into(), crash) }
                    { network }
                    { restart.unwrap_or_default() }
                } else if *has_faulty_link && allows("heal-all") {
                    { network }
                }
            </section>
        }
    }
}

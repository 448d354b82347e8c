//! The network panel's section on partitions: the current groups, and buttons to plan and apply a partition.

use super::NetworkView;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::NetworkMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::Action;
use raftglass_text as text;
use raftglass_view::panels::network::partition::Groups;
use std::rc::Rc;
use yew::{Callback, Html, html};

#[derive(PartialEq)]
pub struct GroupsPart {
    pub model: Rc<NetworkView>,
    /// The servers that the planned partition, which is not applied yet, separates from the others.
    pub plan: ServerSet,
    pub on: Callback<Msg>,
}

impl Part for GroupsPart {
    fn view(&self) -> Html {
        let GroupsPart { model, plan, on } = self;
        let button =
            |label, enabled, class, msg| Button { enabled, class, ..Button::new(label, msg) }.view(on);
        html! {
            <section class="panel network-groups">
                <h2>{ text::GROUPS }</h2>
                if model.groups.is_whole() {
                    <p>{ if model.has_faulty_link() { text::SOME_TROUBLE } else { text::ONE_NETWORK } }</p>
                } else {
                    <p>{ description(&model.groups, model.members) }</p>
                }
                <p class="hint" id="tap">{ text::TAP }</p>
                <div class="sides" role="group" aria-labelledby="tap">
                    { for model.members.iter().map(|server| self.group_toggle(server)) }
                </div>
                <p class="planned" role="status">
                    if !plan.is_empty() {
                        { description(&Groups::whole(model.members).split(*plan), model.members) }
                    }
                </p>
                <div class="action-row">
                    { button(text::SPLIT, !plan.is_empty() && *plan != model.members, "main", NetworkMsg::Split.into()) }
                    { button(text::ISOLATE, model.has_leader, "", NetworkMsg::IsolateLeader.into()) }
                    { button(text::HEAL_ALL, model.has_faulty_link(), "", Msg::Act(Action::HealAll)) }
                </div>
            </section>
        }
    }
}

impl GroupsPart {
    fn group_toggle(&self, server: ServerId) -> Html {
        let moved = self.plan.contains(server);
        // Without a plan, the buttons show the current groups.
        let group =
            if self.plan.is_empty() { self.model.groups.index_of(server) } else { usize::from(moved) };
        let letter = text::group_letter(group);
        html! {
            <button type="button" aria-pressed={moved.to_string()}
                onclick={on_click(&self.on, NetworkMsg::ToggleGroup(server).into())}>
                { server.to_string() }<span class="unseen">{ text::IN_GROUP }</span><b>{ letter }</b>
            </button>
        }
    }
}

fn description(groups: &Groups, members: ServerSet) -> Html {
    html! {
        <>
            <strong class="groups-short">{ text::groups_in_short(groups.iter()) }</strong>
            <span>{ text::groups_explained(groups.as_slice(), members) }</span>
        </>
    }
}

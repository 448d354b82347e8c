//! The inspector of a link: the state of its two directions, and their buttons.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{Button, button_row, close_button};
use raftglass_raft::ServerId;
use raftglass_sim::Action;
use raftglass_text::{self as text, Label, ways};
use raftglass_view::common::views::{LinkState, LinkView};
use yew::{Callback, Html, html};

pub fn view(link: &LinkView, on: &Callback<Msg>) -> Html {
    let direction = |from, to, state: LinkState| {
        html! {
            <>
                <p class={format!("direction {}", state.class())}>{ state.description(from, to) }</p>
                { button_row("action-row", direction_buttons(from, to, state), on) }
            </>
        }
    };
    html! {
        <>
            <header>
                <h2>{ text::link_title(link.one, link.other) }</h2>
                { close_button(on, Msg::Select(Selection::Nothing)) }
            </header>
            { direction(link.one, link.other, link.there) }
            { direction(link.other, link.one, link.back) }
            <h3>{ ways::BOTH }</h3>
            { button_row("action-row", link_buttons(link), on) }
        </>
    }
}

/// Function that returns the actions that change one direction of a link, given its state, sender and
/// receiver.
type LinkAction = fn(LinkState, ServerId, ServerId) -> Vec<Action>;

const ACTIONS: [(Label, LinkAction); 3] =
    [(ways::CUT, LinkState::cut), (ways::SLOW, LinkState::slowed), (ways::HEAL, LinkState::healed)];

/// Returns the buttons that cut, slow and heal one direction of a link.
pub fn direction_buttons(from: ServerId, to: ServerId, state: LinkState) -> Vec<Button> {
    let name = |label| text::link_direction_button(label, from, to);
    ACTIONS.iter().map(|&(label, action)| button(label, name(label), action(state, from, to))).collect()
}

/// Returns the buttons that cut, slow and heal both directions of a link at once.
pub fn link_buttons(&LinkView { one, other, there, back }: &LinkView) -> Vec<Button> {
    let name = |label| text::link_button(label, one, other);
    let both = |action: LinkAction| [action(there, one, other), action(back, other, one)].concat();
    ACTIONS.iter().map(|&(label, action)| button(label, name(label), both(action))).collect()
}

fn button(label: Label, name: String, actions: Vec<Action>) -> Button {
    let enabled = !actions.is_empty();
    Button { name: name.into(), enabled, ..Button::new(label, Msg::ActAll(actions.into())) }
}

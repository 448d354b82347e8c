//! The card of a link: the state of its two directions, and their buttons.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{action_row, close_button};
use raftglass_text::{self as text, ways};
use raftglass_view::common::views::{LinkState, LinkView};
use raftglass_view::stage::actions::{Group, Offer};
use yew::{Callback, Html, html};

pub fn view(link: &LinkView, actions: &[Offer], on: &Callback<Msg>) -> Html {
    let direction = |from, to, state: LinkState| {
        html! {
            <>
                <p class={format!("direction {}", state.class())}>{ state.description(from, to) }</p>
                { action_row(actions, &[Group::Direction(from, to)], on) }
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
            { action_row(actions, &[Group::Main], on) }
        </>
    }
}

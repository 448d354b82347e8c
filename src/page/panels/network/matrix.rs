//! The link matrix: a row for each sender, a column for each receiver.

use super::NetworkView;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::NetworkMsg;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_raft::ServerId;
use raftglass_text as text;
use raftglass_view::common::views::LinkState;
use std::rc::Rc;
use yew::{Callback, Html, html};

#[derive(PartialEq)]
pub struct Matrix {
    pub model: Rc<NetworkView>,
    pub on: Callback<Msg>,
}

impl Part for Matrix {
    fn view(&self) -> Html {
        let members = self.model.members;
        html! {
            <section class="panel">
                <h2>{ text::LINKS }</h2>
                <p class="hint">{ text::LINKS_ABOUT }</p>
                <table class="matrix">
                    <caption class="unseen">{ text::LINKS_ABOUT }</caption>
                    <thead><tr><td></td>
                        { for members.iter().map(|to| html! { <th scope="col">{ to.to_string() }</th> }) }
                    </tr></thead>
                    <tbody>
                        { for members.iter().map(|from| html! {
                            <tr>
                                <th scope="row">{ from.to_string() }</th>
                                { for members.iter().map(|to| html! { <td>{ self.cell(from, to) }</td> }) }
                            </tr>
                        }) }
                    </tbody>
                </table>
            </section>
        }
    }
}

impl Matrix {
    fn cell(&self, from: ServerId, to: ServerId) -> Html {
        let ends = (from.min(to), from.max(to));
        let Some(link) = self.model.links.iter().find(|link| (link.one, link.other) == ends) else {
            return Html::default();
        };
        let state = if from < to { link.there } else { link.back };
        let name = state.description(from, to);
        let symbol = match state {
            LinkState::Whole => "→",
            LinkState::Slow(_) => "≫",
            LinkState::Cut => "✕",
            LinkState::Apart => "–",
        };
        html! {
            <button type="button" class={state.class()} aria-label={name.clone()} title={name}
                onclick={on_click(&self.on, NetworkMsg::CycleLink(from, to).into())}>{ symbol }</button>
        }
    }
}

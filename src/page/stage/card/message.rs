//! The card of a message.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::close_button;
use crate::page::common::widgets::table::{Row, table};
use raftglass_text as text;
use raftglass_view::panels::details::MessageDetail;
use yew::{Callback, Html, html};

/// Renders a message's ends, progress, `actions` and fields.
pub fn view(detail: &MessageDetail, actions: Html, on: &Callback<Msg>) -> Html {
    let (from, to) = &detail.ends;
    let fields = detail.fields.iter().map(|(name, value)| Row::new(*name, value.clone()));
    let rows = fields.chain([Row::new(text::SIZE, detail.size.clone())]).collect();
    html! {
        <>
            <header>
                <h2>{ detail.title }</h2>
                <p class="ends">{ text::from_to(from, to) }</p>
                { close_button(on, Msg::Select(Selection::Nothing)) }
            </header>
            <p class="journey">{ &detail.journey }</p>
            { actions }
            { table("fields", text::FIELDS, &[], rows) }
        </>
    }
}

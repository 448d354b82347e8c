//! The card of a log entry: its command, and whether it is committed.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{close_button, icon_button};
use crate::page::common::widgets::icons;
use raftglass_raft::Index;
use raftglass_text as text;
use raftglass_view::common::views::term_colour;
use raftglass_view::panels::details::EntryDetail;
use yew::{Callback, Html, classes, html};

pub fn view(detail: &EntryDetail, on: &Callback<Msg>) -> Html {
    let quorum = &detail.quorum;
    let (server, index) = (quorum.server, quorum.entry.index);
    let committed = detail.is_committed();
    let select_entry = |index: Index| Msg::Select(Selection::Entry(server, index));
    html! {
        <>
            <header>
                <h2>{ text::entry_heading(index) }</h2>
                <p class={format!("badge leader term-{}", term_colour(quorum.entry.term))}>
                    { text::term_badge(quorum.entry.term) }
                </p>
                { close_button(on, Msg::Select(Selection::Nothing)) }
            </header>
            <p class="entry-whole"><code>{ &detail.command }</code></p>
            if let Some(retry) = &detail.retry {
                <p>{ retry }</p>
            }
            <div class="entry-steps">
                if index > Index(1) {
                    { icon_button("quiet bare", text::ENTRY_BEFORE, icons::LEFT, None, on, select_entry(index.previous())) }
                }
                <span>{ text::entry_of(server) }</span>
                if index < detail.last {
                    { icon_button("quiet bare", text::NEXT_ENTRY, icons::RIGHT, None, on, select_entry(index.next())) }
                }
            </div>
            <p class={classes!("entry-quorum", committed.then_some("committed"))} role="status">
                { detail.summary() }
            </p>
        </>
    }
}

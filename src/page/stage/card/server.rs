//! The parts of a server's card: its header, and its state in memory and on disk.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{close_button, icon_button};
use crate::page::common::widgets::table::{Row, table};
use raftglass_text as text;
use raftglass_view::common::views::{ServerView, term_colour};
use raftglass_view::panels::details::{Changes, MemoryAndDisk};
use yew::{AttrValue, Callback, Html, html};

/// A cylinder.
const DISK_ICON: &str = "M3 5a7 3 0 0 1 14 0A7 3 0 0 1 3 5zm0 2a7 3 0 0 0 14 0v8a7 3 0 0 1-14 0z";

/// Renders a server's name and role, and the buttons that open its disk and close its details.
pub fn header(view: &ServerView, on: &Callback<Msg>) -> Html {
    html! {
        <header>
            <h2>{ view.id.to_string() }</h2>
            <p class={format!("badge {} term-{}", view.class(), term_colour(view.term))}>
                { text::role_in_term(view.role(), view.term) }
            </p>
            if view.disk.is_some() {
                { icon_button("quiet bare show-disk", text::stage::disk::SHOW, DISK_ICON, None, on, Msg::Select(Selection::Disk(view.id))) }
            }
            { close_button(on, Msg::Select(Selection::Nothing)) }
        </header>
    }
}

/// Renders the server's state in memory and on disk side by side, with recent changes marked.
pub fn state_table(lines: &[MemoryAndDisk], changes: &Changes) -> Html {
    let cell = |value: &Option<String>, previous: Option<&str>| match (value, previous) {
        (None, _) => text::NOT_STORED.into(),
        (Some(value), None) => AttrValue::from(value.clone()),
        (Some(value), Some(previous)) => text::changed_value(previous, value).into(),
    };
    let row = |line: &MemoryAndDisk| {
        let (memory, disk) = (changes.memory(line.name), changes.disk(line.name));
        Row {
            class: match (line.differs(), memory.or(disk).is_some()) {
                (true, true) => "differs changed",
                (true, false) => "differs",
                (false, true) => "changed",
                (false, false) => "",
            },
            name: line.name.into(),
            cells: vec![cell(&line.memory, memory), cell(&line.disk, disk)],
        }
    };
    let head = [None, Some(text::MEMORY), Some(text::DISK)];
    table("comparison", text::FIGURE_2, &head, lines.iter().map(row).collect())
}

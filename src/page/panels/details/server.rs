//! The inspector of a server: its state in memory and on disk, its followers, and its key-value store.

use super::faults;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{button_row, close_button};
use crate::page::common::widgets::table::{Row, table};
use raftglass_raft::Replication;
use raftglass_text::{self as text, Label};
use raftglass_view::common::views::{KvView, ServerView, term_colour};
use raftglass_view::panels::details::{Cell, Changes, FollowerLine, MemoryAndDisk, ServerDetail};
use raftglass_view::stage::actions::Group;
use yew::{AttrValue, Callback, Html, html};

pub fn view(detail: &ServerDetail, changes: &Changes, on: &Callback<Msg>) -> Html {
    let view = &detail.view;
    html! {
        <>
            { header(view, on) }
            if let Some(reason) = &detail.stopped {
                <p class="stopped-because">{ reason }</p>
            }
            { button_row("action-row", faults::main_buttons(view.id, detail.running(), &detail.buttons), on) }
            { faults::action_row(detail, Group::DiskRepair, on) }
            { faults::more_actions(detail, on) }
            { state_table(&detail.lines, changes) }
            if let Some(timer) = &detail.timer {
                <p class="timer-line">{ timer }</p>
            }
            { list(text::WRITES, &detail.writes) }
            { list(text::WAITING, &detail.waiting) }
            { followers(&detail.followers, changes) }
            { key_values(&detail.state) }
            { disk_contents(detail) }
            <details class="more">
                <summary>{ text::DISK_FAULTS }</summary>
                { faults::action_row(detail, Group::DiskFault, on) }
            </details>
        </>
    }
}

/// Renders a server's name and role, and the button that closes its details.
pub fn header(view: &ServerView, on: &Callback<Msg>) -> Html {
    html! {
        <header>
            <h2>{ view.id.to_string() }</h2>
            <p class={format!("badge {} term-{}", view.class(), term_colour(view.term))}>
                { text::role_in_term(view.role(), view.term) }
            </p>
            { close_button(on, Msg::Select(Selection::Nothing)) }
        </header>
    }
}

/// Renders the contents of the server's disk: each storage key with its value, as stored in the browser.
fn disk_contents(detail: &ServerDetail) -> Html {
    let cell = |cell: &Cell| html! { <><h4>{ &cell.key }</h4><pre tabindex="0">{ &*cell.text }</pre></> };
    html! {
        <details class="cells">
            <summary>{ text::cells(detail.cell_count) }</summary>
            { for detail.cells.iter().map(cell) }
        </details>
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

fn list(title: Label, lines: &[String]) -> Html {
    if lines.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h3>{ title }</h3>
            <ul class="lines">{ for lines.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
        </>
    }
}

/// Renders a leader's replication progress for each follower.
fn followers(lines: &[FollowerLine], changes: &Changes) -> Html {
    if lines.is_empty() {
        return Html::default();
    }
    let cell = |value: u64, previous: Option<u64>| match previous {
        None => AttrValue::from(value.to_string()),
        Some(previous) => text::changed_value(&previous.to_string(), &value.to_string()).into(),
    };
    let row = |line: &FollowerLine| {
        let (next, matched) = changes.follower(line.id);
        let probing = line.replication != Replication::Pipeline;
        let state = if probing { format!(" {}", text::replication(line.replication)) } else { String::new() };
        Row {
            class: if next.or(matched).is_some() { "changed" } else { "" },
            name: format!("{}{state}", line.id).into(),
            cells: vec![
                cell(line.next, next),
                cell(line.matched, matched),
                text::on_the_way(line.on_the_way.0, line.on_the_way.1).into(),
                text::time_since_heard(line.heard).into(),
            ],
        }
    };
    let rows = lines.iter().map(row).collect();
    html! {
        <>
            <h3>{ text::FOLLOWERS }</h3>
            { table("followers", text::FOLLOWERS, &text::FOLLOWERS_HEAD.map(Some), rows) }
        </>
    }
}

fn key_values(state: &KvView) -> Html {
    let more = state.count - state.pairs.len();
    let note = match (state.count, more) {
        (0, _) => text::EMPTY.to_string(),
        (_, 0) => String::new(),
        (_, more) => text::more_pairs(more),
    };
    html! {
        <>
            <h3>{ text::KEY_VALUES }</h3>
            <dl class="pairs">
                { for state.pairs.iter().map(|(key, value)| html! {
                    <div><dt>{ key }</dt><dd>{ value }</dd></div>
                }) }
            </dl>
            <p class="hint">{ note }</p>
        </>
    }
}

//! The inspector of a server: its state in memory and on disk, its followers, and its key-value store.

use crate::page::common::message::Msg;
use crate::page::common::widgets::buttons::action_row;
use crate::page::common::widgets::table::{Row, table};
use crate::page::stage::card::forms;
use crate::page::stage::card::server::{header, state_table};
use raftglass_raft::Replication;
use raftglass_text::{self as text, Label};
use raftglass_view::common::views::KvView;
use raftglass_view::panels::details::{Changes, FollowerLine, ServerDetail};
use raftglass_view::stage::actions::{Group, Offer};
use yew::{AttrValue, Callback, Html, html};

pub fn view(detail: &ServerDetail, changes: &Changes, actions: &[Offer], on: &Callback<Msg>) -> Html {
    let view = &detail.view;
    html! {
        <>
            { header(view, on) }
            if let Some(reason) = &detail.stopped {
                <p class="stopped-because">{ reason }</p>
            }
            { action_row(actions, &[Group::Main], on) }
            { action_row(actions, &[Group::DiskRepair], on) }
            <details class="more">
                <summary>{ text::MORE }</summary>
                { action_row(actions, &[Group::More], on) }
                { forms::timer(detail, actions, on) }
                { forms::transfer(detail, actions, on) }
                { forms::read(detail, actions, on) }
            </details>
            { state_table(&detail.lines, changes) }
            if let Some(timer) = &detail.timer {
                <p class="timer-line">{ timer }</p>
            }
            { list(text::WRITES, &detail.writes) }
            { list(text::WAITING, &detail.waiting) }
            { followers(&detail.followers, changes) }
            { key_values(&detail.state) }
        </>
    }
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

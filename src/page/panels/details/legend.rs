//! The legend: the symbols for roles, messages, log entries, and index markers such as commitIndex.

use crate::page::common::dom::url;
use crate::page::common::widgets::log_marks::{APPLIED, COMMIT, MATCH, Mark, NEXT};
use crate::page::common::widgets::memoized_component::Part;
use raftglass_text::{self as text, Label};
use raftglass_view::stage::message_icons::Glyph;
use raftglass_view::stage::server_shape::{CROSS, CYLINDER, FROZEN, SUSPENDED, UNPLUGGED};
use yew::{Html, html};

#[derive(PartialEq)]
pub struct Legend;

impl Part for Legend {
    fn view(&self) -> Html {
        html! {
            // In an iframe, a panel that scrolls would catch the wheel of the page around it.
            <details class="panel legend" open={!url::options().embed}>
                <summary><h2>{ text::LEGEND }</h2></summary>
                { symbols() }
            </details>
        }
    }
}

pub fn symbols() -> Html {
    let servers = vec![
        (role("leader"), text::LEADER),
        (role("candidate"), text::CANDIDATE),
        (role("follower"), text::FOLLOWER),
        (role("stopped"), text::CRASHED),
        (badge(UNPLUGGED), text::DISCONNECTED),
        (badge(SUSPENDED), text::PAUSED),
        (badge(FROZEN), text::FROZEN),
        (
            symbol(html! { <path class="disk" transform="translate(14 12) scale(0.7)" d={CYLINDER} /> }),
            text::stage::disk::TERM_IS_COPY,
        ),
        (timer(), text::LEGEND_TIMER),
        (term(), text::LEGEND_TERM),
    ];
    let messages = Glyph::ALL.into_iter().map(|glyph| (message(glyph), glyph_name(glyph))).collect();
    let logs = vec![
        (entry("committed"), text::LEGEND_COMMITTED),
        (entry("on-disk"), text::LEGEND_ON_DISK),
        (entry("in-memory"), text::stage::disk::UNSAVED),
        (conflict(), text::LEGEND_CONFLICTS),
    ];
    let mark = |mark: Mark| {
        html! { <li>{ mark.icon() }<span><b>{ mark.name }</b>{": "}{ mark.description }</span></li> }
    };
    html! {
        <>
            { list(text::LEGEND_SERVERS, servers) }
            { list(text::LEGEND_MESSAGES, messages) }
            { list(text::LEGEND_LOG, logs) }
            <h3>{ text::MARKS }</h3>
            <ul class="marks-told">{ for [COMMIT, APPLIED, MATCH, NEXT].into_iter().map(mark) }</ul>
        </>
    }
}

fn list(title: Label, rows: Vec<(Html, Label)>) -> Html {
    let row = |(symbol, name): (Html, Label)| html! { <li>{ symbol }<span>{ name }</span></li> };
    html! { <><h3>{ title }</h3><ul>{ for rows.into_iter().map(row) }</ul></> }
}

fn symbol(content: Html) -> Html {
    html! { <svg class="sign" width="28" height="24" viewBox="0 0 28 24" aria-hidden="true">{ content }</svg> }
}

fn role(role: &'static str) -> Html {
    let class = format!("server term-1 {role}");
    symbol(html! {
        <g {class} transform="translate(14 13)">
            <circle class="disc" r="8" />
            if role == "leader" {
                <path class="crown" transform="scale(0.5)" d="M-9 6-11-5-5 0 0-8 5 0 11-5 9 6Z" />
            }
            if role == "stopped" {
                <path class="halted" d={CROSS} />
            }
        </g>
    })
}

fn badge(path: &'static str) -> Html {
    symbol(html! {
        <g class="fault-badge" transform="translate(14 12)"><circle r="9" /><path d={path} /></g>
    })
}

fn timer() -> Html {
    symbol(html! {
        <g class="server follower term-1" transform="translate(14 12)">
            <circle class="timer-track" r="8" />
            <circle class="timer" r="8" pathLength="1000" stroke-dasharray="1000" stroke-dashoffset="350" transform="rotate(-90)" />
        </g>
    })
}

fn term() -> Html {
    symbol(html! {
        <>
            <rect class="term-sign term-1" x="2" y="6" width="11" height="12" rx="3" />
            <rect class="term-sign term-2" x="15" y="6" width="11" height="12" rx="3" />
        </>
    })
}

fn message(glyph: Glyph) -> Html {
    // The message is drawn as the entries that it carries.
    if glyph == Glyph::Append {
        return entry("committed");
    }
    symbol(html! {
        <g class={glyph.class()} transform="translate(14 12) scale(0.85)">
            <path class="outline" d={glyph.outline()} />
            <path class="mark" d={glyph.mark()} />
        </g>
    })
}

fn entry(state: &'static str) -> Html {
    symbol(html! {
        <g class={format!("entry term-1 {state}")} transform="translate(2 4)">
            <rect x="0.5" y="0.5" width="23" height="15" rx="3" />
        </g>
    })
}

fn conflict() -> Html {
    symbol(html! {
        <g class="entry term-1 on-disk conflicts" transform="translate(2 4)">
            <rect x="0.5" y="0.5" width="23" height="15" rx="3" />
            <path class="conflict-mark" d="M3 15H21" />
        </g>
    })
}

fn glyph_name(glyph: Glyph) -> Label {
    match glyph {
        Glyph::VoteRequest => text::LEGEND_VOTE_REQUEST,
        Glyph::VoteGranted => text::LEGEND_VOTE_GRANTED,
        Glyph::VoteRefused => text::LEGEND_VOTE_REFUSED,
        Glyph::Append => text::LEGEND_APPEND,
        Glyph::Heartbeat => text::LEGEND_HEARTBEAT,
        Glyph::HeartbeatReply => text::LEGEND_HEARTBEAT_REPLY,
        Glyph::Appended => text::LEGEND_APPENDED,
        Glyph::AppendRefused => text::LEGEND_APPEND_REFUSED,
    }
}

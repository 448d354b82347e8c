//! A row of the clients panel: one command and the servers that it was sent to.

use crate::page::message::{Msg, Selection};
use crate::page::widgets::buttons::server_button;
use crate::page::widgets::part::{Part, keyed_part, on_click};
use raftglass_sim::LegOutcome;
use raftglass_text as words;
use raftglass_text::{CommandState, clients as text};
use raftglass_view::panels::clients::{CommandEntry, CommandPath, Delivery, EntryFate, WhyAsked};
use std::rc::Rc;
use yew::{Callback, Html, classes, html};

pub fn row(path: &Rc<CommandPath>, on: &Callback<Msg>) -> Html {
    // Client and serial number identify a command, and clients' numbers are small.
    let key = path.tag.client.0.rotate_left(40) ^ path.tag.serial;
    keyed_part(key, Row { path: path.clone(), on: on.clone() })
}

pub fn state_class(state: CommandState) -> &'static str {
    match state {
        CommandState::Waiting => "waiting",
        CommandState::Done => "done",
        CommandState::Failed => "failed",
        CommandState::Unknown => "unknown",
    }
}

#[derive(PartialEq)]
struct Row {
    path: Rc<CommandPath>,
    on: Callback<Msg>,
}

impl Part for Row {
    fn view(&self) -> Html {
        let Row { path, on } = self;
        html! {
            <li class={state_class(path.state)}>
                <p class="asked-command">
                    <b>{ path.tag.to_string() }</b>
                    <code>{ &path.command }</code>
                    <time>{ words::seconds(path.at) }</time>
                </p>
                <ol class="asked-way" aria-label={text::WAY}>
                    if path.omitted > 0 {
                        <li class="omitted">{ text::asked_before(path.omitted) }</li>
                    }
                    { for path.deliveries.iter().map(|one| delivery(one, on)) }
                </ol>
                <p class="outcome">{ &path.outcome }</p>
                if let Some(repeated) = &path.repeated {
                    <p class="hint">{ repeated }</p>
                }
            </li>
        }
    }
}

/// Why the server was asked, what it did, and whether its reply arrived.
fn delivery(delivery: &Delivery, on: &Callback<Msg>) -> Html {
    let reason = match delivery.reason {
        WhyAsked::First => sign("", "", text::ASKED_FIRST.say()),
        WhyAsked::SentOn => sign("↪", "", text::SENT_ON.say()),
        WhyAsked::Again => sign("↻", "", text::ASKED_AGAIN.say()),
    };
    let (reaction, replied) = match delivery.fate {
        LegOutcome::Asked => (sign("…", "", words::palette::ON_ITS_WAY.say()), false),
        LegOutcome::Lost => (sign("✗", "lost", text::NOT_REACHED.say()), false),
        LegOutcome::Ignored => (sign("–", "", text::IGNORED.say()), false),
        LegOutcome::Redirected { leader } => (sign("", "", &text::redirects(leader)), true),
        LegOutcome::Taken { .. } => (Html::default(), false),
        LegOutcome::Replaced { .. } | LegOutcome::Answered { .. } => (Html::default(), true),
    };
    let reply = match delivery.reply_received {
        Some(false) if replied => sign("↩ ✗", "lost", text::NOT_HEARD.say()),
        None if replied => sign("↩ …", "", words::palette::ON_ITS_WAY.say()),
        _ => Html::default(),
    };
    html! {
        <li>
            { reason }
            { server_button(delivery.server, on) }
            { reaction }
            if let Some(entry) = delivery.entry {
                { entry_badge(entry, on) }
            }
            { reply }
        </li>
    }
}

/// A symbol with a tooltip, and the same words for screen readers.
fn sign(sign: &'static str, class: &'static str, label: &str) -> Html {
    html! {
        <>
            if !sign.is_empty() {
                <span class={classes!("sign", class)} title={label.to_owned()} aria-hidden="true">{ sign }</span>
            }
            <span class="unseen">{ label }{" "}</span>
        </>
    }
}

/// A command's log entry; a button that selects it as long as some log has it.
pub fn entry_badge(CommandEntry { id: entry, fate, holder }: CommandEntry, on: &Callback<Msg>) -> Html {
    let (class, sign, label) = match fate {
        EntryFate::Waits => ("waits", "…", text::COPY_WAITS),
        EntryFate::Done => ("counts", "✓", text::COPY_DONE),
        EntryFate::Suppressed => ("suppressed", "⊘", text::COPY_SUPPRESSED),
        EntryFate::Again => ("again", "×2", text::COPY_AGAIN),
        EntryFate::Gone => ("gone", "✗", text::COPY_GONE),
    };
    let class = classes!("copy", "quiet", class);
    let title = format!("{}: {label}", words::entry_id(entry));
    let content = html! {
        <>
            <span class="at">{ format!("#{}", entry.index) }</span>
            <span aria-hidden="true">{ sign }</span>
            <span class="unseen">{ format!(", {title}") }</span>
        </>
    };
    match holder {
        Some(holder) => {
            let select = on_click(on, Msg::Select(Selection::Entry(holder, entry.index)));
            html! { <button type="button" {class} {title} onclick={select}>{ content }</button> }
        }
        None => html! { <span {class} {title}>{ content }</span> },
    }
}

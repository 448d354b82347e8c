//! A row of the clients panel: one command and the servers that it was sent to.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::server_button;
use crate::page::common::widgets::memoized_component::{Part, keyed_part, on_click};
use raftglass_sim::LegOutcome;
use raftglass_text::panels::clients as text;
use raftglass_text::{self, CommandState};
use raftglass_view::panels::clients::{CommandEntry, CommandPath, Delivery, DeliveryReason, EntryOutcome};
use std::rc::Rc;
use yew::{Callback, Html, classes, html};

/// Renders a client command as a keyed list item.
pub fn row(path: &Rc<CommandPath>, on: &Callback<Msg>) -> Html {
    // Client and serial number identify a command, and clients' numbers are small.
    let key = path.tag.client.0.rotate_left(40) ^ path.tag.serial;
    keyed_part(key, CommandRow { path: path.clone(), on: on.clone() })
}

/// Returns the CSS class for a command's state.
pub fn state_class(state: CommandState) -> &'static str {
    match state {
        CommandState::Waiting => "waiting",
        CommandState::Done => "done",
        CommandState::Failed => "failed",
        CommandState::Unknown => "unknown",
    }
}

#[derive(PartialEq)]
struct CommandRow {
    path: Rc<CommandPath>,
    on: Callback<Msg>,
}

impl Part for CommandRow {
    fn view(&self) -> Html {
        let CommandRow { path, on } = self;
        html! {
            <li class={state_class(path.state)}>
                <p class="asked-command">
                    <b>{ path.tag.to_string() }</b>
                    <code>{ &path.command }</code>
                    <time>{ raftglass_text::seconds(path.at) }</time>
                </p>
                <ol class="asked-way" aria-label={text::WAY}>
                    if path.omitted > 0 {
                        <li class="omitted">{ text::asked_before(path.omitted) }</li>
                    }
                    { for path.deliveries.iter().map(|attempt| delivery(attempt, on)) }
                </ol>
                <p class="outcome">{ &path.outcome }</p>
                if let Some(repeated) = &path.repeated {
                    <p class="hint">{ repeated }</p>
                }
            </li>
        }
    }
}

/// Renders one attempt to deliver a command: why it went to this server, how the server reacted, and whether
/// the reply arrived.
fn delivery(delivery: &Delivery, on: &Callback<Msg>) -> Html {
    let reason = match delivery.reason {
        DeliveryReason::FirstGuess => symbol("", "", text::ASKED_FIRST.as_str()),
        DeliveryReason::Redirect => symbol("↪", "", text::SENT_ON.as_str()),
        DeliveryReason::Retry => symbol("↻", "", text::ASKED_AGAIN.as_str()),
    };
    let (reaction, replied) = match delivery.fate {
        LegOutcome::Asked => (symbol("…", "", raftglass_text::search::palette::ON_ITS_WAY.as_str()), false),
        LegOutcome::Lost => (symbol("✗", "lost", text::NOT_REACHED.as_str()), false),
        LegOutcome::Ignored => (symbol("–", "", text::IGNORED.as_str()), false),
        LegOutcome::Redirected { leader } => (symbol("", "", &text::redirects(leader)), true),
        LegOutcome::Taken { .. } => (Html::default(), false),
        LegOutcome::Confirming => (symbol("?", "", text::READ_WITHOUT_ENTRY.as_str()), false),
        LegOutcome::Read { .. } => (symbol("?", "", text::READ_WITHOUT_ENTRY.as_str()), true),
        LegOutcome::Replaced { .. } | LegOutcome::Answered { .. } => (Html::default(), true),
    };
    let reply = match delivery.reply_received {
        Some(false) if replied => symbol("↩ ✗", "lost", text::NOT_HEARD.as_str()),
        None if replied => symbol("↩ …", "", raftglass_text::search::palette::ON_ITS_WAY.as_str()),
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

/// Renders a symbol with `label` as its tooltip and as text for screen readers.
fn symbol(symbol: &'static str, class: &'static str, label: &str) -> Html {
    html! {
        <>
            if !symbol.is_empty() {
                <span class={classes!("sign", class)} title={label.to_owned()} aria-hidden="true">{ symbol }</span>
            }
            <span class="unseen">{ label }{" "}</span>
        </>
    }
}

/// Renders a badge for a command's log entry. While some log contains the entry, the badge is a button that
/// selects it.
pub fn entry_badge(CommandEntry { id: entry, fate, holder }: CommandEntry, on: &Callback<Msg>) -> Html {
    let (class, symbol, label) = match fate {
        EntryOutcome::Uncommitted => ("waits", "…", text::COPY_WAITS),
        EntryOutcome::Executed => ("counts", "✓", text::COPY_DONE),
        EntryOutcome::Suppressed => ("suppressed", "⊘", text::COPY_SUPPRESSED),
        EntryOutcome::ExecutedAgain => ("again", "×2", text::COPY_AGAIN),
        EntryOutcome::Lost => ("gone", "✗", text::COPY_GONE),
    };
    let class = classes!("copy", "quiet", class);
    let title = format!("{}: {label}", raftglass_text::entry_id(entry));
    let content = html! {
        <>
            <span class="at">{ format!("#{}", entry.index) }</span>
            <span aria-hidden="true">{ symbol }</span>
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

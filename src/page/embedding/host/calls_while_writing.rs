//! The embedding API of a frame that shows only *Write Raft*. It has no cluster, and never sends the program.

use super::channel::{Failure, to_host};
use crate::page::common::message::Msg;
use raftglass_embed::{self as embed, Method};
use serde::Serialize;
use std::cell::Cell;
use yew::Callback;

/// Payload of the `ready` event, and result of the calls that succeed.
#[derive(Serialize)]
struct Ready {
    version: &'static str,
}

const READY: Ready = Ready { version: env!("CARGO_PKG_VERSION") };

thread_local! {
    static READY_SENT: Cell<bool> = const { Cell::new(false) };
}

/// Sends the host page `ready` once, and answers its queued calls.
pub fn handle_calls_while_writing(on: &Callback<Msg>) {
    let Some(channel) = to_host(on) else { return };
    if !READY_SENT.replace(true) {
        channel.emit("ready", &READY);
        channel.unsent_errors.take().iter().for_each(|error| channel.emit("error", error));
    }
    while let Some(call) = channel.next_call() {
        let succeeded = match &call.method {
            Method::Hello | Method::Cancel { .. } => true,
            Method::Set { name, value } => setting(name, value).map(|msg| on.emit(msg)).is_some(),
            _ => false,
        };
        if succeeded {
            channel.send_result(call.number, &READY);
        } else {
            let reason = "a frame with `write` has no cluster, and accepts only a valid theme or lang";
            channel.send_error(call.number, &Failure::new(reason));
        }
    }
}

/// Returns the message that sets the theme or the language, or `None` for any other or an invalid setting.
fn setting(name: &str, value: &str) -> Option<Msg> {
    match name {
        "theme" => Some(Msg::Theme(Some(embed::Theme::named(value)?))),
        "lang" => raftglass_text::Language::of_tag(value).map(Msg::Language),
        _ => None,
    }
}

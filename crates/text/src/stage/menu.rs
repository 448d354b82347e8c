//! The context menus.

use crate::Label;
use raftglass_raft::ServerId;

/// Returns the heading of a server's context menu.
pub fn in_role(server: ServerId, role: &str) -> String {
    t!("{server}, {role}", server, role)
}

/// Returns the heading of a message's context menu.
pub fn message(kind: &str, from: &str, to: &str) -> String {
    t!("{kind}, {from} → {to}", kind, from, to)
}

/// Returns the heading of a log entry's context menu.
pub fn entry_of(server: ServerId, index: u64, term: u64) -> String {
    t!("{server}, entry {index} of term {term}", server, index, term)
}

pub const LOOK_INTO: Label = label!("Show the server's details");
pub const PROPOSE_AGAIN: Label = label!("Send the command again");
pub const KEY_MENU: Label = label!("menu of the focused server or message; also right-click or long press");

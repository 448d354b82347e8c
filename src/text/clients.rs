//! Clients that retry until they get a reply.

use super::answers::reply;
pub use super::answers::reply as answer;
use super::units::milliseconds;
use crate::kv::{Answer, RequestTag};
use crate::raft::ServerId;
use crate::sim::{ClientStep, WhyGaveUp};
use crate::text::Label;

/// A step of a client's command.
pub(super) fn client_step(tag: RequestTag, step: &ClientStep) -> String {
    let client = tag.client;
    match step {
        ClientStep::Began { command } => {
            t!("{client} starts its command #{serial}: {command}.", client, serial = tag.serial, command)
        }
        ClientStep::Asks { server, attempt: 1 } => {
            t!("{client} sends #{serial} to {server}.", client, serial = tag.serial, server)
        }
        ClientStep::Asks { server, .. } => {
            t!(
                "{client} got no reply and sends #{serial} again, to {server}.",
                client,
                serial = tag.serial,
                server
            )
        }
        ClientStep::Taken { server, entry } => {
            t!("{server} appends {tag} to its log at index {index}.", server, tag, index = entry.index)
        }
        ClientStep::Answered { answer } => {
            t!(
                "{client} gets the reply to #{serial}: {answer}.",
                client,
                serial = tag.serial,
                answer = reply(answer)
            )
        }
        ClientStep::GaveUp { why: WhyGaveUp::NoAnswer } => {
            t!("{client} gives up on #{serial}: outcome unknown.", client, serial = tag.serial)
        }
        ClientStep::GaveUp { why: WhyGaveUp::Reloaded } => {
            t!(
                "{client} was lost when the page was reloaded. The outcome of #{serial} is unknown.",
                client,
                serial = tag.serial
            )
        }
    }
}

/// The table of all servers' key-value state.
pub const STATE_MACHINES: Label = label!("State machines");
/// Heads the column of keys.
pub const KEY: Label = label!("key");
/// Heads the row that says how far each server has applied its log.
pub const APPLIED: Label = label!("lastApplied");
/// All state machines are empty.
pub const NO_PAIRS: Label = label!("Nothing is stored yet. Try set x 5 below.");
/// Marks a key whose value is not the same on all servers, of which some have applied fewer entries.
pub const DIFFERS: Label = label!("The servers have different values. Some have applied fewer entries.");
/// The same, where all have applied equally many.
pub const DIFFERS_FOR_GOOD: Label =
    label!("The servers have different values, although they have applied equally many entries.");
/// The list of requests.
pub const REQUESTS: Label = label!("Requests, newest first");
/// The list of requests is empty.
pub const NO_REQUESTS: Label = label!("No requests yet.");
/// The list of clients that retry.
pub const CALLERS: Label = label!("Clients that retry (§8)");
/// Messages in flight between clients and servers.
pub const ON_THE_WAY: Label = label!("In flight");
pub const DUPLICATES: Label = label!("Duplicate table: each client's latest command");
/// What the duplicate table is for.
pub const DUPLICATES_WHY: Label = label!(
    "A command that arrives again with the same number is answered from this table, not executed twice."
);

/// Explains the signs in the list of commands.
pub const SIGNS: Label = label!(
    "↪ redirected, ↻ retried after a timeout, ✗ lost; #7 ✓ executed at index 7, ⊘ duplicate, not executed"
);
/// The list of servers that a command was sent to.
pub const WAY: Label = label!("Servers it was sent to");
/// The client was redirected to this server.
pub const SENT_ON: Label = label!("redirected to");
/// The client got no reply and tried this server.
pub const ASKED_AGAIN: Label = label!("retried at");
/// The first server that the command was sent to.
pub const ASKED_FIRST: Label = label!("sent to");
/// The command was lost on its way.
pub const NOT_REACHED: Label = label!("lost on the way there");
/// The server did not accept the command.
pub const IGNORED: Label = label!("no reply: too many uncommitted commands there");
/// The server's reply was lost.
pub const NOT_HEARD: Label = label!("its reply is lost");
/// The client waits for the reply.
pub const WAITS: Label = label!("Waiting for a reply");
/// The entry is not committed.
pub const COPY_WAITS: Label = label!("not committed yet");
/// The entry is committed, and its command was executed.
pub const COPY_DONE: Label = label!("committed and executed");
/// The entry is committed, but its command was a duplicate.
pub const COPY_SUPPRESSED: Label =
    label!("committed, but not executed again: its number is in the duplicate table (§8)");
/// The entry is committed, and its command was executed again.
pub const COPY_AGAIN: Label = label!("committed, and executed again: there is no duplicate table (§8)");
/// The entry was replaced, or is in no log.
pub const COPY_GONE: Label = label!("lost: another entry was committed there, or no log has it");

/// The reply of a server that is not the leader.
#[must_use]
pub fn redirects(leader: Option<ServerId>) -> String {
    match leader {
        Some(leader) => t!("says that {leader} is the leader", leader),
        None => t!("is not the leader and does not know one").to_owned(),
    }
}

/// The number of earlier servers that are not listed.
#[must_use]
pub fn asked_before(count: u32) -> String {
    match count {
        1 => t!("1 server before").to_owned(),
        _ => t!("{count} servers before", count),
    }
}

/// The reply to a command.
#[must_use]
pub fn answered(answer: &Answer, micros: u64) -> String {
    t!("Reply after {time}: {answer}", time = milliseconds(micros), answer = reply(answer))
}

/// A client stopped waiting for the reply.
#[must_use]
pub fn gave_up(why: WhyGaveUp) -> String {
    let why = match why {
        WhyGaveUp::NoAnswer => t!("Outcome unknown: no reply"),
        WhyGaveUp::Reloaded => t!("Outcome unknown: the page was reloaded"),
    };
    why.to_owned()
}

/// A command was sent, or is committed, more than once.
#[must_use]
pub fn repeated(attempts: u32, entries: usize, table: bool) -> String {
    match (entries, table) {
        (0 | 1, _) => t!("Sent {attempts} times.", attempts),
        (_, true) => t!(
            "Sent {attempts} times, {entries} times in the log, executed once: the duplicate table has the reply \
             (§8).",
            attempts,
            entries
        ),
        (_, false) => t!(
            "Sent {attempts} times, {entries} times in the log, and executed {entries} times (§8).",
            attempts,
            entries
        ),
    }
}

/// A command in flight.
#[must_use]
pub fn asks(tag: RequestTag, server: ServerId, command: &str) -> String {
    t!("{client} → {server}: {tag} {command}", client = tag.client, server, tag, command)
}

/// A redirect in flight.
#[must_use]
pub fn sent_elsewhere(tag: RequestTag, server: ServerId, leader: Option<ServerId>) -> String {
    let client = tag.client;
    match leader {
        Some(leader) => t!("{server} → {client}: ask {leader}, the leader", server, client, leader),
        None => t!("{server} → {client}: not the leader, and does not know one", server, client),
    }
}

/// A reply in flight.
#[must_use]
pub fn answers(tag: RequestTag, server: ServerId, answer: &Answer) -> String {
    t!("{server} → {client}: {tag} {answer}", server, client = tag.client, tag, answer = reply(answer))
}

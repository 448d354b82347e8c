//! The panel “Clients”: state machines, requests, and clients that retry (§8).

use crate::Label;
use crate::common::units::milliseconds;
use crate::stage::command_status::reply;
pub use crate::stage::command_status::reply as answer;
use raftglass_node::kv::{Answer, RequestTag};
use raftglass_raft::ServerId;
use raftglass_sim::{ClientStep, WhyGaveUp};

pub(crate) fn client_step(tag: RequestTag, step: &ClientStep) -> String {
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
            t!(
                "{server} appends {client}'s command #{serial} to its log at index {index}.",
                server,
                client,
                serial = tag.serial,
                index = entry.index
            )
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

pub const STATE_MACHINES: Label = label!("State machines");
/// Heading of the column of keys in the table of the servers' key-value states.
pub const KEY: Label = label!("key");
/// Heading of the row that shows how far each server has applied its log.
pub const APPLIED: Label = label!("lastApplied");
pub const NO_PAIRS: Label = label!("Nothing is stored yet. Try set x 5 below.");
pub const DIFFERS: Label = label!("The servers have different values. Some have applied fewer entries.");
pub const DIFFERS_FOR_GOOD: Label =
    label!("The servers have different values, although they have applied the same number of entries.");
pub const REQUESTS: Label = label!("Requests, newest first");
pub const NO_REQUESTS: Label = label!("No requests yet.");
pub const CALLERS: Label = label!("Clients that retry (§8)");
pub const ON_THE_WAY: Label = label!("In flight");
pub const DUPLICATES: Label = label!("Duplicate table: each client's latest command");
pub const DUPLICATES_WHY: Label = label!(
    "A command that arrives again with the same number is answered from this table, not executed twice."
);

pub const SIGNS: Label = label!(
    "↪ redirected, ↻ retried after a timeout, ✗ lost; #7 ✓ executed at index 7, ⊘ duplicate, not executed; ? read without a log entry"
);
/// Accessible name of the list of servers that a command was sent to.
pub const WAY: Label = label!("Servers it was sent to");
/// Text before a server's name, for a client's command that was redirected to that server.
pub const SENT_ON: Label = label!("redirected to");
pub const ASKED_AGAIN: Label = label!("retried at");
pub const ASKED_FIRST: Label = label!("sent to");
pub const NOT_REACHED: Label = label!("lost in transit");
pub const IGNORED: Label = label!("no reply: too many uncommitted commands there");
pub const READ_WITHOUT_ENTRY: Label = label!("read without a log entry");
pub const NOT_HEARD: Label = label!("its reply is lost");
pub const WAITS: Label = label!("Waiting for a reply");
/// Status of a log entry that holds a client's command and is not committed yet.
pub const COPY_WAITS: Label = label!("not committed yet");
pub const COPY_DONE: Label = label!("committed and executed");
pub const COPY_SUPPRESSED: Label =
    label!("committed, but not executed again: its number is in the duplicate table (§8)");
pub const COPY_AGAIN: Label = label!("committed, and executed again: there is no duplicate table (§8)");
pub const COPY_GONE: Label = label!("lost: it conflicts with a committed entry, or no log has it");

/// Describes the redirect of a server that is not the leader. Displayed after that server's name.
pub fn redirects(leader: Option<ServerId>) -> String {
    match leader {
        Some(leader) => t!("says that {leader} is the leader", leader),
        None => t!("is not the leader and does not know one").to_owned(),
    }
}

/// Returns the note that a client tried `count` more servers before those that are listed.
pub fn asked_before(count: u32) -> String {
    match count {
        1 => t!("1 earlier attempt").to_owned(),
        _ => t!("{count} earlier attempts", count),
    }
}

/// Formats the reply to a client's command with its latency, given in microseconds.
pub fn answered(answer: &Answer, micros: u64) -> String {
    t!("Reply after {time}: {answer}", time = milliseconds(micros), answer = reply(answer))
}

/// Describes why a client gave up on a command.
pub fn gave_up(why: WhyGaveUp) -> String {
    let why = match why {
        WhyGaveUp::NoAnswer => t!("Outcome unknown: no reply"),
        WhyGaveUp::Reloaded => t!("Outcome unknown: the page was reloaded"),
    };
    why.to_owned()
}

/// Describes a client's command that was sent `attempts` times and is in `entries` log entries. `table` is
/// whether the servers deduplicate commands (§8).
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

/// Describes a client's command in flight.
pub fn asks(tag: RequestTag, server: ServerId, command: &str) -> String {
    t!("{client} → {server}: {tag} {command}", client = tag.client, server, tag, command)
}

/// Describes a redirect in flight to a client.
pub fn sent_elsewhere(tag: RequestTag, server: ServerId, leader: Option<ServerId>) -> String {
    let client = tag.client;
    match leader {
        Some(leader) => t!("{server} → {client}: ask {leader}, the leader", server, client, leader),
        None => t!("{server} → {client}: not the leader, and does not know one", server, client),
    }
}

/// Describes a reply in flight to a client.
pub fn answers(tag: RequestTag, server: ServerId, answer: &Answer) -> String {
    t!("{server} → {client}: {tag} {answer}", server, client = tag.client, tag, answer = reply(answer))
}

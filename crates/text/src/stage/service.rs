//! The replicated service on the stage: values, clients, the sides of a partition, and wrong answers.

use super::command_status::reply;
use crate::common::servers::server_list;
use crate::{Label, Sentence};
use raftglass_node::kv::{Answer, ClientId, Command};
use raftglass_raft::{Index, ServerId, ServerSet};
use raftglass_sim::{Exchange, HistoryVerdict, Micros, WhyUnchecked, WrongAnswer};

/// The accessible name of the list that describes the values, clients and sides.
pub const SERVICE: Label = label!("Values and clients");
/// Marks a value that a newer committed entry has replaced.
pub const OLD: Label = label!("old");
pub const OUTDATED: Label = label!("outdated leader");
pub const UNAWARE: Label = label!("does not know yet");

// A restarted server that has not applied its log yet, and what it waits for.
pub const RESTARTED: Label = label!("restarted");
pub const REBUILDING: Label = label!("no commit known yet");
pub const AWAITS_COMMIT: Label = label!("needs the next commit");
pub const LOCAL_READS: Label = label!("Unsafe reads: any server answers");
pub const UNCHECKED: Label = label!("Answers are not checked");

// The outcomes of a client's request.
pub const WAITING: Label = label!("waiting");
pub const WILL_RETRY: Label = label!("waiting to retry");
pub const DONE: Label = label!("done");
pub const OVERWRITTEN: Label = label!("overwritten");
pub const NOT_CHANGED: Label = label!("not changed");
pub const UNKNOWN: Label = label!("outcome unknown");

pub fn waiting_for(server: ServerId) -> String {
    t!("waiting for {server}", server)
}

/// Returns the time for which a client has waited.
pub fn waited(Micros(micros): Micros) -> String {
    match micros.div_ceil(1_000) {
        millis @ ..1_000 => format!("{millis} ms"),
        millis => format!("{}.{} s", millis / 1_000, millis % 1_000 / 100),
    }
}

/// Takes the place of the command in the cell of a retry that was applied without being executed.
pub const SKIPPED: Label = label!("skip");

/// Describes an entry that repeats the request of the entry `first`.
pub fn retry_of(first: Index, is_skipped: bool) -> String {
    if is_skipped {
        t!("A retry of entry {first}. It was skipped, so the command ran only once.", first)
    } else {
        t!("A retry of entry {first}.", first)
    }
}

/// Returns the outcome of a read, whose `value` is `None` if the key is absent.
pub fn value_read(value: Option<&str>) -> String {
    match value {
        Some(value) => t!("read {value}", value),
        None => t!("found nothing").to_owned(),
    }
}

pub fn marked_wrong(outcome: &str) -> String {
    t!("{outcome}: wrong", outcome)
}

pub fn more_clients(count: usize) -> String {
    t!("+{count} waiting", count)
}

/// Joins two texts with the language's colon.
pub fn with_colon(request: &str, outcome: &str) -> String {
    t!("{request}: {outcome}", request, outcome)
}

/// Describes a server's state for screen readers.
pub fn server_description(server: ServerId, state: Label, detail: Label) -> String {
    t!("{server}: {state}, {detail}", server, state, detail)
}

/// Describes a client for screen readers.
pub fn client_description(request: &str, server: ServerId, outcome: &str) -> String {
    t!("{request}, at {server}: {outcome}", request, server, outcome)
}

pub fn count(servers: usize, all: usize) -> String {
    t!("{servers} of {all}", servers, all)
}

/// Returns the count of a side on which some servers are not running.
pub fn running_count(servers: usize, all: usize) -> String {
    t!("{servers} of {all} run here", servers, all)
}

pub fn leader_reaches(leader: ServerId, servers: usize, all: usize) -> String {
    t!("{leader} reaches {servers} of {all}", leader, servers, all)
}

pub fn majority(is_majority: bool) -> Label {
    if is_majority { label!("majority") } else { label!("no majority") }
}

/// Describes a side of a partition for screen readers.
pub fn side_description(servers: ServerSet, count: &str, is_majority: bool) -> String {
    t!(
        "{servers}: {count}, {majority}",
        servers = server_list(servers),
        count,
        majority = majority(is_majority)
    )
}

/// Tells a wrong answer in the clients' terms.
pub fn wrong_answer(WrongAnswer { request, before, .. }: &WrongAnswer) -> Sentence {
    let name = |exchange: &Exchange, anonymous: &str| {
        exchange.client.map_or_else(|| anonymous.to_owned(), |client| client.to_string())
    };
    let (client, key) = (name(request, t!("A client")), request.command.key());
    if let Some(first) = before.as_ref().filter(|first| first.position == request.position) {
        let [first, second] =
            [first, request].map(|exchange| answer(exchange.reply.as_ref().map(|reply| &reply.answer)));
        let sentence = t!(
            "{client} got “{first}” for {command}, and “{second}” for its retry.",
            client,
            first,
            command = request.command,
            second
        );
        return Sentence::new("§8", sentence);
    }
    let told = before
        .as_ref()
        .and_then(|before| Some((name(before, t!("another client")), before.revealed_value()?)));
    let sentence = match (&request.command, request.revealed_value(), told) {
        (Command::Get { .. }, Some(read), Some((other, told))) if read != told => {
            let read = value_read(read);
            match told {
                Some(value) => {
                    t!(
                        "{client} {read}, but {other} had already been told that {key} is {value}.",
                        client,
                        read,
                        other,
                        key,
                        value
                    )
                }
                None => {
                    t!(
                        "{client} {read}, but {other} had already been told that {key} has no value.",
                        client,
                        read,
                        other,
                        key
                    )
                }
            }
        }
        (command, ..) => t!(
            "{client} got “{answer}” for {command}, but no order of the clients' requests gives that answer.",
            client,
            answer = answer(request.reply.as_ref().map(|reply| &reply.answer)),
            command
        ),
    };
    Sentence::new("§8", sentence)
}

/// Tells that a confirmed write is in no log any more. Its `value` is `None` if it deleted the key.
pub fn lost_write(client: Option<ClientId>, key: &str, value: Option<&str>) -> Sentence {
    // In Chinese, a space follows a client's name, but not the words “A client”.
    let sentence = match (client, value) {
        (Some(client), Some(value)) => {
            t!("{client} was told that {key} is {value}, and that write is gone.", client, key, value)
        }
        (Some(client), None) => {
            t!("{client} was told that {key} is deleted, and that write is gone.", client, key)
        }
        (None, Some(value)) => {
            t!("A client was told that {key} is {value}, and that write is gone.", key, value)
        }
        (None, None) => t!("A client was told that {key} is deleted, and that write is gone.", key),
    };
    Sentence::new("", sentence)
}

/// Returns the title and the detail that explain the outline of a lost write.
pub fn lost_entry(command: &str, server: ServerId, index: Index) -> [String; 2] {
    [t!("{command} is lost", command), t!("{server} had confirmed it as entry {index}", server, index)]
}

/// Formats the answer to a request, which is `None` if there was none.
pub fn answer(answer: Option<&Answer>) -> String {
    answer.map_or_else(|| t!("no reply").to_owned(), reply)
}

pub const LINEARIZABLE: Label = label!("All answers so far are linearizable.");
pub const NOT_LINEARIZABLE: Label = label!("Not linearizable");
pub const BARS: Label =
    label!("Each request must take effect at one moment within its bar. No such order gives the red answer.");
pub const TIME: Label = label!("time →");
pub const NO_ENTRY: Label = label!("no entry");

pub fn entry(index: Index) -> String {
    t!("entry {index}", index)
}

/// Describes a request's bar for screen readers.
pub fn interval(from: &str, to: Option<&str>) -> String {
    match to {
        Some(to) => t!("from {from} to {to}", from, to),
        None => t!("since {from}", from),
    }
}

/// Returns the result of checking the clients' history, with the latest wrong answer if there is one.
pub fn history_verdict(verdict: HistoryVerdict) -> String {
    let why = match (verdict.wrong.last(), verdict.unchecked) {
        (Some(wrong), _) => return t!("Not linearizable: {reason}", reason = wrong_answer(wrong).sentence),
        (None, None) => return LINEARIZABLE.to_string(),
        (None, Some(WhyUnchecked::DiskEdited)) => t!("a disk was set or edited").to_owned(),
        (None, Some(WhyUnchecked::TooManyRequests)) => {
            t!("there are more than {limit} requests", limit = HistoryVerdict::MAX_REQUESTS)
        }
        (None, Some(WhyUnchecked::ReusedSerial)) => t!("two requests have the same serial number").to_owned(),
        (None, Some(_)) => t!("the requests have too many possible orders").to_owned(),
    };
    t!("Linearizability is not checked: {why}.", why)
}

//! Printing and parsing of actions, both generated from one table.

use super::keyword::Verb;
use super::line_error::{Expected, LineError};
use super::quote::quoted;
use super::reader::Reader;
use super::setting_value::Value;
use crate::script::corrections::lenient;
use raftglass_node::kv::ClientId;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Action, DialValue, MessageId, Micros, Place, Placed, Span};
use std::mem;

/// Generates the printer and the parser from one row per action, with its arguments in order. An action or a
/// [`Verb`] without a row is a compile error.
macro_rules! action_lines {
    (
        $($action:ident { $($argument:ident),* },)+
        @disk {
            $($disk_verb:literal $(| $alias:literal)? => $disk_action:ident { $($disk_argument:ident),* },)+
        }
    ) => {
        /// The verbs that can follow `disk S1`.
        const DISK_VERBS: &[&str] = &["set", "remove", $($disk_verb),+];

        /// Formats an action as a script line such as `crash S1`, without its position in the run.
        #[must_use]
        pub fn print_action(action: &Action) -> String {
            match action {
                $(Action::$action { $($argument),* } => line(Verb::$action.word(), &[$($argument),*]),)+
                $(Action::$disk_action { server, $($disk_argument),* } => {
                    disk_line(*server, $disk_verb, &[$($disk_argument),*])
                })+
                Action::SetCell { server, key, value: Some(value) } => disk_line(*server, "set", &[key, value]),
                Action::SetCell { server, key, value: None } => disk_line(*server, "remove", &[key]),
            }
        }

        pub(crate) fn parse_action(reader: &mut Reader<'_>) -> Result<Action, LineError> {
            let verb = reader.word();
            Ok(match Verb::of(verb.text) {
                $(Some(Verb::$action) => Action::$action { $($argument: Argument::parse(reader)?),* },)+
                Some(Verb::Disk) => parse_disk(reader.server()?, reader)?,
                None => return Err(reader.error(verb, Expected::OneOf(Verb::WORDS))),
            })
        }

        fn parse_disk(server: ServerId, reader: &mut Reader<'_>) -> Result<Action, LineError> {
            let verb = reader.word();
            Ok(match verb.text {
                $($disk_verb $(| $alias)? => Action::$disk_action { server, $($disk_argument: Argument::parse(reader)?),* },)+
                "set" => Action::SetCell { server, key: reader.quoted()?, value: Some(reader.quoted()?) },
                "remove" => Action::SetCell { server, key: reader.quoted()?, value: None },
                _ => return Err(reader.error(verb, Expected::OneOf(DISK_VERBS))),
            })
        }
    };
}

action_lines! {
    Propose { server, command },
    Timeout { server },
    Crash { server },
    Restart { server },
    Reload { server },
    ReloadAll {},
    Drop { message },
    Disconnect { server },
    Connect { server },
    Ask { client, command },
    Cut { from, to },
    Heal { from, to },
    HealAll {},
    Partition { groups },
    SlowLink { from, to, extra },
    Duplicate { message },
    Hold { message },
    Release { message },
    Pause { server },
    Resume { server },
    Freeze { server },
    Thaw { server },
    SetTimer { server, after },
    Transfer { server, to },
    Read { server, key },
    AskRead { client, key },
    AskAny { client, command },
    Turn { dial },
    @disk {
        "wipe" => Wipe {},
        "repair" => Repair {},
        "fill" => FillDisk {},
        "free" => FreeDisk {},
        "fail" => FailDisk {},
        // `lie` and `sync` are the spellings of the first release.
        "fake-fsync" | "lie" => Lie {},
        "real-fsync" | "sync" => Sync {},
        "slow" => SlowDisk { extra },
    }
}

/// Formats an action with its virtual time in microseconds and event count, as in `@500000 #121 crash S2`,
/// without a line terminator.
#[must_use]
pub fn print_line(placed: &Placed) -> String {
    format!("{} {}", placed.place(), print_action(&placed.action))
}

/// Parses an action with its virtual time in microseconds and event count, as in `@500000 #121 crash S2`.
///
/// # Errors
/// Returns a [`LineError`] for the first syntax error in the line.
pub fn parse_line(line: &str) -> Result<Placed, LineError> {
    lenient::parse(line, read_line)
}

/// Like [`parse_line`], for a line that [`print_line`] has written to storage. It corrects no typing errors, which
/// keeps that code out of the web app's first download.
#[doc(hidden)]
pub fn parse_stored_line(line: &str) -> Result<Placed, LineError> {
    read_line(&mut Reader::new(line))
}

fn read_line(reader: &mut Reader<'_>) -> Result<Placed, LineError> {
    let Place { at, events: after } = read_place(reader)?;
    let action = parse_action(reader)?;
    reader.end()?;
    Ok(Placed { at, after, action })
}

fn line(verb: &str, arguments: &[&dyn Argument]) -> String {
    let mut line = verb.to_owned();
    for argument in arguments {
        line.push(' ');
        line.push_str(&argument.print());
    }
    line
}

fn disk_line(server: ServerId, verb: &str, arguments: &[&dyn Argument]) -> String {
    line(&format!("{} {server} {verb}", Verb::Disk), arguments)
}

/// An action argument that can be printed and parsed.
trait Argument {
    fn print(&self) -> String;

    fn parse(reader: &mut Reader<'_>) -> Result<Self, LineError>
    where
        Self: Sized;
}

/// Implements `Argument` for each type from its print and parse functions.
macro_rules! arguments {
    ($($type:ty: $print:path, $parse:expr;)+) => {
        $(impl Argument for $type {
            fn print(&self) -> String {
                $print(self)
            }

            fn parse(reader: &mut Reader<'_>) -> Result<Self, LineError> {
                $parse(reader)
            }
        })+
    };
}

arguments! {
    ServerId: ToString::to_string, Reader::server;
    MessageId: ToString::to_string, Reader::message;
    ClientId: ToString::to_string, parse_client;
    Micros: Value::print, Reader::value;
    Span: Value::print, Reader::value;
    DialValue: print_dial, parse_dial;
    String: quoted, Reader::quoted;
    Vec<ServerSet>: print_groups, parse_groups;
}

fn parse_client(reader: &mut Reader<'_>) -> Result<ClientId, LineError> {
    reader.number("c", u64::MAX).map(ClientId)
}

fn print_groups(groups: &[ServerSet]) -> String {
    let group =
        |group: &ServerSet| group.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(" ");
    groups.iter().map(group).collect::<Vec<_>>().join(" | ")
}

/// Parses groups of servers separated by `|`.
fn parse_groups(reader: &mut Reader<'_>) -> Result<Vec<ServerSet>, LineError> {
    let mut groups = Vec::new();
    let mut group = ServerSet::EMPTY;
    loop {
        group.insert(reader.server()?);
        reader.note_expected(Expected::Server);
        reader.note_expected(Expected::Word("|"));
        let ends = reader.at_end() || reader.peek().text.eq_ignore_ascii_case("and");
        if ends || reader.take("|") {
            groups.push(mem::take(&mut group));
        }
        if ends {
            return Ok(groups);
        }
    }
}

/// Names of the settings that a `dial` action can change during a run.
const DIALS: &[&str] = &["election-timeout", "heartbeat", "latency", "disk", "loss", "duplication"];

fn print_dial(dial: &DialValue) -> String {
    let (name, value): (_, &dyn Value) = match dial {
        DialValue::ElectionTimeout(span) => ("election-timeout", span),
        DialValue::Heartbeat(length) => ("heartbeat", length),
        DialValue::Latency(span) => ("latency", span),
        DialValue::Disk(span) => ("disk", span),
        DialValue::Loss(ppm) => ("loss", ppm),
        DialValue::Duplication(ppm) => ("duplication", ppm),
    };
    format!("{name} {}", value.print())
}

fn parse_dial(reader: &mut Reader<'_>) -> Result<DialValue, LineError> {
    let name = reader.word();
    Ok(match name.text {
        "election-timeout" => DialValue::ElectionTimeout(reader.value()?),
        "heartbeat" => DialValue::Heartbeat(reader.value()?),
        "latency" => DialValue::Latency(reader.value()?),
        "disk" => DialValue::Disk(reader.value()?),
        "loss" => DialValue::Loss(reader.value()?),
        "duplication" => DialValue::Duplication(reader.value()?),
        _ => return Err(reader.error(name, Expected::OneOf(DIALS))),
    })
}

/// Parses a position in a run, such as `@412345 #96`: the virtual time in microseconds and the event count.
pub(crate) fn read_place(reader: &mut Reader<'_>) -> Result<Place, LineError> {
    Ok(Place { at: Micros(reader.number("@", u64::MAX)?), events: reader.number("#", u64::MAX)? })
}

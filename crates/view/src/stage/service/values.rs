//! The value of one key on each server.

use super::shortened;
use super::wrong_answer::current_wrong_answer;
use raftglass_node::kv::{Command, KvStore, Proposal};
use raftglass_raft::{Apply, Entry, EntryId, Index, Log, Payload, Role, ServerId};
use raftglass_sim::facts::{self, Availability};
use raftglass_sim::{Micros, Server, World};
use raftglass_text::Label;
use raftglass_text::stage::service as text;
use std::borrow::Cow;
use std::cell::LazyCell;

/// The key that the bar's commands use, and that is shown before any other is used.
pub const DEFAULT_KEY: &str = "x";

/// Stands for the value of a key that does not exist.
pub(super) const ABSENT: &str = "–";

/// Maximum number of entries that are searched for the latest key.
const MAX_ENTRIES_SEARCHED: usize = 32;

/// Maximum number of changes that the replay of a log shows.
const MAX_CHANGES: usize = 4;

/// Maximum lengths of a shown key and value, in characters.
const MAX_KEY: usize = 6;
const MAX_VALUE: usize = 6;

/// Maximum length of a key or value in a sentence, in characters.
pub(super) const MAX_IN_SENTENCE: usize = 24;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueState {
    Current,
    /// A different value is committed.
    Old,
    /// The server has restarted, and does not know yet which of its entries are committed.
    Rebuilding,
    /// The value is one that the server went through when it applied its log.
    Replayed,
    /// The server is stopped, and has no state.
    Empty,
}

/// A server's value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ValueView {
    pub server: ServerId,
    pub state: ValueState,
    /// Whether the value is written on a leader's filled disc.
    pub on_leader: bool,
    /// Whether an old value only waits for the next message of a working leader.
    pub is_catching_up: bool,
    /// The key and its value, such as `x = 5`; empty for a stopped server.
    pub label: String,
}

/// Returns the key that was last changed or read. Before the first commit, returns that of the latest entry.
pub(super) fn latest_key(world: &World) -> Option<String> {
    // The sentence is about that key.
    if let Some(wrong) = current_wrong_answer(world) {
        return Some(wrong.request.command.key().to_owned());
    }
    let mut logs: Vec<&Log> = world.servers().map(Server::log).collect();
    // Most servers have the same last committed entry, and a long one is slow to parse.
    logs.dedup_by_key(|log| newest_first(log, world.committed_upto()).next());
    let committed = logs.iter().filter_map(|log| latest_change(world, log, world.committed_upto()));
    let read = world.reads().back().map(|read| (read.at, read.key.clone()));
    let asked = world.journeys().rev().find_map(|journey| Some((journey.since, read_key(&journey.command)?)));
    let latest = committed.chain(read).chain(asked).max_by_key(|(at, _)| *at).map(|(_, key)| key);
    latest.or_else(|| {
        let logs = world.servers().map(Server::log);
        logs.filter_map(|log| newest_first(log, log.last_index()).find_map(|(_, entry)| key_of(entry))).next()
    })
}

/// Returns the key of a `get` command.
pub(super) fn read_key(command: &str) -> Option<String> {
    // The value of a write may be long.
    if command.starts_with("set ") || command.starts_with("cas ") {
        return None;
    }
    match command.parse() {
        Ok(Command::Get { key }) => Some(key),
        _ => None,
    }
}

/// Returns the key that the default screen shows.
pub(in crate::stage) fn shown_key(world: &World) -> String {
    latest_key(world).unwrap_or_else(|| DEFAULT_KEY.to_owned())
}

/// Returns a server's value for use in a sentence.
pub(in crate::stage) fn shown_value(world: &World, server: ServerId, key: &str) -> Option<String> {
    Some(in_sentence(world.server(server)?.kv()?.get(key)?))
}

/// Returns a key or a value as a sentence has it: shortened, and in quotes if it would be invisible.
pub(in crate::stage) fn in_sentence(text: &str) -> String {
    let text = shortened(text, MAX_IN_SENTENCE);
    if text.trim().is_empty() { format!("“{text}”") } else { text }
}

/// Returns the key of the last committed command in `log`, with the time of its commit.
fn latest_change(world: &World, log: &Log, committed: Index) -> Option<(Micros, String)> {
    newest_first(log, committed).find_map(|(index, entry)| {
        Some((world.committed(EntryId { term: entry.term, index })?.at, key_of(entry)?))
    })
}

fn newest_first(log: &Log, from: Index) -> impl Iterator<Item = (Index, &Entry)> {
    let indexes = (1..=from.min(log.last_index()).0).rev().take(MAX_ENTRIES_SEARCHED).map(Index);
    indexes.filter_map(|index| Some((index, log.get(index)?)))
}

fn command_of(entry: &Entry) -> Option<Command> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    Some(str::from_utf8(bytes).ok()?.parse::<Proposal>().ok()?.command)
}

fn key_of(entry: &Entry) -> Option<String> {
    Some(command_of(entry)?.key().to_owned())
}

/// Returns whether any log has a command that can give `key` a value, committed or not.
pub(in crate::stage) fn is_written(world: &World, key: &str) -> bool {
    let entries = world.servers().flat_map(|server| server.log().iter_from(Index(1)));
    entries
        .filter_map(|(_, entry)| command_of(entry))
        .any(|command| command.key() == key && !matches!(command, Command::Get { .. } | Command::Del { .. }))
}

pub(super) fn of(world: &World, key: &str, marks_old: bool) -> Vec<ValueView> {
    let newest = LazyCell::new(|| committed_state(world));
    let is_old = |kv: &KvStore| {
        kv.last_applied() < world.committed_upto()
            && newest.as_ref().is_some_and(|newest| kv.get(key) != newest.get(key))
    };
    let availability = LazyCell::new(|| Availability::of(world));
    let will_hear = |server: &Server| {
        availability.working_leader().is_some_and(|(leader, term)| {
            availability.reaches(leader, server.id()) && server.raft().is_some_and(|raft| raft.term() == term)
        })
    };
    let view = |server: &Server| {
        let has_restarted = server.incarnation() > 1 && server.log().last_index() > Index::ZERO;
        let (state, label) = match server.kv() {
            None => (ValueState::Empty, String::new()),
            Some(kv) if has_restarted && kv.last_applied() == Index::ZERO => {
                (ValueState::Rebuilding, unknown_label(key))
            }
            Some(kv) if marks_old && is_old(kv) => (ValueState::Old, label(key, kv.get(key))),
            Some(kv) => (ValueState::Current, label(key, kv.get(key))),
        };
        let on_leader = server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
        ValueView {
            server: server.id(),
            state,
            on_leader,
            is_catching_up: state == ValueState::Old && will_hear(server),
            label,
        }
    };
    world.servers().map(view).collect()
}

/// Returns the state after all committed entries, even if the only server that had applied them has stopped.
fn committed_state(world: &World) -> Option<Cow<'_, KvStore>> {
    let mut kv = Cow::Borrowed(world.servers().filter_map(Server::kv).max_by_key(|kv| kv.last_applied())?);
    for index in (kv.last_applied().next().0..=world.committed_upto().0).map(Index) {
        let mut entries = world.servers().filter_map(|server| server.log().get(index));
        let Some(entry) =
            entries.find(|entry| world.committed(EntryId { index, term: entry.term }).is_some())
        else {
            break;
        };
        kv.to_mut().apply(&Apply { index, entry: entry.clone() }).ok()?;
    }
    Some(kv)
}

fn label(key: &str, value: Option<&str>) -> String {
    format!("{} = {}", shortened(key, MAX_KEY), shortened(value.unwrap_or(ABSENT), MAX_VALUE))
}

/// Returns the label of a restarted server that has not applied any entry.
pub(in crate::stage) fn unknown_label(key: &str) -> String {
    label(key, Some("?"))
}

/// Returns the first server whose value is not rebuilt yet, and what it waits for.
pub(super) fn rebuilding(world: &World, values: &[ValueView]) -> Option<(ServerId, Label)> {
    let server = values.iter().find(|value| value.state == ValueState::Rebuilding)?.server;
    let leader = facts::current_leader(world).and_then(|(leader, _)| world.server(leader)?.raft());
    // A leader commits earlier entries only together with one of its own term (§5.4.2).
    let is_stalled =
        leader.is_some_and(|raft| raft.commit_index() == Index::ZERO && raft.log().last().term < raft.term());
    Some((server, if is_stalled { text::AWAITS_COMMIT } else { text::REBUILDING }))
}

/// Returns the labels of the last values that `key` has had on a server since it started, oldest first, each with the
/// entry that led to it. It applies the server's log again.
pub(crate) fn latest_values(world: &World, server: ServerId, key: &str) -> Vec<(Index, String)> {
    let Some(raft) = world.server(server).and_then(Server::raft) else { return Vec::new() };
    let mut kv =
        if world.setup().clients.duplicate_table { KvStore::default() } else { KvStore::without_sessions() };
    let (mut labels, mut value) = (vec![(Index::ZERO, unknown_label(key))], None);
    for (index, entry) in
        raft.log().iter_from(Index(1)).take_while(|(index, _)| *index <= raft.last_applied())
    {
        let _ = kv.apply(&Apply { index, entry: entry.clone() });
        if value.as_deref() != kv.get(key) {
            value = kv.get(key).map(str::to_owned);
            labels.push((index, label(key, kv.get(key))));
        }
    }
    labels.split_off(labels.len().saturating_sub(MAX_CHANGES + 1))
}

//! Log entries and disk contents in script syntax. An entry is written as term and command: `1:a`,
//! `2:"set x 5"`, `2:noop`. After `log`, it may be a bare term, as in the paper's figures.

use super::line_error::{Expected, LineError};
use super::quote;
use super::reader::Reader;
use super::setting_value::number_up_to;
use crate::script::corrections::remedies::Remedy;
use raftglass_node::store;
use raftglass_raft::{Durable, Entry, Log, Payload, ServerId, Term};
use raftglass_sim::{Action, World};
use std::fmt;

/// A log entry as written in a script: a term and a command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LogEntry {
    /// The term in which the entry was created.
    pub term: Term,
    /// The command; `None` for a leader's no-op (§8).
    pub command: Option<String>,
    /// Whether only the term is written. On a disk, the command is then empty. In a condition, any command matches.
    pub is_bare: bool,
}

/// A server's persistent state as written in a script: `term 3 vote S2 log 1:a 3:b`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct DiskState {
    /// currentTerm, which is at least the term of the last entry.
    pub term: Term,
    /// votedFor.
    pub vote: Option<ServerId>,
    /// log\[\], with non-decreasing terms.
    pub log: Vec<LogEntry>,
}

const NOOP: &str = "noop";
const EMPTY: &str = "empty";

impl LogEntry {
    /// Creates an entry with a command, or with `None` a no-op.
    #[must_use]
    pub fn new(term: Term, command: Option<String>) -> LogEntry {
        LogEntry { term, command, is_bare: false }
    }

    /// Creates an entry that is written as its term alone.
    #[must_use]
    pub fn bare(term: Term) -> LogEntry {
        LogEntry { term, command: Some(String::new()), is_bare: true }
    }

    /// Converts a Raft log entry. An empty command gives a bare term, and invalid UTF-8 is replaced with U+FFFD.
    #[must_use]
    pub fn of(entry: &Entry) -> LogEntry {
        match &entry.payload {
            Payload::Noop => LogEntry::new(entry.term, None),
            Payload::Command(bytes) if bytes.is_empty() => LogEntry::bare(entry.term),
            Payload::Command(bytes) => {
                LogEntry::new(entry.term, Some(String::from_utf8_lossy(bytes).into_owned()))
            }
        }
    }

    /// Returns whether `found` satisfies this entry of a condition.
    #[must_use]
    pub fn accepts(&self, found: &LogEntry) -> bool {
        self.matches(&found.entry())
    }

    /// Like [`LogEntry::accepts`], for a Raft log entry.
    pub(crate) fn matches(&self, entry: &Entry) -> bool {
        self.term == entry.term
            && match (&self.command, &entry.payload) {
                _ if self.is_bare => true,
                (None, Payload::Noop) => true,
                (Some(command), Payload::Command(bytes)) => {
                    // Invalid UTF-8 is written as U+FFFD, which is not ASCII.
                    command.as_bytes() == &bytes[..]
                        || !command.is_ascii() && *command == String::from_utf8_lossy(bytes)
                }
                _ => false,
            }
    }

    fn entry(&self) -> Entry {
        match &self.command {
            None => Entry::noop(self.term),
            Some(command) => Entry::command(self.term, command.as_bytes()),
        }
    }
}

impl DiskState {
    /// Converts this state to a server's [`Durable`] state.
    #[must_use]
    pub fn durable(&self) -> Durable {
        let mut log = Log::default();
        for entry in &self.log {
            log.append(entry.entry());
        }
        Durable::recovered(self.term, self.vote, log)
    }

    /// Parses the text after `disk S1 holds`. Every part is optional, and the term defaults to that of the
    /// last entry.
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<DiskState, LineError> {
        let mut term = None;
        if reader.take("term") {
            term = Some((reader.peek(), Term(reader.number("", u64::MAX)?)));
        }
        let vote = if reader.take("vote") { reader.server_or_none()? } else { None };
        let log = if reader.take("log") { read_entries(reader)? } else { Vec::new() };
        let last_term = log.last().map_or(Term::ZERO, |entry| entry.term);
        match term {
            None => Ok(DiskState { term: last_term, vote, log }),
            Some((_, term)) if term >= last_term => Ok(DiskState { term, vote, log }),
            Some((word, _)) => Err(reader.error(word, Expected::Remedy(Remedy::TermOfLastEntry))),
        }
    }
}

/// Returns the actions that replace the contents of a server's disk with `state`. A running server is crashed
/// before and restarted after.
pub(crate) fn set_disk_actions(server: ServerId, state: &DiskState, world: &World) -> Vec<Action> {
    let is_running = world.server(server).is_some_and(|server| server.running().is_some());
    let image = store::image(&state.durable());
    let cells = image.iter().map(|(key, value)| Action::SetCell {
        server,
        key: key.to_owned(),
        value: Some(value.as_ref().to_owned()),
    });
    let mut actions = Vec::new();
    actions.extend(is_running.then_some(Action::Crash { server }));
    actions.push(Action::Wipe { server });
    actions.extend(cells);
    actions.extend(is_running.then_some(Action::Restart { server }));
    actions
}

/// Parses `empty`, or one or more entries with non-decreasing terms (§5.3).
pub(crate) fn read_entries(reader: &mut Reader<'_>) -> Result<Vec<LogEntry>, LineError> {
    if reader.take(EMPTY) {
        return Ok(Vec::new());
    }
    reader.note_expected(Expected::EntryOfTerm { min: 1 });
    let mut entries = vec![read_entry_or_term(reader, Term(1))?];
    loop {
        let last_term = entries.last().map_or(Term(1), |entry| entry.term);
        reader.note_expected(Expected::EntryOfTerm { min: last_term.0 });
        if !reader.peek().text.starts_with(|first: char| first.is_ascii_digit()) {
            return Ok(entries);
        }
        entries.push(read_entry_or_term(reader, last_term)?);
    }
}

fn read_entry_or_term(reader: &mut Reader<'_>, min_term: Term) -> Result<LogEntry, LineError> {
    let word = reader.peek();
    let Some(term) = number_up_to(word.text, u64::MAX) else { return read_entry(reader, min_term) };
    if term < min_term.0 {
        return Err(reader.error(word, Expected::EntryOfTerm { min: min_term.0 }));
    }
    reader.word();
    Ok(LogEntry::bare(Term(term)))
}

/// Parses one entry whose term is at least `min_term`.
pub(crate) fn read_entry(reader: &mut Reader<'_>, min_term: Term) -> Result<LogEntry, LineError> {
    let word = reader.peek();
    let term = reader.number_before(':').ok_or_else(|| reader.error(word, Expected::Entry))?;
    if term < min_term.0 {
        return Err(reader.error(word, Expected::EntryOfTerm { min: min_term.0 }));
    }
    let command = if reader.take(NOOP) { None } else { Some(reader.text()?) };
    Ok(LogEntry::new(Term(term), command))
}

impl fmt::Display for LogEntry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.command {
            _ if self.is_bare => self.term.fmt(f),
            None => write!(f, "{}:{NOOP}", self.term),
            Some(command) if command == NOOP => write!(f, "{}:\"{NOOP}\"", self.term),
            Some(command) => write!(f, "{}:{}", self.term, quote::Text(command)),
        }
    }
}

/// Formats log entries in script syntax, as in `1:a 2:noop` (term and command), or `empty` if there are
/// none.
pub(crate) fn print_entries(entries: &[LogEntry]) -> String {
    let words: Vec<String> = entries.iter().map(LogEntry::to_string).collect();
    if words.is_empty() { EMPTY.to_owned() } else { words.join(" ") }
}

impl fmt::Display for DiskState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "term {}", self.term)?;
        if let Some(vote) = self.vote {
            write!(f, " vote {vote}")?;
        }
        if self.log.is_empty() { Ok(()) } else { write!(f, " log {}", print_entries(&self.log)) }
    }
}

//! The service itself: pairs of texts, changed by commands in the order of the log.

use super::answer::Answer;
use super::command::Command;
use super::pairs::Pairs;
use super::parse::ParseError;
use super::proposal::Proposal;
use crate::node::{RequestTag, SessionTable};
use raftglass_raft::{Apply, Index, Payload};
use std::fmt;

/// The state machine of the paper (§2): a pure function of the entries applied to it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct KvStore {
    last_applied: Index,
    pairs: Pairs,
    /// `None` if it is switched off.
    sessions: Option<SessionTable<Answer>>,
}

impl Default for KvStore {
    /// An empty store with a [session table](SessionTable).
    fn default() -> KvStore {
        KvStore { sessions: Some(SessionTable::default()), ..KvStore::without_sessions() }
    }
}

/// An entry that is not the next one; it was not applied, and nothing has changed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OutOfOrder {
    /// The index that was to be applied.
    pub found: Index,
    /// The index whose turn it is.
    pub expected: Index,
}

impl KvStore {
    /// An empty store that does every command as often as it is committed, whoever has asked: what §8 warns of.
    #[must_use]
    pub fn without_sessions() -> KvStore {
        KvStore { last_applied: Index::default(), pairs: Pairs::default(), sessions: None }
    }

    /// The old name of [`without_sessions`](KvStore::without_sessions).
    #[deprecated(note = "use `without_sessions`")]
    #[must_use]
    pub fn without_duplicate_table() -> KvStore {
        KvStore::without_sessions()
    }

    /// Applies a committed entry: the next one, once.
    ///
    /// A command has an answer, [`Answer::Invalid`] if the entry holds none; a leader's no-op (§8) has none and
    /// changes nothing. A client's command that was applied before has the answer that it had then, and one that is
    /// older than the client's newest is [`Answer::Stale`]; both change nothing but the index (§8).
    ///
    /// # Errors
    /// [`OutOfOrder`] if another index's turn it is.
    pub fn apply(&mut self, apply: &Apply) -> Result<Option<Answer>, OutOfOrder> {
        let expected = self.last_applied.next();
        if apply.index != expected {
            return Err(OutOfOrder { found: apply.index, expected });
        }
        self.last_applied = expected;
        match &apply.entry.payload {
            Payload::Noop => Ok(None),
            Payload::Command(bytes) => Ok(Some(self.answer(bytes))),
        }
    }

    /// The index of the last entry applied; 0 before the first.
    #[must_use]
    pub fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// The value of a key.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&str> {
        self.pairs.get(key).map(String::as_str)
    }

    /// All pairs, in the order of their keys.
    pub fn pairs(&self) -> impl ExactSizeIterator<Item = (&str, &str)> {
        self.pairs.iter()
    }

    /// A checksum of all pairs: stores that hold the same have the same. It costs nothing to ask for.
    #[must_use]
    pub fn checksum(&self) -> u64 {
        self.pairs.checksum()
    }

    /// The newest command of each client and what it was answered, in the order of the clients' names: one row for
    /// each client that ever asked. None without a session table.
    pub fn newest(&self) -> impl Iterator<Item = (RequestTag, &Answer)> {
        self.sessions.iter().flat_map(SessionTable::rows)
    }

    fn answer(&mut self, bytes: &[u8]) -> Answer {
        let text = str::from_utf8(bytes).map_err(|_| ParseError::NotText);
        let Proposal { tag, command } = match text.and_then(str::parse) {
            Ok(proposal) => proposal,
            Err(error) => return Answer::Invalid(error),
        };
        let pairs = &mut self.pairs;
        match tag.zip(self.sessions.as_mut()) {
            Some((request, sessions)) => sessions
                .once(request, || run(pairs, command))
                .unwrap_or_else(|stale| Answer::Stale { newest: stale.newest }),
            None => run(pairs, command),
        }
    }
}

fn run(pairs: &mut Pairs, command: Command) -> Answer {
    match command {
        Command::Set { key, value } => {
            pairs.insert(key, value);
            Answer::Ok
        }
        Command::Get { key } => {
            pairs.get(&key).map_or(Answer::NotFound, |value| Answer::Value(value.clone()))
        }
        Command::Del { key } => pairs.remove(&key).map_or(Answer::NotFound, |_| Answer::Ok),
        Command::Incr { key } => increment(pairs, key),
        Command::Cas { key, old, new } => compare_and_set(pairs, &key, &old, new),
    }
}

fn increment(pairs: &mut Pairs, key: String) -> Answer {
    let value = pairs.get(&key).map_or("0", String::as_str);
    let Ok(number) = value.parse::<i64>() else { return Answer::NotANumber { found: value.into() } };
    let Some(next) = number.checked_add(1) else { return Answer::Overflow };
    pairs.insert(key, next.to_string());
    Answer::Value(next.to_string())
}

fn compare_and_set(pairs: &mut Pairs, key: &str, old: &str, new: String) -> Answer {
    match pairs.get(key) {
        None => Answer::NotFound,
        Some(value) if value == old => {
            pairs.insert(key.into(), new);
            Answer::Ok
        }
        Some(value) => Answer::Differs { found: value.clone() },
    }
}

impl fmt::Display for OutOfOrder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "found entry {}, expected entry {}", self.found, self.expected)
    }
}

impl std::error::Error for OutOfOrder {}

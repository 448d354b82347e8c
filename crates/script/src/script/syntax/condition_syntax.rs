//! Parsing and printing of conditions.

use super::comparison::Comparison;
use super::condition::{
    Condition, Fact, HistoryStatus, Number, PeerNumber, ServerSelector, ServerStatus, WriteState,
};
use super::entries::{print_entries, read_entries, read_entry};
use super::line_error::{Expected, LineError};
use super::message::Pattern;
use super::quote;
use super::reader::{Reader, Word};
use crate::script::execution::client_results::{Asker, ClientOutcome};
use raftglass_raft::{ServerId, Term};
use raftglass_sim::Invariant;
use std::fmt;

/// The keyword that joins conditions.
const AND: &str = "and";

/// The words that can start a condition. `S1` and `c1` stand for any server and any client.
const CONDITION_WORDS: &[&str] = &[
    "S1",
    "all",
    "running",
    "majority",
    "any",
    "none",
    "leader",
    "no leader",
    "messages",
    "c1",
    "read",
    "request",
    "invariants",
    "violated",
    "history",
    "stopped",
    "leaders",
    "split-vote",
    "write",
];

/// The words that can follow `write`.
const WRITE_WORDS: [&str; 3] = ["commits", "blocked", "erased"];

const WRITE_STATES: [(WriteState, &str); 3] = [
    (WriteState::Commits, WRITE_WORDS[0]),
    (WriteState::Blocked, WRITE_WORDS[1]),
    (WriteState::Erased, WRITE_WORDS[2]),
];

/// The words that can follow `history`.
const HISTORY_WORDS: [&str; 3] = ["linearizable", "not-linearizable", "not-checked"];

const HISTORY_STATUSES: [(HistoryStatus, &str); 3] = [
    (HistoryStatus::Linearizable, HISTORY_WORDS[0]),
    (HistoryStatus::NotLinearizable, HISTORY_WORDS[1]),
    (HistoryStatus::NotChecked, HISTORY_WORDS[2]),
];

/// The words that can start a fact about a server.
const FACT_WORDS: &[&str] = &[
    "follower",
    "candidate",
    "leader",
    "running",
    "stopped",
    "term",
    "commit",
    "applied",
    "last",
    "durable",
    "vote",
    "follows",
    "log",
    "has",
    "key",
    "match",
    "next",
];

const SELECTORS: [(ServerSelector, &str); 5] = [
    (ServerSelector::All, "all"),
    (ServerSelector::Running, "running"),
    (ServerSelector::Majority, "majority"),
    (ServerSelector::Any, "any"),
    (ServerSelector::None, "none"),
];

const STATUSES: [(ServerStatus, &str); 5] = [
    (ServerStatus::Follower, "follower"),
    (ServerStatus::Candidate, "candidate"),
    (ServerStatus::Leader, "leader"),
    (ServerStatus::Running, "running"),
    (ServerStatus::Stopped, "stopped"),
];

const NUMBERS: [(Number, &str); 5] = [
    (Number::Term, "term"),
    (Number::Commit, "commit"),
    (Number::Applied, "applied"),
    (Number::Last, "last"),
    (Number::Durable, "durable"),
];

const PEER_NUMBERS: [(PeerNumber, &str); 2] = [(PeerNumber::Match, "match"), (PeerNumber::Next, "next")];

/// Looks up the value for `word` in a keyword table.
fn lookup<T: Copy>(words: &[(T, &str)], word: Word<'_>) -> Option<T> {
    words.iter().find(|(_, name)| *name == word.text).map(|(value, _)| *value)
}

/// Looks up the keyword for a value in a keyword table.
fn name_of<T: PartialEq>(words: &[(T, &'static str)], value: &T) -> &'static str {
    words.iter().find(|(candidate, _)| candidate == value).map_or("", |(_, name)| name)
}

impl Condition {
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Condition, LineError> {
        let first = Condition::read_one(reader)?;
        let mut all = vec![first];
        while reader.take(AND) {
            all.push(Condition::read_one(reader)?);
        }
        Ok(if all.len() > 1 { Condition::And(all) } else { all.swap_remove(0) })
    }

    /// Parses the further stages of a goal that begins with this condition.
    pub(crate) fn read_sequence(self, reader: &mut Reader<'_>) -> Result<Condition, LineError> {
        let mut stages = vec![self];
        while reader.take("then") {
            stages.push(Condition::read(reader)?);
        }
        Ok(if stages.len() > 1 { Condition::Then(stages) } else { stages.swap_remove(0) })
    }

    fn read_one(reader: &mut Reader<'_>) -> Result<Condition, LineError> {
        let word = reader.peek();
        let is_keyword =
            ["stopped", "split-vote"].iter().any(|keyword| keyword.eq_ignore_ascii_case(word.text));
        if word.text.starts_with('S') && !is_keyword {
            return Ok(Condition::Servers(ServerSelector::One(reader.server()?), Fact::read(reader)?));
        }
        let is_other_word = word.text.len() > 1 && word.text.chars().all(char::is_alphabetic);
        if word.text.starts_with('c') && !is_other_word || ["read", "request"].contains(&word.text) {
            return Ok(Condition::Asked(Asker::read(reader)?, ClientOutcome::read(reader)?));
        }
        reader.word();
        if let Some(selector) = lookup(&SELECTORS, word) {
            return Ok(Condition::Servers(selector, Fact::read(reader)?));
        }
        match word.text {
            "leader" => Ok(Condition::Leader(true)),
            "stopped" => Comparison::read(reader).map(Condition::Stopped),
            "leaders" => Comparison::read(reader).map(Condition::Leaders),
            "split-vote" => Ok(Condition::SplitVote(true)),
            "write" => Ok(Condition::Write(read_write_state(reader)?, true)),
            "no" => {
                if reader.take("split-vote") {
                    return Ok(Condition::SplitVote(false));
                }
                if reader.take("write") {
                    return Ok(Condition::Write(read_write_state(reader)?, false));
                }
                reader.expect("leader")?;
                Ok(Condition::Leader(false))
            }
            "messages" => {
                Ok(Condition::Messages(Box::new(Pattern::read(reader)?), Comparison::read(reader)?))
            }
            "invariants" => {
                reader.expect("hold")?;
                Ok(Condition::InvariantsHold)
            }
            "history" => {
                let word = reader.word();
                let status = lookup(&HISTORY_STATUSES, word);
                status
                    .map(Condition::History)
                    .ok_or_else(|| reader.error(word, Expected::OneOf(&HISTORY_WORDS)))
            }
            "violated" => Ok(Condition::Violated(read_invariant(reader)?, read_server(reader)?)),
            _ => Err(reader.error(word, Expected::OneOf(CONDITION_WORDS))),
        }
    }
}

fn read_write_state(reader: &mut Reader<'_>) -> Result<WriteState, LineError> {
    let word = reader.word();
    lookup(&WRITE_STATES, word).ok_or_else(|| reader.error(word, Expected::OneOf(&WRITE_WORDS)))
}

fn read_invariant(reader: &mut Reader<'_>) -> Result<Invariant, LineError> {
    let word = reader.word();
    let known = Invariant::ALL.iter().find(|invariant| invariant.name() == word.text);
    known.copied().ok_or_else(|| reader.error(word, Expected::OneOf(Invariant::NAMES)))
}

fn read_server(reader: &mut Reader<'_>) -> Result<Option<ServerId>, LineError> {
    reader.note_expected(Expected::Server);
    if reader.peek().text.starts_with('S') { reader.server().map(Some) } else { Ok(None) }
}

impl Fact {
    fn read(reader: &mut Reader<'_>) -> Result<Fact, LineError> {
        let word = reader.word();
        if let Some(status) = lookup(&STATUSES, word) {
            return Ok(Fact::Is(status));
        }
        if let Some(number) = lookup(&NUMBERS, word) {
            return Ok(Fact::Number(number, Comparison::read(reader)?));
        }
        if let Some(number) = lookup(&PEER_NUMBERS, word) {
            return Ok(Fact::Peer(number, reader.server()?, Comparison::read(reader)?));
        }
        match word.text {
            "vote" => reader.server_or_none().map(Fact::Vote),
            "follows" => reader.server_or_none().map(Fact::Follows),
            "log" => read_entries(reader).map(Fact::Log),
            "has" => read_entry(reader, Term(1)).map(Fact::Has),
            "key" => {
                let key = reader.text()?;
                let value = if reader.take("none") { None } else { Some(reader.text()?) };
                Ok(Fact::Key { key, value })
            }
            _ => Err(reader.error(word, Expected::OneOf(FACT_WORDS))),
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Condition::Servers(ServerSelector::One(server), fact) => write!(f, "{server} {fact}"),
            Condition::Servers(selector, fact) => write!(f, "{} {fact}", name_of(&SELECTORS, selector)),
            Condition::Leader(true) => f.write_str("leader"),
            Condition::Leader(false) => f.write_str("no leader"),
            Condition::Messages(pattern, comparison) => write!(f, "messages {pattern} {comparison}"),
            Condition::Asked(asker, outcome) => write!(f, "{asker} {outcome}"),
            Condition::History(status) => write!(f, "history {}", name_of(&HISTORY_STATUSES, status)),
            Condition::InvariantsHold => f.write_str("invariants hold"),
            Condition::Violated(invariant, None) => write!(f, "violated {}", invariant.name()),
            Condition::Violated(invariant, Some(server)) => {
                write!(f, "violated {} {server}", invariant.name())
            }
            Condition::Stopped(comparison) => write!(f, "stopped {comparison}"),
            Condition::Leaders(comparison) => write!(f, "leaders {comparison}"),
            Condition::SplitVote(true) => f.write_str("split-vote"),
            Condition::SplitVote(false) => f.write_str("no split-vote"),
            Condition::Write(state, true) => write!(f, "write {}", name_of(&WRITE_STATES, state)),
            Condition::Write(state, false) => write!(f, "no write {}", name_of(&WRITE_STATES, state)),
            Condition::And(all) => write_joined(f, all, AND),
            Condition::Then(stages) => write_joined(f, stages, "then"),
        }
    }
}

fn write_joined(f: &mut fmt::Formatter<'_>, conditions: &[Condition], keyword: &str) -> fmt::Result {
    let conditions: Vec<String> = conditions.iter().map(Condition::to_string).collect();
    f.write_str(&conditions.join(&format!(" {keyword} ")))
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fact::Is(status) => f.write_str(name_of(&STATUSES, status)),
            Fact::Number(number, comparison) => write!(f, "{} {comparison}", name_of(&NUMBERS, number)),
            Fact::Vote(server) => write!(f, "vote {}", or_none(*server)),
            Fact::Follows(server) => write!(f, "follows {}", or_none(*server)),
            Fact::Log(entries) => write!(f, "log {}", print_entries(entries)),
            Fact::Has(entry) => write!(f, "has {entry}"),
            Fact::Key { key, value: None } => write!(f, "key {} none", quote::Text(key)),
            Fact::Key { key, value: Some(value) } if value == "none" => {
                write!(f, "key {} \"none\"", quote::Text(key))
            }
            Fact::Key { key, value: Some(value) } => {
                write!(f, "key {} {}", quote::Text(key), quote::Text(value))
            }
            Fact::Peer(number, peer, comparison) => {
                write!(f, "{} {peer} {comparison}", name_of(&PEER_NUMBERS, number))
            }
        }
    }
}

/// Returns a server ID, or `none`.
fn or_none(server: Option<ServerId>) -> String {
    server.map_or_else(|| "none".to_owned(), |server| server.to_string())
}

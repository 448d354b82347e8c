//! Patterns and names that select messages by kind, sender, receiver and other fields.

use super::line_error::{Expected, LineError};
use super::reader::Reader;
use raftglass_raft::{Index, Kind, ServerId, Term};
use raftglass_sim::{InFlight, MessageId, MessageSummary, World};
use std::collections::BTreeMap;
use std::fmt;

/// A filter on messages: `AppendEntries S1 any term=4 prev=2`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Pattern {
    /// The message kind, or `None` for any.
    pub kind: Option<Kind>,
    /// The sender, or `None` for any.
    pub from: Option<ServerId>,
    /// The receiver, or `None` for any.
    pub to: Option<ServerId>,
    /// The term, or `None` for any.
    pub term: Option<Term>,
    /// The prevLogIndex, or `None` for any. Only AppendEntries has this field.
    pub prev: Option<Index>,
}

/// Identifies one message in flight by its contents: `AppendEntries S1 S3 term=4 prev=2 nth=1`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct MessageName {
    /// The required contents.
    pub pattern: Pattern,
    /// One-based position among the matching messages in flight, in the order of sending.
    pub nth: u32,
}

const ANY: &str = "any";

const KINDS: [Kind; 9] = [
    Kind::RequestVote,
    Kind::RequestVoteReply,
    Kind::AppendEntries,
    Kind::AppendEntriesReply,
    Kind::PreVote,
    Kind::PreVoteReply,
    Kind::TimeoutNow,
    Kind::ConfirmTerm,
    Kind::ConfirmTermReply,
];

const KIND_WORDS: [&str; KINDS.len() + 1] = [
    ANY,
    "RequestVote",
    "RequestVoteReply",
    "AppendEntries",
    "AppendEntriesReply",
    "PreVote",
    "PreVoteReply",
    "TimeoutNow",
    "ConfirmTerm",
    "ConfirmTermReply",
];

impl Pattern {
    /// Returns whether a message matches this pattern.
    #[must_use]
    pub fn fits(&self, summary: &MessageSummary) -> bool {
        self.fits_route(summary.kind, summary.from, summary.to)
            && self.fits_fields(summary.term, summary.prev_log_index)
    }

    pub(crate) fn fits_route(&self, kind: Kind, from: ServerId, to: ServerId) -> bool {
        self.kind.is_none_or(|wanted| wanted == kind)
            && self.from.is_none_or(|wanted| wanted == from)
            && self.to.is_none_or(|wanted| wanted == to)
    }

    pub(crate) fn fits_fields(&self, term: Term, prev: Option<Index>) -> bool {
        self.term.is_none_or(|wanted| wanted == term) && (self.prev.is_none() || self.prev == prev)
    }

    /// Formats the required term and prevLogIndex, each after a space: ` term=4 prev=2`.
    #[must_use]
    pub fn fields(&self) -> String {
        let term = self.term.map(|term| format!(" term={term}"));
        term.into_iter().chain(self.prev.map(|prev| format!(" prev={prev}"))).collect()
    }

    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Pattern, LineError> {
        let word = reader.word();
        let kind = KINDS.into_iter().find(|kind| kind.name() == word.text);
        if kind.is_none() && word.text != ANY {
            return Err(reader.error(word, Expected::OneOf(&KIND_WORDS)));
        }
        let (from, to) = (server_or_any(reader)?, server_or_any(reader)?);
        let term = reader.setting("term=", 0)?.map(Term);
        let prev = reader.setting("prev=", 0)?.map(Index);
        Ok(Pattern { kind, from, to, term, prev })
    }
}

pub(crate) fn server_or_any(reader: &mut Reader<'_>) -> Result<Option<ServerId>, LineError> {
    if reader.take(ANY) { Ok(None) } else { reader.server().map(Some) }
}

impl MessageName {
    /// Returns the description that identifies `flight` among the messages in flight in `world`, with every
    /// field specified.
    #[must_use]
    pub fn of(world: &World, flight: &InFlight) -> MessageName {
        let mut name = MessageName::first_like(flight);
        let before = world.in_flight().take_while(|other| other.id < flight.id);
        // The number of messages in flight always fits in a `u32`.
        name.nth += u32::try_from(before.filter(|other| name.matches(other)).count()).unwrap_or(u32::MAX - 1);
        name
    }

    /// Returns [`MessageName::of`] for every message in flight, in a single pass.
    pub(crate) fn of_all(world: &World) -> Vec<MessageName> {
        let mut counts = BTreeMap::new();
        let numbered = |name: MessageName| {
            let Pattern { kind, from, to, term, prev } = name.pattern;
            let count = counts.entry((kind, from, to, term, prev)).or_insert(0);
            *count += 1;
            MessageName { nth: *count, ..name }
        };
        world.in_flight().map(MessageName::first_like).map(numbered).collect()
    }

    /// Returns the name of the first message that has the same fields as `flight`.
    fn first_like(flight: &InFlight) -> MessageName {
        let MessageSummary { kind, from, to, term, prev_log_index: prev, .. } = flight.trip();
        let pattern = Pattern { kind: Some(kind), from: Some(from), to: Some(to), term: Some(term), prev };
        MessageName { pattern, nth: 1 }
    }

    /// Returns the ID of the message in flight that this name selects, if any.
    #[must_use]
    pub fn find(&self, world: &World) -> Option<MessageId> {
        let nth = usize::try_from(self.nth).ok()?.checked_sub(1)?;
        world.in_flight().filter(|flight| self.matches(flight)).nth(nth).map(|flight| flight.id)
    }

    /// If this name selects a heartbeat, returns the one-based position (`nth`) of the first later matching
    /// message that carries entries. Otherwise returns `None`.
    pub(crate) fn entries_after_heartbeat(&self, world: &World) -> Option<u32> {
        let summaries =
            || world.in_flight().filter(|flight| self.matches(flight)).map(InFlight::trip).zip(1..);
        let (_, selected) = summaries().find(|(summary, nth)| *nth == self.nth && summary.is_heartbeat())?;
        let has_entries =
            |summary: &MessageSummary| summary.kind == Kind::AppendEntries && !summary.is_heartbeat();
        summaries().find(|(summary, nth)| *nth > selected && has_entries(summary)).map(|(_, nth)| nth)
    }

    fn matches(&self, flight: &InFlight) -> bool {
        self.pattern.fits(&flight.trip())
    }

    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<MessageName, LineError> {
        let pattern = Pattern::read(reader)?;
        let nth = reader.setting("nth=", 1)?;
        let nth = nth.map_or(1, |nth| u32::try_from(nth).unwrap_or(u32::MAX));
        Ok(MessageName { pattern, nth })
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind.map_or(ANY, Kind::name))?;
        for end in [self.from, self.to] {
            match end {
                Some(server) => write!(f, " {server}")?,
                None => write!(f, " {ANY}")?,
            }
        }
        f.write_str(&self.fields())
    }
}

impl fmt::Display for MessageName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.pattern)?;
        if self.nth != 1 {
            write!(f, " nth={}", self.nth)?;
        }
        Ok(())
    }
}

//! The items of a `show` line: the parts of the cluster that a lesson's text discusses.

use super::line_error::{Expected, LineError};
use super::message::{Pattern, server_or_any};
use super::reader::Reader;
use raftglass_raft::{Index, ServerId};
use std::fmt;

/// An item of a `show` line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Subject {
    /// `S1`: a server.
    Server(ServerId),
    /// `entry S1 2`: an index in a server's log. With `None`, written `any`, every entry at this index.
    Entry(Option<ServerId>, Index),
    /// `message RequestVote S1 any`: the matching messages in flight.
    Messages(Pattern),
    /// A part of the picture that is hidden unless a text discusses it.
    Detail(Detail),
}

/// An optional part of a lesson's picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Detail {
    /// `votes`: each server's votedFor.
    Votes,
    /// `values`: each server's key-value store.
    Values,
    /// `commit-index`: the marks of commitIndex and lastApplied.
    CommitIndex,
    /// `next-index`: the marks of nextIndex and matchIndex.
    NextIndex,
    /// `client`: the client of the latest request.
    Client,
    /// `reason`: the values that the latest decision compared.
    Reason,
    /// `conclusions`: what only an observer knows, such as "no majority", even while a question is open.
    Conclusions,
    /// `consequences`: what follows a safety violation, which otherwise stops the lesson.
    Consequences,
    /// `electable`: the number of votes that each server's log could get.
    Electable,
    /// `diagram`: lanes over time in place of the ring, in the whole script.
    Diagram,
}

impl Detail {
    /// All optional parts.
    pub const ALL: &[Detail] = &[
        Detail::Votes,
        Detail::Values,
        Detail::CommitIndex,
        Detail::NextIndex,
        Detail::Client,
        Detail::Reason,
        Detail::Conclusions,
        Detail::Consequences,
        Detail::Electable,
        Detail::Diagram,
    ];

    /// Returns the keyword in a script.
    #[must_use]
    pub fn name(self) -> &'static str {
        KEYWORDS[self as usize]
    }
}

/// The words that can start an item. The first ones are in the order of [`Detail`].
const KEYWORDS: &[&str] = &[
    "votes",
    "values",
    "commit-index",
    "next-index",
    "client",
    "reason",
    "conclusions",
    "consequences",
    "electable",
    "diagram",
    "entry",
    "message",
];

impl Subject {
    /// Parses the items up to the end of the line.
    pub(crate) fn read_all(reader: &mut Reader<'_>) -> Result<Vec<Subject>, LineError> {
        std::iter::from_fn(|| (!reader.at_end()).then(|| Subject::read(reader))).collect()
    }

    fn read(reader: &mut Reader<'_>) -> Result<Subject, LineError> {
        if let Some(detail) = Detail::ALL.iter().find(|detail| reader.take(detail.name())) {
            Ok(Subject::Detail(*detail))
        } else if reader.take("entry") {
            Ok(Subject::Entry(server_or_any(reader)?, Index(reader.number("", u32::MAX.into())?)))
        } else if reader.take("message") {
            Pattern::read(reader).map(Subject::Messages)
        } else if reader.peek().text.contains(char::is_numeric) {
            reader.server().map(Subject::Server)
        } else {
            Err(reader.error(reader.peek(), Expected::OneOf(KEYWORDS)))
        }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Subject::Server(server) => server.fmt(f),
            Subject::Entry(Some(server), index) => write!(f, "entry {server} {index}"),
            Subject::Entry(None, index) => write!(f, "entry any {index}"),
            Subject::Messages(pattern) => write!(f, "message {pattern}"),
            Subject::Detail(detail) => f.write_str(detail.name()),
        }
    }
}

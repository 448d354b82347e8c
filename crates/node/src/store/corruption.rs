//! Why a disk is refused: which cell, which line, what is there, what would fit.

use super::BLOCK;
use super::key::{LOG, STATE};
use super::line::Checksum;
use raftglass_raft::{EntryId, Index, Term};
use std::fmt;
use std::sync::Arc;

/// Something on a disk that no write has left there. The server must not start: what it would have forgotten may be
/// a vote, or an entry that others count on.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Corruption {
    /// The cell.
    pub cell: Arc<str>,
    /// The line in it, counted from 1; `None` if the cell as a whole is wrong.
    pub line: Option<u32>,
    /// What is there.
    pub found: FoundContent,
    /// What would fit.
    pub expected: Expected,
}

/// What stands where something else was expected.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum FoundContent {
    /// There is no such cell, there is nothing in it, or it ends before this line.
    Nothing,
    /// The line, or the name of the cell; at most [`FoundContent::LONGEST`] characters of it.
    Text(String),
    /// The checksum that the line states. It is not the one of the lines up to it: they are not as they were
    /// written.
    Sum(Checksum),
    /// A disk of another version.
    Version(u64),
    /// The entry that the line calls the last.
    Last(EntryId),
}

/// What would fit.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Expected {
    /// The cell `state`, which every disk has that has any cell.
    State,
    /// A cell of a disk: `state`, or a block of the log that follows on the others.
    Cell,
    /// The block whose entries start at this index.
    Block(Index),
    /// `raftglass disk` and this version.
    Version(u64),
    /// `term` and a number.
    Term,
    /// `vote` and a server, or `none`.
    Vote,
    /// `last`, an entry's index and term, and the checksum of its line.
    Last,
    /// `tail` and the first index of a block, at most this one.
    Tail(Index),
    /// `check` and the checksum of the lines before.
    Check,
    /// The line of the entry with this index: its term, between these two, what it carries, its checksum.
    Entry {
        /// The entry's index.
        index: Index,
        /// The term of the entry before.
        from: Term,
        /// The server's term.
        to: Term,
    },
    /// This checksum: the one of the line as it stands after the lines before it.
    Sum(Checksum),
    /// This entry, with which the log ends.
    LastEntry(EntryId),
    /// Nothing more.
    Nothing,
}

impl FoundContent {
    /// The most characters of a line that are kept.
    pub const LONGEST: usize = 80;

    pub(super) fn text(text: &str) -> FoundContent {
        FoundContent::Text(text.chars().take(FoundContent::LONGEST).collect())
    }

    pub(super) fn line(line: Option<&str>) -> FoundContent {
        line.map_or(FoundContent::Nothing, FoundContent::text)
    }
}

impl fmt::Display for Corruption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cell {}", self.cell)?;
        if let Some(line) = self.line {
            write!(f, ", line {line}")?;
        }
        match (&*self.cell, &self.found, &self.expected) {
            (LOG, FoundContent::Nothing, Expected::Entry { .. }) => f.write_str(
                ": unexpected end of file: flushed data is missing, for example after an interrupted copy",
            ),
            (LOG, found, Expected::Entry { .. }) => {
                write!(f, ": found {found}, expected an entry or the end of a write, with its checksum")
            }
            (LOG, found, Expected::Version(version)) => {
                write!(f, ": found {found}, expected `raftglass log {version}` and its checksum")
            }
            (STATE, FoundContent::Last(last), Expected::LastEntry(of_log)) if self.line.is_none() => {
                write!(
                    f,
                    ": an older server version wrote entries here up to {last}, while `log` ends at {of_log}"
                )
            }
            (_, found, expected) => write!(f, ": found {found}, expected {expected}"),
        }
    }
}

impl fmt::Display for FoundContent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FoundContent::Nothing => f.write_str("nothing"),
            FoundContent::Text(text) => write!(f, "`{text}`"),
            FoundContent::Sum(sum) => write!(f, "checksum {sum}"),
            FoundContent::Version(version) => write!(f, "version {version}"),
            FoundContent::Last(last) => write!(f, "{last} as the last entry"),
        }
    }
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Expected::State => f.write_str("the cell that holds term and vote"),
            Expected::Cell => f.write_str("`state`, or the next block of the log"),
            Expected::Block(start) => {
                write!(f, "the block of entries {start} to {}", start.0.saturating_add(BLOCK - 1))
            }
            Expected::Version(version) => write!(f, "`raftglass disk {version}`"),
            Expected::Term => f.write_str("`term` and a number"),
            Expected::Vote => f.write_str("`vote` and a server or `none`"),
            Expected::Last => f.write_str("`last`, an entry as `index@term`, and a checksum"),
            Expected::Tail(most) => write!(f, "`tail` and the first index of a block, at most {most}"),
            Expected::Check => f.write_str("`check` and a checksum"),
            Expected::Entry { index, from, to } => {
                write!(f, "`{index}`, a term from {from} to {to}, a payload and a checksum")
            }
            Expected::Sum(sum) => write!(f, "checksum {sum}"),
            Expected::LastEntry(last) => write!(f, "{last} as the last entry"),
            Expected::Nothing => f.write_str("nothing more"),
        }
    }
}

impl std::error::Error for Corruption {}

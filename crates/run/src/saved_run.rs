//! Reads a run's header, record and disks from storage, without replaying it.

use super::branch_switch_header::RedoHeader;
use super::catalog::{self, RunId};
use super::header::{Header, HeaderError};
use raftglass_node::store::{self, KeyValues, Storage};
use raftglass_raft::ServerId;
use raftglass_script::script::{self, Expected, LineError};
use raftglass_sim::{Placed, Setup};
use std::collections::BTreeMap;

/// The contents of the servers' disks as read from storage: each value, keyed by server and disk key.
pub type FoundCells = BTreeMap<(ServerId, String), String>;

/// A run as read from storage: parsed, but not yet validated by replay.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Saved {
    /// The run's setup and last saved position.
    pub header: Header,
    /// The recorded actions. There are at least as many as the header counts.
    pub actions: Vec<Placed>,
    /// Number of actions in each record block (stored chunk of the action list).
    pub blocks: Vec<usize>,
    /// The stored key-value pairs of all servers' disks.
    pub cells: FoundCells,
    /// Whether a branch switch was interrupted. If so, the header and actions describe the new branch, and
    /// `cells` may be only partly updated.
    pub unfinished: bool,
}

/// The reason why a stored run's header or record cannot be used. The storage is unchanged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unreadable {
    /// The run has no header.
    NoHeader,
    /// The header is invalid.
    Header(HeaderError),
    /// A line of the record is invalid.
    Record {
        /// Number of the record block (stored chunk of the action list), starting at 1.
        block: usize,
        /// Line number within the block, starting at 1.
        line: usize,
        /// The parse error.
        error: LineError,
    },
    /// The record has fewer actions than the header requires.
    RecordShort {
        /// Number of actions found in storage.
        found: usize,
        /// Number of actions that the header requires.
        expected: usize,
    },
    /// The record cannot be replayed: an action is invalid at its position.
    Impossible(raftglass_sim::ReplayError),
    /// The replay would exceed [`MAX_EVENTS`](crate::share::MAX_EVENTS). Only
    /// [`Opening::check_length`](crate::Opening::check_length) returns this.
    TooLong {
        /// Number of events that the header or the record requires.
        events: u64,
    },
}

impl Unreadable {
    /// Returns whether the run has a word or a format that this version does not know, so that a later version may
    /// have stored it.
    #[doc(hidden)]
    #[must_use]
    pub fn may_be_newer(&self) -> bool {
        match self {
            Unreadable::Record { error, .. } | Unreadable::Header(HeaderError::Setup { error }) => {
                matches!(error.expected, Expected::OneOf(_) | Expected::Setting)
            }
            Unreadable::Header(HeaderError::Line { line: 1, found: Some(format), .. }) => {
                format.starts_with("raftglass run ")
            }
            _ => false,
        }
    }
}

impl Saved {
    /// Reads `run` from `storage`. Returns `None` if the storage has no keys for it.
    ///
    /// # Errors
    /// Returns [`Unreadable`] if the header or record is missing, incomplete or invalid.
    pub fn read(storage: &impl Storage, run: &RunId) -> Result<Option<Saved>, Unreadable> {
        let Some(header) = storage.get(&run.header_key()) else {
            let is_empty = catalog::contents(storage, run).is_empty();
            return if is_empty { Ok(None) } else { Err(Unreadable::NoHeader) };
        };
        let saved = Saved::without_cells(storage, run, &header)?;
        Ok(Some(Saved { cells: read_cells(storage, run), ..saved }))
    }

    /// Returns the recorded actions of a readable run. Unlike [`Saved::read`], this does not list the storage's keys.
    #[doc(hidden)]
    #[must_use]
    pub fn read_actions(storage: &impl Storage, run: &RunId) -> Option<Vec<Placed>> {
        Some(Saved::without_cells(storage, run, &storage.get(&run.header_key())?).ok()?.actions)
    }

    fn without_cells(storage: &impl Storage, run: &RunId, header: &str) -> Result<Saved, Unreadable> {
        let redo = RedoHeader::parse(header).map_err(Unreadable::Header)?;
        let header = Header::parse(header).map_err(Unreadable::Header)?;
        let after = redo.as_ref().map(|redo| redo.after);
        let (mut actions, blocks) = read_record(storage, run, after.unwrap_or(usize::MAX))?;
        check_action_count(actions.len(), after.unwrap_or(0))?;
        actions.extend(redo.into_iter().flat_map(|redo| redo.actions));
        check_action_count(actions.len(), header.actions)?;
        Ok(Saved { header, actions, blocks, cells: FoundCells::new(), unfinished: after.is_some() })
    }

    /// Splits the actions into those before and those after the run's last saved position.
    #[must_use]
    pub fn divided(&self) -> (&[Placed], &[Placed]) {
        self.actions.split_at(self.header.actions.min(self.actions.len()))
    }
}

/// Reads up to `limit` of the run's stored actions. Returns them and the number read from each block (storage
/// key).
fn read_record(
    storage: &impl Storage,
    run: &RunId,
    limit: usize,
) -> Result<(Vec<Placed>, Vec<usize>), Unreadable> {
    let (mut actions, mut blocks) = (Vec::new(), Vec::new());
    for block in 1.. {
        let before = actions.len();
        let Some(text) = storage.get(&run.record_key(block)).filter(|_| before < limit) else { break };
        for (line, text) in text.lines().enumerate().take(limit - before) {
            let placed = script::parse_stored_line(text).map_err(|error| Unreadable::Record {
                block,
                line: line + 1,
                error,
            })?;
            actions.push(placed);
        }
        blocks.push(actions.len() - before);
    }
    Ok((actions, blocks))
}

fn check_action_count(found: usize, expected: usize) -> Result<(), Unreadable> {
    if found < expected { Err(Unreadable::RecordShort { found, expected }) } else { Ok(()) }
}

/// Reads the stored disk contents of all servers of a run, even if its header is unreadable.
#[must_use]
pub fn read_cells(storage: &impl Storage, run: &RunId) -> FoundCells {
    let cells = catalog::contents(storage, run).into_iter().filter_map(|(key, value)| {
        let (server, cell) = key.split_once('/')?;
        let number = server.strip_prefix('S')?;
        // Reject non-canonical names such as `S01`, so that two keys cannot map to the same cell.
        let server = ServerId::new(number.parse().ok()?).filter(|id| id.to_string() == server)?;
        Some(((server, cell.to_owned()), value))
    });
    // `collect` would sort them first, which takes more code than it saves time.
    let mut found = FoundCells::new();
    found.extend(cells);
    found
}

/// Returns whether a server could start from one of the run's stored disks.
#[must_use]
pub fn has_intact_disk(storage: &impl Storage, run: &RunId) -> bool {
    let cells = read_cells(storage, run);
    (1..=Setup::MAX_SERVERS).any(|number| {
        let mut disk = KeyValues::default();
        for ((_, key), value) in cells.iter().filter(|((server, _), _)| server.number() == number) {
            // A storage in memory accepts every write.
            let _ = disk.set(key, &value.as_str().into());
        }
        !disk.is_empty() && store::recover(&disk).is_ok()
    })
}

/// Returns whether a run has keys, but no record, disks or branches, and cannot be opened. Releases up to 0.6.0 wrote
/// the header again after the storage was cleared.
#[must_use]
pub fn is_remnant(storage: &impl Storage, run: &RunId) -> bool {
    let is_content = |key: &str| key.starts_with('S') || key.starts_with("record/");
    !storage.has_stored_key(&run.record_key(1))
        && matches!(Saved::read(storage, run), Err(Unreadable::NoHeader | Unreadable::RecordShort { .. }))
        && !catalog::has_branches(storage, run)
        && !catalog::contents(storage, run).iter().any(|(key, _)| is_content(key))
}

//! The view model of a server's row in the logs panel.

use raftglass_node::kv::RequestTag;
use raftglass_raft::{EntryId, Index, Log, Payload, Raft, Role, ServerId, Term};
use raftglass_sim::{Server, World, facts};
use std::ops::Range;

/// The leader's nextIndex and matchIndex for a follower.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Marks {
    pub next: Index,
    pub matched: Index,
}

/// The durability and commit status of a log entry on one server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryState {
    /// The server's commit index covers the entry.
    Committed,
    OnDisk,
    /// The entry is not yet on disk, so a crash of the server would lose it.
    InMemory,
    /// The entry is from the trace of another Raft, which does not show whether it is on disk.
    InLog,
}

/// A server's log, with the indexes that the logs panel marks in it.
#[derive(Clone, Debug)]
pub struct LogView {
    pub id: ServerId,
    /// Number of times the server has started. Its disk may be edited between two starts.
    pub incarnation: u32,
    /// The log, which shares its entries with the server's. For a stopped server, the log on its disk.
    pub log: Log,
    pub commit_index: Index,
    /// The last index on disk; `None` for the trace of another Raft, which does not show it.
    pub on_disk: Option<Index>,
    pub last_applied: Index,
    /// Whether the service is known to skip a request that it has already executed (§8).
    pub skips_retries: bool,
    /// Last index up to which the log equals the leader's; the log's last index if there is no leader, or
    /// only an outdated one.
    pub agrees: Index,
    /// The leader's nextIndex and matchIndex for this server. `None` for the leader itself, and if there is
    /// no leader.
    pub marks: Option<Marks>,
    /// The indexes of the entries that are damaged on the server's disk.
    pub damaged: Vec<Index>,
}

impl PartialEq for LogView {
    /// Also compares the entries, because Log Matching (Figure 3) does not hold between branches. Entries
    /// that the logs share are skipped.
    fn eq(&self, other: &LogView) -> bool {
        let key = |view: &LogView| {
            let marks = (view.commit_index, view.last_applied, view.marks);
            (view.id, view.incarnation, view.last(), view.on_disk, view.agrees, marks)
        };
        key(self) == key(other) && self.damaged == other.damaged && self.log == other.log
    }
}

impl LogView {
    /// Builds the view of a server's log, comparing it with the log of `leader`.
    #[must_use]
    pub fn new(server: &Server, world: &World, leader: Option<ServerId>) -> LogView {
        let log = server.log();
        let leader_raft = leader.and_then(|leader| world.server(leader)?.raft());
        // An outdated leader may lack committed entries.
        let reference = leader_raft.filter(|raft| !facts::is_outdated(world, raft.term()));
        LogView {
            id: server.id(),
            incarnation: server.incarnation(),
            log: log.clone(),
            skips_retries: world.setup().clients.duplicate_table,
            commit_index: server.raft().map_or(Index::ZERO, |raft| raft.commit_index()),
            last_applied: server.raft().map_or(Index::ZERO, |raft| raft.last_applied()),
            on_disk: Some(common_prefix(log, server.disk().durable_after_crash().log())),
            agrees: reference.map_or(log.last_index(), |leader| common_prefix(log, leader.log())),
            marks: leader_raft
                .filter(|_| leader != Some(server.id()))
                .and_then(|leader_raft| marks(leader_raft, server.id())),
            damaged: server.disk().damage().map(|damage| damage.entries.clone()).unwrap_or_default(),
        }
    }

    #[must_use]
    pub fn last(&self) -> EntryId {
        self.log.last()
    }

    /// Returns whether the entry at `index` is missing from the leader's log. Such an entry will be deleted
    /// unless the leader changes.
    #[must_use]
    pub fn conflicts(&self, index: Index) -> bool {
        index > self.agrees && index <= self.last().index
    }

    /// Returns the indexes of the entries that can never commit, because one of `logs` has committed another
    /// entry there or before.
    #[must_use]
    pub fn doomed(&self, logs: &[LogView]) -> Range<u64> {
        let furthest = logs.iter().max_by_key(|view| view.commit_index).unwrap_or(self);
        let shared = common_prefix(&self.log, &furthest.log);
        let is_superseded = shared < furthest.commit_index.min(furthest.last().index);
        if is_superseded { shared.max(self.commit_index).0 + 1..self.last().index.0 + 1 } else { 0..0 }
    }

    /// Returns the indexes of the entries that a crash would lose.
    #[must_use]
    pub fn unsaved(&self) -> Range<u64> {
        self.on_disk.map_or(0..0, |saved| saved.0 + 1..self.last().index.0 + 1)
    }

    /// Returns the first attempt if the entry at `index` is a retry, and whether the server has skipped that retry.
    #[must_use]
    pub fn retry(&self, index: Index) -> Option<(Index, bool)> {
        Some((first_attempt(&self.log, index)?, self.skips_retries && index <= self.last_applied))
    }

    #[must_use]
    pub fn state(&self, index: Index) -> EntryState {
        match self.on_disk {
            _ if index <= self.commit_index => EntryState::Committed,
            None => EntryState::InLog,
            Some(last) if index <= last => EntryState::OnDisk,
            Some(_) => EntryState::InMemory,
        }
    }
}

/// Maximum number of entries that are searched for an earlier attempt of a request.
const MAX_RETRY_DISTANCE: u64 = 128;

/// Returns the first entry with the same client, serial number and command as the one at `index`, if that is a retry.
pub(crate) fn first_attempt(log: &Log, index: Index) -> Option<Index> {
    first_attempt_within(log, index, MAX_RETRY_DISTANCE)
}

/// Like [`first_attempt`], but searches `distance` entries.
pub(crate) fn first_attempt_within(log: &Log, index: Index, distance: u64) -> Option<Index> {
    let payload @ Payload::Command(bytes) = &log.get(index)?.payload else { return None };
    str::from_utf8(bytes.split(|byte| *byte == b' ').next()?).ok()?.parse::<RequestTag>().ok()?;
    let earlier = log.iter_from(Index(index.0.saturating_sub(distance).max(1)));
    earlier
        .take_while(|(other, _)| *other < index)
        .find(|(_, entry)| entry.payload == *payload)
        .map(|(first, _)| first)
}

/// Returns the leader's nextIndex and matchIndex for `follower`, or `None` if `raft` is not a leader or has
/// no such follower.
pub(crate) fn marks(raft: &Raft, follower: ServerId) -> Option<Marks> {
    let Role::Leader(leader) = raft.role() else { return None };
    let progress = leader.progress(follower)?;
    Some(Marks { next: progress.next_index(), matched: progress.match_index() })
}

/// Returns the last index up to which two logs are equal. Uses binary search: if the terms at an index are
/// equal, so are all earlier entries (Log Matching).
#[must_use]
pub fn common_prefix(one: &Log, other: &Log) -> Index {
    let equal = |index: u64| one.term_at(Index(index)) == other.term_at(Index(index));
    let (mut same, mut beyond) = (0, one.last_index().min(other.last_index()).0 + 1);
    while beyond - same > 1 {
        let middle = same + (beyond - same) / 2;
        if equal(middle) {
            same = middle;
        } else {
            beyond = middle;
        }
    }
    Index(same)
}

/// Returns the palette index of a term's colour: 0 to 7, repeating, and 8 for term 0.
#[must_use]
pub fn term_colour(term: Term) -> u64 {
    if term == Term::ZERO { 8 } else { term.0 % 8 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::Entry;

    #[test]
    fn the_common_prefix_is_found_at_any_length() {
        let log = |terms: &[u64]| terms.iter().map(|term| Entry::noop(Term(*term))).collect::<Log>();
        for (one, other, same) in [
            (&[][..], &[1][..], 0),
            (&[1, 1, 2], &[1, 1, 2], 3),
            (&[1, 1, 2, 2], &[1, 1, 3], 2),
            (&[2], &[3, 3], 0),
            (&[1, 1, 1, 1, 1], &[1, 1], 2),
        ] {
            assert_eq!(common_prefix(&log(one), &log(other)), Index(same), "{one:?} {other:?}");
        }
    }
}

//! The replication status of one entry: which servers have it in memory or on disk, and whether they are a majority.

use super::views::LogView;
use raftglass_raft::{EntryId, Index, ServerId, ServerSet};
pub use raftglass_sim::facts::superseded_at;
use raftglass_text as text;

/// The presence of a given log entry on one server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryPresence {
    OnDisk,
    /// The server has the entry, but not yet on disk.
    InMemory,
    /// The server has an entry of another term at the given entry's index.
    Another,
    /// The server's log ends before the given entry's index.
    Nothing,
}

/// The replication status of a log entry across all servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorum {
    /// The server in whose log the entry was selected.
    pub server: ServerId,
    pub entry: EntryId,
    /// The presence of the entry on each server.
    pub holds: Vec<(ServerId, EntryPresence)>,
    /// Size of a majority: the number of servers that must have the entry on disk for it to be committed.
    pub majority: usize,
    /// The servers that have the entry and whose commit index covers it.
    pub committed: ServerSet,
    /// If the entry can never be committed: an index, at or before the entry's, at which the committed entry
    /// differs from the one in the log of `server`.
    pub superseded_at: Option<Index>,
}

impl Quorum {
    /// Computes the replication status of the entry at `index` in the log of `server`. Returns `None` if
    /// there is no such entry.
    #[must_use]
    pub fn of(logs: &[LogView], server: ServerId, index: Index) -> Option<Quorum> {
        let log = &logs.iter().find(|view| view.id == server)?.log;
        let term = log.get(index)?.term;
        let entry = EntryId { index, term };
        // An entry is identified by its index and term (Log Matching, Figure 3).
        let holds = |view: &LogView| match view.log.get(index) {
            None => EntryPresence::Nothing,
            Some(found) if found.term != term => EntryPresence::Another,
            Some(_) if view.on_disk.is_some_and(|last| index <= last) => EntryPresence::OnDisk,
            Some(_) => EntryPresence::InMemory,
        };
        let holds = logs.iter().map(|view| (view.id, holds(view))).collect();
        let has_entry = |view: &LogView| view.log.get(index).is_some_and(|found| found.term == term);
        let committed = logs.iter().filter(|view| view.commit_index >= index && has_entry(view));
        let committed: ServerSet = committed.map(|view| view.id).collect();
        let conflict = |view: &LogView| {
            let at = view.commit_index.min(index);
            (view.log.get(at)?.term != log.get(at)?.term).then_some(at)
        };
        let superseded_at = logs.iter().filter_map(conflict).max().filter(|_| committed.is_empty());
        Some(Quorum { server, entry, holds, majority: logs.len() / 2 + 1, committed, superseded_at })
    }

    /// Returns a sentence that states how many disks have the entry and whether it is committed, or that it can
    /// never be committed.
    #[must_use]
    pub fn summary(&self) -> String {
        self.summary_with(!self.committed.is_empty())
    }

    pub(crate) fn summary_with(&self, committed: bool) -> String {
        match self.superseded_at {
            Some(index) => text::superseded(index),
            None => {
                text::quorum(self.holders(EntryPresence::OnDisk), self.holds.len(), self.majority, committed)
            }
        }
    }

    /// Returns the summary in a few words, such as `on 2 of 5 disks`.
    #[must_use]
    pub fn short_summary(&self) -> String {
        match self.superseded_at {
            Some(_) => text::NEVER_COMMITS.to_string(),
            None => text::quorum_in_short(self.holders(EntryPresence::OnDisk).len(), self.holds.len()),
        }
    }

    #[must_use]
    pub fn at(&self, server: ServerId) -> EntryPresence {
        let found = self.holds.iter().find(|(holder, _)| *holder == server);
        found.map_or(EntryPresence::Nothing, |(_, holds)| *holds)
    }

    /// Returns the servers on which the entry has the given presence.
    #[must_use]
    pub fn holders(&self, presence: EntryPresence) -> ServerSet {
        self.holds.iter().filter(|(_, holds)| *holds == presence).map(|(server, _)| *server).collect()
    }

    /// Returns whether a majority of the servers have the entry on disk.
    #[must_use]
    pub fn is_reached(&self) -> bool {
        self.holders(EntryPresence::OnDisk).len() >= self.majority
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::test_fixture::id;
    use raftglass_raft::{Entry, Log, Term};

    fn view(number: u8, terms: &[u64], on_disk: u64, commit_index: u64) -> LogView {
        let log: Log = terms.iter().map(|term| Entry::noop(Term(*term))).collect();
        LogView {
            skips_retries: true,
            id: id(number),
            incarnation: 1,
            agrees: log.last_index(),
            log,
            commit_index: Index(commit_index),
            last_applied: Index(commit_index),
            on_disk: Some(Index(on_disk)),
            marks: None,
            damaged: Vec::new(),
        }
    }

    #[test]
    fn quorum_counts_only_entries_on_disk() {
        let logs = [
            view(1, &[1, 2, 2], 3, 2),
            view(2, &[1, 2], 2, 1),
            view(3, &[1, 2], 1, 1),
            view(4, &[1, 1, 1], 3, 1),
            view(5, &[1], 1, 0),
        ];
        let quorum = Quorum::of(&logs, id(1), Index(2)).expect("there is one");
        let holds: Vec<EntryPresence> = quorum.holds.iter().map(|(_, holds)| *holds).collect();
        assert_eq!(
            holds,
            [
                EntryPresence::OnDisk,
                EntryPresence::OnDisk,
                EntryPresence::InMemory,
                EntryPresence::Another,
                EntryPresence::Nothing
            ]
        );
        assert_eq!((quorum.majority, quorum.is_reached()), (3, false));
        assert_eq!(quorum.committed, [id(1)].into_iter().collect());
        assert!(Quorum::of(&logs, id(1), Index(1)).is_some_and(|quorum| quorum.is_reached()));
        // S4 has a different entry at the same index, which no other server has.
        let other = Quorum::of(&logs, id(4), Index(2)).expect("there is one");
        assert_eq!(other.holders(EntryPresence::OnDisk), [id(4)].into_iter().collect());
        assert_eq!(Quorum::of(&logs, id(5), Index(2)), None);
    }

    #[test]
    fn entries_that_differ_from_the_leaders_conflict() {
        let follower = LogView { agrees: Index(1), ..view(4, &[1, 1, 1], 3, 1) };
        let conflicts: Vec<bool> = (1..=4).map(|index| follower.conflicts(Index(index))).collect();
        assert_eq!(conflicts, [false, true, true, false]);
    }
}

//! The replication status of one entry: which servers have it in memory or on disk, and whether they are a majority.

use super::views::LogView;
use raftglass_raft::{EntryId, Index, ServerId, ServerSet};

/// What a server has at the index of an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryPresence {
    OnDisk,
    /// The entry, but not yet on disk.
    InMemory,
    /// An entry of another term.
    Another,
    Nothing,
}

/// An entry, and what each server has at its index.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorum {
    /// The server in whose log the entry was selected.
    pub server: ServerId,
    pub entry: EntryId,
    pub holds: Vec<(ServerId, EntryPresence)>,
    /// How many disks have to hold it.
    pub majority: usize,
    /// The servers that know that it is committed.
    pub committed: ServerSet,
}

impl Quorum {
    /// `None` if the server has no entry at this index.
    #[must_use]
    pub fn of(logs: &[LogView], server: ServerId, index: Index) -> Option<Quorum> {
        let term = logs.iter().find(|view| view.id == server)?.log.get(index)?.term;
        let entry = EntryId { index, term };
        // An entry is known by its index and its term (Log Matching, Figure 3).
        let holds = |view: &LogView| match view.log.get(index) {
            None => EntryPresence::Nothing,
            Some(there) if there.term != term => EntryPresence::Another,
            Some(_) if view.on_disk.is_some_and(|last| index <= last) => EntryPresence::OnDisk,
            Some(_) => EntryPresence::InMemory,
        };
        let holds = logs.iter().map(|view| (view.id, holds(view))).collect();
        let has_it = |view: &LogView| view.log.get(index).is_some_and(|there| there.term == term);
        let committed = logs.iter().filter(|view| view.commit_index >= index && has_it(view));
        let (committed, majority) = (committed.map(|view| view.id).collect(), logs.len() / 2 + 1);
        Some(Quorum { server, entry, holds, majority, committed })
    }

    #[must_use]
    pub fn at(&self, server: ServerId) -> EntryPresence {
        let found = self.holds.iter().find(|(holder, _)| *holder == server);
        found.map_or(EntryPresence::Nothing, |(_, holds)| *holds)
    }

    #[must_use]
    pub fn holders(&self, what: EntryPresence) -> ServerSet {
        self.holds.iter().filter(|(_, holds)| *holds == what).map(|(server, _)| *server).collect()
    }

    /// Whether a majority of disks hold it.
    #[must_use]
    pub fn is_reached(&self) -> bool {
        self.holders(EntryPresence::OnDisk).len() >= self.majority
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::{Entry, Log, Term};

    fn id(number: u8) -> ServerId {
        ServerId::new(number).expect("a server")
    }

    fn view(number: u8, terms: &[u64], on_disk: u64, commit_index: u64) -> LogView {
        let log: Log = terms.iter().map(|term| Entry::noop(Term(*term))).collect();
        LogView {
            id: id(number),
            incarnation: 1,
            agrees: log.last_index(),
            log,
            commit_index: Index(commit_index),
            last_applied: Index(commit_index),
            on_disk: Some(Index(on_disk)),
            marks: None,
        }
    }

    #[test]
    fn a_quorum_is_counted_on_disks() {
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
        // At the same index S4 has an entry of its own, which nobody else has.
        let other = Quorum::of(&logs, id(4), Index(2)).expect("there is one");
        assert_eq!(other.holders(EntryPresence::OnDisk), [id(4)].into_iter().collect());
        assert_eq!(Quorum::of(&logs, id(5), Index(2)), None);
    }

    #[test]
    fn what_is_not_the_leaders_conflicts() {
        let follower = LogView { agrees: Index(1), ..view(4, &[1, 1, 1], 3, 1) };
        let conflicts: Vec<bool> = (1..=4).map(|index| follower.conflicts(Index(index))).collect();
        assert_eq!(conflicts, [false, true, true, false]);
    }
}

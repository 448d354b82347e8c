//! Times and servers at which each log entry of a run was proposed and first committed.
//!
//! Recent notifications cover only a short period, and keyframes cannot locate a commit: commitIndex is
//! volatile (Figure 2), so a restart between two keyframes hides it. Two timestamps per entry (16 bytes,
//! against about 450 in logs and disks) are therefore stored, in blocks that all clones share. They affect
//! neither the simulation nor its digests.

use super::block_list::BlockList;
use super::time::Micros;
use raftglass_raft::{EntryId, Index, Raft, Role, ServerId, Term};

/// The time and server at which a log entry was proposed or first committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Milestone {
    /// Virtual time of the proposal or commit.
    pub at: Micros,
    /// Server that proposed or committed the entry.
    pub by: ServerId,
}

/// Times and servers at which each log entry of a run was proposed and first committed.
#[derive(Clone, Debug, Default)]
pub(super) struct Milestones {
    /// Time and leader of each entry's proposal, in order of proposal.
    proposed: EntryTimes,
    /// Time and server of each entry's first commit, in log order from index 1 without gaps.
    committed: EntryTimes,
}

impl Milestones {
    /// Records the entries that a server proposed or committed at time `at`. `previous_last_index` is the end
    /// of its log before that step.
    pub(super) fn record(&mut self, raft: &Raft, previous_last_index: Index, at: Micros) {
        let (by, log) = (raft.id(), raft.log());
        // Only entries that a leader appends are new (Leader Append-Only, Figure 3); a follower's are copies.
        if log.last_index() > previous_last_index && matches!(raft.role(), Role::Leader(_)) {
            for index in indexes(previous_last_index.next(), log.last_index()) {
                self.proposed.record(EntryId { index, term: raft.term() }, Milestone { at, by });
            }
        }
        for index in indexes(self.committed_upto().next(), raft.commit_index()) {
            let term = log.term_at(index).unwrap_or_default();
            self.committed.record(EntryId { index, term }, Milestone { at, by });
        }
    }

    /// Returns when and by which leader an entry was appended, or `None` if no leader appended it in this
    /// run.
    pub(super) fn proposed(&self, entry: EntryId) -> Option<Milestone> {
        self.proposed.find(entry)
    }

    /// Returns when and on which server commitIndex first reached an entry, or `None` if it is not committed.
    pub(super) fn committed(&self, entry: EntryId) -> Option<Milestone> {
        if entry.index > self.committed_upto() { None } else { self.committed.find(entry) }
    }

    /// Returns the highest index that was ever committed.
    pub(super) fn committed_upto(&self) -> Index {
        Index(self.committed.times.len() as u64)
    }
}

fn indexes(from: Index, to: Index) -> impl Iterator<Item = Index> {
    (from.0..=to.0).map(Index)
}

/// Timestamps of entries in insertion order, with their IDs and servers run-length encoded.
#[derive(Clone, Debug, Default)]
struct EntryTimes {
    times: BlockList<Micros>,
    segments: BlockList<Segment>,
}

/// A run-length encoded sequence of consecutive log entries that one server proposed or committed, all with
/// the same term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Segment {
    term: Term,
    by: ServerId,
    first: Index,
    /// Index of the first entry's timestamp in `EntryTimes::times`.
    start: usize,
}

impl EntryTimes {
    fn record(&mut self, entry: EntryId, milestone: Milestone) {
        let count = self.times.len();
        let continues = self.segments.last().is_some_and(|segment| {
            (segment.term, segment.by) == (entry.term, milestone.by)
                && segment.first.0 + (count - segment.start) as u64 == entry.index.0
        });
        if !continues {
            let EntryId { term, index: first } = entry;
            self.segments.push(Segment { term, by: milestone.by, first, start: count });
        }
        self.times.push(milestone.at);
    }

    /// Returns the time and server recorded for an entry, if any. Searches linearly from the newest entries,
    /// since there is about one `Segment` per leader and most lookups are for recent entries.
    fn find(&self, entry: EntryId) -> Option<Milestone> {
        let mut end = self.times.len();
        for index in (0..self.segments.len()).rev() {
            let Segment { term, by, first, start } = *self.segments.get(index)?;
            let position = entry.index.0.checked_sub(first.0).and_then(|offset| {
                let position = start.checked_add(usize::try_from(offset).ok()?)?;
                (term == entry.term && position < end).then_some(position)
            });
            if let Some(at) = position.and_then(|position| self.times.get(position)) {
                return Some(Milestone { at: *at, by });
            }
            end = start;
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Outcome, Server, Setup, World};

    fn entry(term: u64, index: u64) -> EntryId {
        EntryId { term: Term(term), index: Index(index) }
    }

    fn milestone(at: u64, by: u8) -> Milestone {
        Milestone { at: Micros(at), by: ServerId::new(by).expect("a server") }
    }

    #[test]
    fn distinguishes_entries_of_concurrent_leaders() {
        let mut times = EntryTimes::default();
        for round in 0..100 {
            times.record(entry(1, 1 + round), milestone(10 * round, 1));
            times.record(entry(2, 50 + round), milestone(10 * round + 1, 2));
        }
        let before = times.clone();
        times.record(entry(2, 150), milestone(5_000, 2));
        assert_eq!(times.find(entry(1, 70)), Some(milestone(690, 1)));
        assert_eq!(times.find(entry(2, 70)), Some(milestone(201, 2)));
        assert_eq!(times.find(entry(2, 150)), Some(milestone(5_000, 2)));
        assert_eq!((before.find(entry(2, 150)), times.find(entry(1, 150))), (None, None));
        assert_eq!((times.find(entry(1, 0)), times.find(entry(2, 49))), (None, None));
    }

    #[test]
    fn consecutive_entries_share_one_segment() {
        let mut times = EntryTimes::default();
        (1..=1_000).for_each(|index| times.record(entry(3, index), milestone(7 * index, 4)));
        assert_eq!((times.segments.len(), times.times.len()), (1, 1_000));
        assert!((1..=1_000).all(|index| times.find(entry(3, index)) == Some(milestone(7 * index, 4))));
    }

    #[test]
    fn records_commit_by_a_later_leader() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let is_leader = |server: &&Server| matches!(server.raft().map(Raft::role), Some(Role::Leader(_)));
        let server = world.servers().find(is_leader).expect("a leader").id();
        let outcome = world
            .act(Action::Propose { server, command: "set x 5".into() })
            .expect("the server is the leader");
        let Outcome::Proposed { entry, .. } = outcome else { panic!("{outcome:?}") };
        let others = |world: &World| {
            let has = |one: &&Server| one.id() != server && one.disk().durable().log().contains(entry);
            world.servers().filter(has).count()
        };
        while others(&world) == 0 {
            world.step();
        }
        let proposed = world.proposed(entry).expect("the entry was proposed");
        assert_eq!((proposed.by, world.committed(entry)), (server, None));
        world.act(Action::Crash { server }).expect("the server is running");
        world.advance_to(Micros::from_millis(3_000));
        let committed = world.committed(entry).expect("the next leader has committed it");
        assert!(committed.by != server && committed.at > proposed.at);
        assert_eq!(world.proposed(entry), Some(proposed));
    }
}

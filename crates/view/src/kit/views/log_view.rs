//! The view model of a server's row in the logs panel.

use raftglass_raft::{EntryId, Index, Log, Raft, Role, ServerId, Term};
use raftglass_sim::{Server, World};

/// The leader's nextIndex and matchIndex for a follower.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Marks {
    pub next: Index,
    pub matched: Index,
}

/// How safe an entry is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryState {
    /// This server knows that it is committed.
    Committed,
    OnDisk,
    /// A crash of this server would lose it.
    InMemory,
    /// A trace does not show whether it is on disk.
    InLog,
}

#[derive(Clone, Debug)]
pub struct LogView {
    pub id: ServerId,
    /// How often the server has started: its disk may be edited between two starts.
    pub incarnation: u32,
    /// Shared with the server; for a stopped server, the log on its disk.
    pub log: Log,
    pub commit_index: Index,
    /// The last index on disk; `None` in a trace.
    pub on_disk: Option<Index>,
    pub last_applied: Index,
    /// Up to where it equals the leader's log; all of it without a leader.
    pub agrees: Index,
    /// `None` for the leader itself, and without a leader.
    pub marks: Option<Marks>,
}

impl PartialEq for LogView {
    /// The last entry stands for the log (Log Matching, Figure 3), so a comparison costs the same at any length.
    fn eq(&self, other: &LogView) -> bool {
        let key = |view: &LogView| {
            let marks = (view.commit_index, view.last_applied, view.marks);
            (view.id, view.incarnation, view.last(), view.on_disk, view.agrees, marks)
        };
        key(self) == key(other)
    }
}

impl LogView {
    /// `leader` is the cluster's leader, with whose log this one is compared.
    #[must_use]
    pub fn new(server: &Server, world: &World, leader: Option<ServerId>) -> LogView {
        let durable = server.disk().durable().log();
        let log = server.raft().map_or(durable, |raft| raft.log());
        let leading = leader.and_then(|leader| world.server(leader)?.raft());
        LogView {
            id: server.id(),
            incarnation: server.incarnation(),
            log: log.clone(),
            commit_index: server.raft().map_or(Index::ZERO, |raft| raft.commit_index()),
            last_applied: server.raft().map_or(Index::ZERO, |raft| raft.last_applied()),
            on_disk: Some(common_prefix(log, server.disk().durable_after_crash().log())),
            agrees: leading.map_or(log.last_index(), |leading| common_prefix(log, leading.log())),
            marks: leading
                .filter(|_| leader != Some(server.id()))
                .and_then(|leading| marks(leading, server.id())),
        }
    }

    #[must_use]
    pub fn last(&self) -> EntryId {
        self.log.last()
    }

    /// Whether the entry at `index` is not the leader's: it will be deleted, unless another leader comes.
    #[must_use]
    pub fn conflicts(&self, index: Index) -> bool {
        index > self.agrees && index <= self.last().index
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

/// `None` unless `raft` is a leader.
pub(super) fn marks(raft: &Raft, follower: ServerId) -> Option<Marks> {
    let Role::Leader(leader) = raft.role() else { return None };
    let progress = leader.progress(follower)?;
    Some(Marks { next: progress.next_index(), matched: progress.match_index() })
}

/// The last index up to which two logs are equal: where an index and its term are equal, so is everything before
/// (Log Matching).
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

/// The number of a term's colour: eight colours repeat, and term 0 has a ninth.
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

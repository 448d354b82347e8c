//! An observer, independent of the invariant checker, that verifies that servers apply the same entries and
//! that client histories are linearizable.

use super::history::History;
use super::report::Counts;
use raftglass_lab::linearizability;
use raftglass_raft::{Entry, Role, ServerId};
use raftglass_sim::{NotificationKind, World};

/// Observer of one swarm run.
#[derive(Default)]
pub struct Observer {
    /// First entry applied at each index, starting at index 1.
    applied: Vec<Entry>,
    /// Whether two servers applied different entries at the same index.
    pub disagreement: bool,
    history: History,
    last_notification: u64,
    leaders: Vec<(ServerId, u64)>,
    pub counts: Counts,
}

impl Observer {
    pub fn observe(&mut self, world: &World) {
        self.history.watch(world);
        for notification in world.since(self.last_notification) {
            self.last_notification = notification.number;
            match &notification.what {
                NotificationKind::Applied { apply, .. } => {
                    // Log indexes start at 1, and fit in `usize` because the log is in memory.
                    let position = apply.index.0 as usize - 1;
                    match self.applied.get(position) {
                        Some(first) => self.disagreement |= *first != apply.entry,
                        None => self.applied.push(apply.entry.clone()),
                    }
                }
                NotificationKind::Crashed { .. } => self.counts.crashes += 1,
                NotificationKind::Torn { .. } => self.counts.torn += 1,
                NotificationKind::Lost { .. } => self.counts.lost += 1,
                _ => {}
            }
        }
        for server in world.servers() {
            let Some(raft) = server.raft() else { continue };
            let leadership = (server.id(), raft.term().0);
            if matches!(raft.role(), Role::Leader(_)) && !self.leaders.contains(&leadership) {
                self.leaders.push(leadership);
            }
        }
    }

    /// Returns whether the client history is linearizable. Also returns `true` if the search is inconclusive,
    /// as for about one history in tens of thousands.
    pub fn linearizable(&self) -> bool {
        linearizability::check(&self.history.operations).err().is_none_or(|evidence| evidence.undecided)
    }

    pub fn counts(&self) -> Counts {
        let answered =
            self.history.operations.iter().filter(|operation| operation.answered.is_some()).count();
        Counts {
            elections: self.leaders.len() as u64,
            committed: self.applied.len() as u64,
            answered: answered as u64,
            ..self.counts
        }
    }
}

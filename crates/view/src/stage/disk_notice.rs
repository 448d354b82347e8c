//! The notice about the servers that could not start when a run was opened.

use raftglass_raft::ServerSet;
use raftglass_sim::World;
use raftglass_sim::facts::unreadable_disks;

/// A notice that lists the servers whose disks are missing or damaged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiskNotice {
    pub servers: ServerSet,
}

impl DiskNotice {
    /// Returns the notice for a run that has just opened, or `None` if all its disks can be read.
    #[must_use]
    pub fn of(world: &World) -> Option<DiskNotice> {
        let servers = unreadable_disks(world);
        (!servers.is_empty()).then_some(DiskNotice { servers })
    }

    /// Returns whether the notice is still true. Otherwise the page removes it.
    #[must_use]
    pub fn holds(&self, world: &World) -> bool {
        let unreadable = unreadable_disks(world);
        self.servers.iter().all(|server| unreadable.contains(server))
    }
}

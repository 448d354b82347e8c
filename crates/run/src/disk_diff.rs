//! Tracks the differences between stored disks and those of a running simulation.

use super::saved_run::FoundCells;
use raftglass_node::store::{Change, Storage};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{DiskChange, Server, World};
use std::sync::Arc;

/// The set of disk cells (key-value pairs on the servers' disks) that differ between storage and a simulated
/// cluster.
#[derive(Clone, Debug)]
pub struct DiskDiff {
    stored: FoundCells,
    /// Server and key of each disk cell (key-value pair) that differs, sorted.
    differing: Vec<(ServerId, String)>,
}

impl DiskDiff {
    /// Compares the disk contents read from storage with the simulated disks of `world`. Ignores servers that
    /// `world` does not have.
    #[must_use]
    pub fn new(stored: FoundCells, world: &World) -> DiskDiff {
        let mut diff = DiskDiff { stored, differing: Vec::new() };
        for server in world.servers() {
            for (key, value) in server.disk().cells().iter() {
                let cell = (server.id(), key.to_string());
                let equal = diff.stored.get(&cell).is_some_and(|stored| **stored == **value);
                diff.update_cell(cell, equal);
            }
        }
        let stored: Vec<(ServerId, String)> = diff.stored.keys().cloned().collect();
        for (server, key) in stored {
            let known = world.server(server);
            if known.is_some_and(|server| server.disk().cells().get(&key).is_none()) {
                diff.update_cell((server, key), false);
            }
        }
        diff
    }

    /// Updates the comparison after a change to a simulated disk.
    pub fn apply_change(&mut self, server: ServerId, change: &Change) {
        let (key, value) = match change {
            Change::Set { key, value } => (key, Some(value)),
            Change::Remove { key } => (key, None),
        };
        let cell = (server, key.to_string());
        let equal = match (self.stored.get(&cell), value) {
            (Some(stored), Some(value)) => **stored == **value,
            (None, None) => true,
            _ => false,
        };
        self.update_cell(cell, equal);
    }

    fn update_cell(&mut self, cell: (ServerId, String), equal: bool) {
        match (self.differing.binary_search(&cell), equal) {
            (Ok(index), true) => drop(self.differing.remove(index)),
            (Err(index), false) => self.differing.insert(index, cell),
            _ => {}
        }
    }

    /// Returns the changes that make the stored disks equal to those of `world`.
    pub fn changes_to_match(&self, world: &World) -> Vec<DiskChange> {
        let changes = self.differing.iter().map(|(server, key)| {
            let server = *server;
            let value = world.server(server).and_then(|server| server.disk().cells().get(key));
            let key = key.as_str().into();
            let change =
                value.map_or(Change::Remove { key: Arc::clone(&key) }, |value| Change::Set { key, value });
            DiskChange { server, change }
        });
        changes.collect()
    }

    /// Returns the disk contents that were read from storage.
    pub fn into_stored(self) -> FoundCells {
        self.stored
    }

    /// Returns whether the stored and simulated disks are equal.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.differing.is_empty()
    }

    /// Returns the servers whose simulated disk has data but whose stored disk is empty.
    #[must_use]
    pub fn lost_disks(&self, world: &World) -> ServerSet {
        let written = world.servers().filter(|server| !server.disk().cells().is_empty());
        let stored: ServerSet = self.stored.keys().map(|(server, _)| *server).collect();
        written.map(Server::id).filter(|server| !stored.contains(*server)).collect()
    }

    /// Iterates over the disk keys that differ, in sorted order. Yields the server, the key and the stored
    /// value, which is `None` if storage lacks the key.
    pub fn iter(&self) -> impl Iterator<Item = (ServerId, &str, Option<&str>)> {
        self.differing.iter().map(|cell| (cell.0, cell.1.as_str(), self.stored.get(cell).map(String::as_str)))
    }
}

//! A test observer that counts happenings, and checks that each disk's cells match its cached durable state.

use raftglass_node::store;
use raftglass_raft::{Decision, ServerId};
use raftglass_sim::{HappeningKind, World};

#[derive(Default)]
pub struct Observer {
    /// Seed of the run, for failure messages.
    seed: u64,
    last_happening: u64,
    pub count: Counts,
}

/// Numbers of happenings by kind, so that a test can verify that its faults occurred.
#[derive(Clone, Copy, Default, Debug)]
pub struct Counts {
    pub elections: u64,
    pub applied: u64,
    pub crashes: u64,
    pub torn: u64,
    pub lost: u64,
    pub full: u64,
    pub truncations: u64,
}

impl Observer {
    /// Creates an observer for the run with this seed.
    pub fn new(seed: u64) -> Observer {
        Observer { seed, ..Observer::default() }
    }

    pub fn observe(&mut self, world: &World) {
        for happening in world.since(self.last_happening) {
            assert_eq!(
                happening.number,
                self.last_happening + 1,
                "seed {}: a happening was skipped",
                self.seed
            );
            self.last_happening = happening.number;
            self.handle(world, &happening.what);
        }
        assert_eq!(world.violations(), [], "seed {}", self.seed);
    }

    fn handle(&mut self, world: &World, kind: &HappeningKind) {
        match kind {
            HappeningKind::Decided { decision: Decision::BecomeLeader { .. }, .. } => {
                self.count.elections += 1
            }
            HappeningKind::Decided { decision: Decision::Truncate { .. }, .. } => self.count.truncations += 1,
            HappeningKind::Started { server, .. } => self.assert_disk_consistent(world, *server),
            HappeningKind::Applied { .. } => self.count.applied += 1,
            HappeningKind::Durable { server, .. } => self.assert_disk_consistent(world, *server),
            HappeningKind::Torn { server, .. } => {
                self.count.torn += 1;
                self.assert_disk_consistent(world, *server);
            }
            HappeningKind::DiskFull { .. } => self.count.full += 1,
            HappeningKind::Crashed { .. } => self.count.crashes += 1,
            HappeningKind::Lost { .. } => self.count.lost += 1,
            _ => {}
        }
    }

    /// Asserts that a disk's cells decode to its cached durable state.
    fn assert_disk_consistent(&self, world: &World, server: ServerId) {
        let disk = world.server(server).unwrap().disk();
        assert_eq!(
            store::recover(disk.cells()).as_ref(),
            Ok(disk.durable()),
            "seed {}: disk of {server}",
            self.seed
        );
    }
}

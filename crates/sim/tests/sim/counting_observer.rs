//! A test observer that counts notifications, and checks that each disk's cells match its cached durable
//! state.

use raftglass_node::store;
use raftglass_raft::{Decision, ServerId};
use raftglass_sim::{NotificationKind, World};

#[derive(Default)]
pub struct Observer {
    /// Seed of the run, for failure messages.
    seed: u64,
    last_notification: u64,
    pub count: Counts,
}

/// Numbers of notifications by kind, so that a test can verify that its faults occurred.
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
        for notification in world.since(self.last_notification) {
            assert_eq!(
                notification.number,
                self.last_notification + 1,
                "seed {}: a notification was skipped",
                self.seed
            );
            self.last_notification = notification.number;
            self.handle(world, &notification.what);
        }
        assert_eq!(world.violations(), [], "seed {}", self.seed);
    }

    fn handle(&mut self, world: &World, kind: &NotificationKind) {
        match kind {
            NotificationKind::Decided { decision: Decision::BecomeLeader { .. }, .. } => {
                self.count.elections += 1
            }
            NotificationKind::Decided { decision: Decision::Truncate { .. }, .. } => {
                self.count.truncations += 1
            }
            NotificationKind::Started { server, .. } => self.assert_disk_consistent(world, *server),
            NotificationKind::Applied { .. } => self.count.applied += 1,
            NotificationKind::Durable { server, .. } => self.assert_disk_consistent(world, *server),
            NotificationKind::Torn { server, .. } => {
                self.count.torn += 1;
                self.assert_disk_consistent(world, *server);
            }
            NotificationKind::DiskFull { .. } => self.count.full += 1,
            NotificationKind::Crashed { .. } => self.count.crashes += 1,
            NotificationKind::Lost { .. } => self.count.lost += 1,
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

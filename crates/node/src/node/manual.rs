//! A host without a network and a clock.

use super::host::{Clock, Disk, Transport, Written};
use super::packet::Packet;
use crate::store::StorageError;
use raftglass_raft::{Durable, Timer, Write};
use std::time::Duration;

/// A host whose owner delivers the messages and lets time pass: for tests, and for several servers in one process.
#[derive(Clone, Debug)]
pub struct ManualHost<D> {
    /// Where term, vote and log are written.
    pub disk: D,
    /// The packets to deliver, the oldest first.
    pub sent: Vec<Packet>,
    /// The time.
    pub now: Duration,
    /// How long an election timer runs. Servers need different ones, or they split their votes for ever (§5.2).
    pub election_timeout: Duration,
    /// The time between heartbeats.
    pub heartbeat: Duration,
}

impl<D> ManualHost<D> {
    /// A host at time zero, with a heartbeat every 50 ms: election timeouts should be at least twice that.
    pub fn new(disk: D, election_timeout: Duration) -> ManualHost<D> {
        ManualHost {
            disk,
            sent: Vec::new(),
            now: Duration::ZERO,
            election_timeout,
            heartbeat: Duration::from_millis(50),
        }
    }
}

impl<D> Transport for ManualHost<D> {
    fn send(&mut self, packet: Packet) {
        self.sent.push(packet);
    }
}

impl<D: Disk> Disk for ManualHost<D> {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.disk.write(write)
    }

    fn check_start(&self, durable: &Durable) -> Result<(), StorageError> {
        self.disk.check_start(durable)
    }
}

impl<D> Clock for ManualHost<D> {
    fn now(&mut self) -> Duration {
        self.now
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        match timer {
            Timer::Election => self.election_timeout,
            Timer::Heartbeat => self.heartbeat,
        }
    }
}

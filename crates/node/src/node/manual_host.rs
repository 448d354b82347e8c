//! A manually driven host, without a real network or clock.

use super::host::{Clock, Disk, Transport, Written};
use super::packet::Packet;
use crate::store::StorageError;
use raftglass_raft::{Durable, Timer, Write};
use std::time::Duration;

/// A host whose owner delivers the packets and advances the time. Useful for tests, and for running several
/// servers in one process.
#[derive(Clone, Debug)]
pub struct ManualHost<D> {
    /// Storage for the term, vote and log.
    pub disk: D,
    /// Outgoing packets for the owner to deliver, oldest first.
    pub sent: Vec<Packet>,
    /// The current time, which the owner advances.
    pub now: Duration,
    /// The election timeout. Give each server a different one, or votes may split forever (§5.2).
    pub election_timeout: Duration,
    /// The heartbeat interval.
    pub heartbeat: Duration,
}

impl<D> ManualHost<D> {
    /// Creates a host at time zero with a heartbeat interval of 50 ms. `election_timeout` should be at least
    /// twice that.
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

//! A node's host with a disk thread and the real clock.

use super::disk_thread::DiskThread;
use super::time::{now, random_duration, random_number};
use crate::node::{Clock, Disk, Packet, Transport, Written};
use crate::store::StorageError;
use raftglass_raft::{Message, Timer, Write};
use std::ops::RangeInclusive;
use std::time::Duration;

pub(crate) struct Host<T> {
    pub(crate) transport: T,
    pub(crate) disk: DiskThread,
    pub(crate) election_timeout: RangeInclusive<Duration>,
    pub(crate) heartbeat: Duration,
}

impl<T: Transport> Transport for Host<T> {
    fn send(&mut self, packet: Packet) {
        self.transport.send(packet);
    }

    fn reply(&mut self, reply: Message, request: &Message, received_at: Duration) {
        self.transport.reply(reply, request, received_at);
    }

    fn largest_command(&self) -> usize {
        self.transport.largest_command()
    }
}

impl<T> Disk for Host<T> {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.disk.write(write.clone());
        Ok(Written::Later)
    }

    fn write_by_value(&mut self, write: Write) -> Result<Option<Write>, StorageError> {
        self.disk.write(write);
        Ok(None)
    }
}

impl<T> Clock for Host<T> {
    fn now(&mut self) -> Duration {
        now()
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        match timer {
            Timer::Heartbeat => self.heartbeat,
            Timer::Election => random_duration(&self.election_timeout),
        }
    }

    fn shortest_election_timeout(&mut self) -> Duration {
        *self.election_timeout.start()
    }

    fn random(&mut self) -> u64 {
        random_number()
    }
}

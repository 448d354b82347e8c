//! A node's host with the real clock, and a thread for any disk that may block.

use super::disk_thread::DiskThread;
use super::time::{now, random_duration, random_number};
use crate::node::{Clock, Disk, Packet, Transport, Written};
use crate::store::StorageError;
use raftglass_raft::{Message, Timer, Write};
use std::ops::RangeInclusive;
use std::time::Duration;

pub(crate) struct Host<T> {
    pub(crate) transport: T,
    pub(crate) disk: HostDisk,
    pub(crate) election_timeout: RangeInclusive<Duration>,
    pub(crate) heartbeat: Duration,
}

/// The way in which a host's writes reach its disk.
pub(crate) enum HostDisk {
    Thread(DiskThread),
    /// The event loop saves each write itself, so the function must never block.
    Direct(Box<Save>),
}

type Save = dyn FnMut(&Write) -> Result<(), StorageError> + Send;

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
        let is_durable = self.write_by_value(write.clone())?.is_some();
        Ok(if is_durable { Written::Now } else { Written::Later })
    }

    fn write_by_value(&mut self, write: Write) -> Result<Option<Write>, StorageError> {
        match &mut self.disk {
            HostDisk::Thread(thread) => {
                thread.write(write);
                Ok(None)
            }
            HostDisk::Direct(save) => {
                save(&write)?;
                Ok(Some(write))
            }
        }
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

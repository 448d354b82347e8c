//! The `Transport`, `Disk` and `Clock` implementations of the TCP server.

use super::disk::Disk;
use super::frames::MAX_FRAME_BYTES;
use super::observer::{NodeEvent, Watcher};
use super::peer_link::Link;
use super::settings::Settings;
use super::time::{now, random_duration, random_number};
use crate::node::{self, Clock, Packet, Transport, Written};
use crate::store::StorageError;
use raftglass_raft::{Message, ServerId, Timer, Write};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::time::Duration;

pub(super) struct Host {
    links: BTreeMap<ServerId, Link>,
    disk: Disk,
    election_timeout: RangeInclusive<Duration>,
    heartbeat: Duration,
    watcher: Option<Watcher>,
}

impl Host {
    pub(super) fn new(settings: &Settings, links: BTreeMap<ServerId, Link>, disk: Disk) -> Host {
        let (election_timeout, heartbeat) =
            (settings.election_timeout.clone(), settings.heartbeat_interval());
        Host { links, disk, election_timeout, heartbeat, watcher: settings.watcher.clone() }
    }
}

impl Transport for Host {
    fn send(&mut self, packet: Packet) {
        if let Some(link) = self.links.get(&packet.to()) {
            link.send(packet);
        }
    }

    fn reply(&mut self, reply: Message, request: &Message, received_at: Duration) {
        if let Some(Watcher(callback)) = &self.watcher {
            callback(NodeEvent::Answered { request, came: received_at, reply: &reply });
        }
        self.send(Packet::Raft(reply));
    }

    fn largest_command(&self) -> usize {
        MAX_FRAME_BYTES - 1024
    }
}

impl node::Disk for Host {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.disk.write(write.clone());
        Ok(Written::Later)
    }
}

impl Clock for Host {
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

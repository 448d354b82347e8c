//! The TCP server's `Transport`.

use super::frames::MAX_FRAME_BYTES;
use super::observer::{NodeEvent, Watcher};
use super::peer_link::Link;
use crate::node::{Packet, Transport};
use raftglass_raft::{Message, ServerId};
use std::collections::BTreeMap;
use std::time::Duration;

/// Maximum size of a command in bytes. The rest of a frame is for its request tag and its message.
pub(super) const MAX_COMMAND_BYTES: usize = MAX_FRAME_BYTES - 1024;

pub(super) struct TcpTransport {
    pub(super) links: BTreeMap<ServerId, Link>,
    pub(super) watcher: Option<Watcher>,
}

impl Transport for TcpTransport {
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
        MAX_COMMAND_BYTES
    }
}

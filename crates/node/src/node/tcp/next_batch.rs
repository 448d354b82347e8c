//! Collects the TCP clients' commands into batches, each of which costs one write and one round of messages.

use crate::node::{Clock, Disk, Node, Service, Transport};
use raftglass_raft::EntryId;

/// The commands that have not been proposed yet, each with its client.
pub(super) struct NextBatch<C> {
    commands: Vec<(Vec<u8>, C)>,
    /// The last entry of the previous batch. The log's last entry would not do: a busy handle keeps adding new ones.
    previous: Option<EntryId>,
}

impl<C> NextBatch<C> {
    pub(super) fn new() -> NextBatch<C> {
        NextBatch { commands: Vec::new(), previous: None }
    }

    pub(super) fn push(&mut self, command: Vec<u8>, client: C) {
        self.commands.push((command, client));
    }

    /// Proposes the commands, unless the leader is still storing the previous batch. Its disk could not begin to
    /// write them yet, so they wait for others to share that write with.
    pub(super) fn propose_if_due<H: Transport + Disk + Clock, S: Service>(
        &mut self,
        node: &mut Node<H, S, C>,
    ) {
        let is_storing = self.previous.is_some_and(|entry| node.is_storing(entry));
        // A refusal never waits, which also limits the size of the batch.
        if is_storing && node.can_propose() && self.commands.len() <= node.room().commands {
            return;
        }
        self.propose(node);
    }

    /// Proposes the commands now.
    pub(super) fn propose<H: Transport + Disk + Clock, S: Service>(&mut self, node: &mut Node<H, S, C>) {
        while !self.commands.is_empty() {
            let room = node.room();
            let mut count = 0;
            let mut bytes = 0;
            for (command, _) in self.commands.iter().take(room.commands) {
                count += 1;
                bytes += command.len();
                if bytes > room.bytes {
                    break;
                }
            }
            // Without room, the node refuses one command at a time.
            if let Some(last) = node.propose_all(self.commands.drain(..count.max(1))) {
                self.previous = Some(last);
            }
        }
    }
}

#[cfg(test)]
mod tests;

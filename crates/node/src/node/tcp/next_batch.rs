//! Collects the TCP clients' commands into batches, each of which costs one write and one round of messages.

use crate::node::{Clock, Disk, Node, Service, Transport};
use crate::runtime::lock;
use raftglass_raft::EntryId;
use std::mem;
use std::sync::{Arc, Mutex, Weak};

/// Number of waiting commands above which each further one wakes the event loop. The loop then refuses the excess, or,
/// if it is blocked, its full queue stops the connections.
const MAX_WAITING_COMMANDS: usize = 1024;

/// Number of uncommitted entries from which new commands wait for the previous batch. Under a lighter load, waiting saves
/// few messages, and the followers' disks would be idle until the next batch reaches them.
const MIN_UNCOMMITTED_TO_WAIT: u64 = 16;

/// Commands, each with its client.
type Commands<C> = Vec<(Vec<u8>, C)>;

/// The commands that have not been proposed yet. Dropping it drops their clients.
pub(super) struct NextBatch<C> {
    commands: Arc<Mutex<Commands<C>>>,
    /// The last entry of the previous batch. The log's last entry would not do: a busy handle keeps adding new ones.
    previous: Option<EntryId>,
}

/// Adds commands to a [`NextBatch`] from other threads.
pub(super) struct BatchSender<C>(Weak<Mutex<Commands<C>>>);

impl<C> BatchSender<C> {
    /// Adds a command, or drops its client if the batch has been dropped. Returns whether the caller must wake the event
    /// loop, which is unnecessary if an earlier command of the batch has done so.
    #[must_use]
    pub(super) fn push(&self, command: Vec<u8>, client: C) -> bool {
        let Some(commands) = self.0.upgrade() else { return false };
        let mut commands = lock(&commands);
        commands.push((command, client));
        commands.len() == 1 || commands.len() > MAX_WAITING_COMMANDS
    }
}

impl<C> NextBatch<C> {
    pub(super) fn new() -> NextBatch<C> {
        NextBatch { commands: Arc::default(), previous: None }
    }

    pub(super) fn sender(&self) -> BatchSender<C> {
        BatchSender(Arc::downgrade(&self.commands))
    }

    /// Removes and returns the commands.
    pub(super) fn take(&self) -> Commands<C> {
        mem::take(&mut lock(&self.commands))
    }

    /// Proposes the commands, unless a loaded leader is still storing the previous batch. Its disk could not begin
    /// to write them yet, so they wait for others to share that write with.
    pub(super) fn propose_if_due<H: Transport + Disk + Clock, S: Service>(
        &mut self,
        node: &mut Node<H, S, impl From<C>>,
    ) {
        let uncommitted = node.raft().log().last_index().0.saturating_sub(node.raft().commit_index().0);
        let may_wait = uncommitted >= MIN_UNCOMMITTED_TO_WAIT
            && self.previous.is_some_and(|entry| node.is_storing(entry));
        // Commands that would be refused do not wait, which also limits the size of the batch.
        if may_wait && node.can_propose() && lock(&self.commands).len() <= node.room().commands {
            return;
        }
        self.propose(node);
    }

    /// Proposes the commands now.
    pub(super) fn propose<H: Transport + Disk + Clock, S: Service>(
        &mut self,
        node: &mut Node<H, S, impl From<C>>,
    ) {
        let mut commands = self.take();
        while !commands.is_empty() {
            let room = node.room();
            let mut count = 0;
            let mut bytes = 0;
            for (command, _) in commands.iter().take(room.commands) {
                count += 1;
                bytes += command.len();
                if bytes > room.bytes {
                    break;
                }
            }
            // Without room, the node refuses one command at a time.
            let batch = commands.drain(..count.max(1)).map(|(command, client)| (command, client.into()));
            if let Some(last) = node.propose_all(batch) {
                self.previous = Some(last);
            }
        }
    }
}

#[cfg(test)]
mod tests;

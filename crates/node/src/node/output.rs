//! Executes the algorithm's output on a node's disk, transport, timers and service.

use super::{Clock, Disk, Effects, Node, Packet, Request, Service, Transport, execute_output};
use crate::store::StorageError;
use raftglass_raft::{Apply, EntryId, Gated, Passage, ReadOutcome, Timer, TimerChange, Write};
use std::mem;

/// Merges `writes` in place into one write with the final state and the lowest changed log index. This is
/// safe because a held message waits for certain contents of the disk, not for an individual write.
#[doc(hidden)]
pub fn merge_writes(writes: &mut Vec<Write>) {
    let Some(changed_from) = writes.iter().map(|write| write.changed_from).min() else { return };
    writes.drain(..writes.len() - 1);
    writes[0].changed_from = changed_from;
}

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    /// Executes the algorithm's output, with at most one disk write. A write that completes synchronously may
    /// produce more output, but a further write waits for the next iteration of the event loop.
    pub(super) fn execute_output(&mut self) -> Result<(), StorageError> {
        loop {
            merge_writes(&mut self.output.writes);
            let mut output = mem::take(&mut self.output);
            execute_output(&mut output, self)?;
            self.output = output;
            if !mem::take(&mut self.has_unreported_write) {
                return Ok(());
            }
            self.raft.written(&self.durable, &mut self.output);
            if !self.output.writes.is_empty() {
                return Ok(());
            }
        }
    }

    /// Moves the algorithm's outgoing messages to `self.pending_messages`. `request`, the message just
    /// received, is attached to the one that replies to it.
    pub(super) fn queue_messages(&mut self, mut request: Option<Request>) {
        for gated in self.output.messages.drain(..) {
            let message = gated.message();
            let is_answered =
                |request: &mut Request| request.message.from == message.to && !message.kind().is_request();
            let request = request.take_if(is_answered);
            self.pending_messages.push((gated, request));
        }
    }
}

impl<H: Transport + Disk + Clock, S: Service, C> Effects for Node<H, S, C> {
    type Error = StorageError;

    fn change_timer(&mut self, change: TimerChange) {
        match change {
            TimerChange::Armed { timer, .. } => {
                let now = self.now();
                if timer == Timer::Election {
                    self.election_timer_started = now;
                }
                self.timers.insert(timer, now.saturating_add(self.host.timeout(timer)));
            }
            TimerChange::Stopped { timer } => {
                self.timers.remove(&timer);
            }
        }
    }

    fn write(&mut self, write: Write) -> Result<(), StorageError> {
        if let Some(write) = self.host.write_by_value(write)? {
            self.durable.complete(&write);
            self.has_unreported_write = true;
            self.checked_messages = 0;
        }
        Ok(())
    }

    /// Sends each message whose state is durable, and holds the others: "Updated on stable storage before
    /// responding to RPCs" (Figure 2).
    fn send(&mut self, messages: impl Iterator<Item = Gated>) {
        self.pending_messages.extend(messages.map(|gated| (gated, None)));
        for (gated, request) in self.pending_messages.split_off(self.checked_messages) {
            match (gated.release(&self.durable), request) {
                (Ok(message), None) => self.host.send(Packet::Raft(message)),
                (Ok(reply), Some(request)) => self.host.reply(reply, &request.message, request.received_at),
                (Err((Passage::Never, _)), _) => {}
                (Err((_, gated)), request) => self.pending_messages.push((gated, request)),
            }
        }
        self.checked_messages = self.pending_messages.len();
    }

    fn apply(&mut self, apply: Apply) {
        if apply.index <= self.resumed {
            return self.service.recall(&apply);
        }
        let answer = self.service.apply(&apply);
        self.clients.on_applied(EntryId { index: apply.index, term: apply.entry.term }, answer);
    }

    fn answer_read(&mut self, read: ReadOutcome) {
        self.on_read_outcome(&read);
    }
}

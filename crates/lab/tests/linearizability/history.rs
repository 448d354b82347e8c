//! Collects the client history of a simulated cluster while it runs.

use raftglass_lab::linearizability::Operation;
use raftglass_node::kv::{Answer, Command, RequestTag};
use raftglass_raft::{EntryId, ServerId};
use raftglass_sim::{ClientStep, NotificationKind, World};

/// The operations of all clients, both those that retry and those that propose once.
#[derive(Default)]
pub struct History {
    /// Operations in invocation order. Times are the sequence numbers of notifications.
    pub operations: Vec<Operation>,
    /// Unanswered requests, each with the index of its operation.
    pending: Vec<(PendingKey, usize)>,
    last_notification: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum PendingKey {
    Client(RequestTag),
    Proposed(ServerId, EntryId),
}

impl History {
    /// Processes the notifications since the last call. Must be called after each event and action.
    pub fn watch(&mut self, world: &World) {
        for notification in world.since(self.last_notification) {
            self.last_notification = notification.number;
            match &notification.what {
                NotificationKind::Client { tag, step } => self.step(*tag, step),
                NotificationKind::Proposed { request, server, entry } => {
                    let newest = world.requests().iter().rfind(|kept| kept.id == *request).unwrap();
                    self.begin(PendingKey::Proposed(*server, *entry), 0, &newest.command);
                }
                NotificationKind::Applied { server, apply, answer: Some(answer) } => {
                    let entry = EntryId { term: apply.entry.term, index: apply.index };
                    self.end(PendingKey::Proposed(*server, entry), answer);
                }
                _ => {}
            }
        }
    }

    fn step(&mut self, tag: RequestTag, step: &ClientStep) {
        match step {
            ClientStep::Began { command } => self.begin(PendingKey::Client(tag), tag.client.0, command),
            ClientStep::Answered { answer } => self.end(PendingKey::Client(tag), answer),
            ClientStep::Asks { .. } | ClientStep::Taken { .. } | ClientStep::GaveUp { .. } => {}
        }
    }

    fn begin(&mut self, key: PendingKey, client: u64, command: &str) {
        let command: Command = command.parse().expect("clients send valid commands");
        self.pending.push((key, self.operations.len()));
        self.operations.push(Operation { client, command, invoked: self.last_notification, answered: None });
    }

    /// Records a response. Only the first counts, because a restarted server applies its log again.
    fn end(&mut self, key: PendingKey, answer: &Answer) {
        if let Some(index) = self.pending.iter().position(|(other, _)| *other == key) {
            let (_, number) = self.pending.swap_remove(index);
            self.operations[number].answered = Some((self.last_notification, answer.clone()));
        }
    }
}

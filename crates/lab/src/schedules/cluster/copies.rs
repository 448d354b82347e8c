//! Estimates from the answers alone which servers hold a command, and notices commits and elections that too few
//! servers support. The estimates aim the faults; no verdict depends on them.

use super::SteppedCluster;
use crate::schedules::step::StepRecord;
use raftglass_raft::{ServerId, ServerSet};
use std::collections::BTreeMap;

/// The proposals and saves of a run. Events are identified by their numbers.
#[derive(Default)]
pub(super) struct Copies {
    /// The event in which each command was proposed.
    proposals: BTreeMap<String, u64>,
    /// The latest command of each server.
    latest: BTreeMap<ServerId, String>,
    /// The latest event in which each server saved anything.
    saves: BTreeMap<ServerId, u64>,
    /// Whether a command has been seen as a plain string on a disk.
    is_plain_on_disk: bool,
    /// Whether a command has been seen as a plain string in a message.
    is_plain_in_messages: bool,
}

impl Copies {
    /// Returns the number of commands so far.
    pub(super) fn commands(&self) -> u64 {
        self.proposals.len() as u64
    }

    /// Returns a new command, which `server` is given after the event `event`.
    pub(super) fn new_command(&mut self, server: ServerId, event: u64) -> String {
        let command = format!("c{}", self.commands() + 1);
        self.proposals.insert(command.clone(), event);
        self.latest.insert(server, command.clone());
        command
    }
}

impl SteppedCluster {
    /// Records the latest answer of `server`, whose messages begin at the index `sent`.
    pub(super) fn track_copies(&mut self, server: ServerId, has_saved: bool, sent: usize) {
        let Copies { latest, saves, is_plain_on_disk, is_plain_in_messages, .. } = &mut self.copies;
        saves.extend(has_saved.then_some((server, self.events)));
        for command in latest.values() {
            *is_plain_on_disk = *is_plain_on_disk || has_saved && self.servers.has_saved(server, command);
            *is_plain_in_messages =
                *is_plain_in_messages || self.messages[sent..].iter().any(|message| message.has(command));
        }
    }

    /// Returns the latest command that `server` was given.
    pub(crate) fn latest_command(&self, server: ServerId) -> Option<&str> {
        self.copies.latest.get(&server).map(String::as_str)
    }

    pub(crate) fn sends_plain_commands(&self) -> bool {
        self.copies.is_plain_in_messages
    }

    /// Returns whether `server` may have saved `command`, or, if these servers save nothing, may have received it.
    pub(crate) fn may_hold(&self, server: ServerId, command: &str) -> bool {
        let Copies { proposals, saves, is_plain_on_disk, .. } = &self.copies;
        if *is_plain_on_disk {
            return self.servers.has_saved(server, command);
        }
        let latest = if saves.is_empty() {
            Some(&self.states[server.position()].last_event)
        } else {
            saves.get(&server)
        };
        latest > proposals.get(command)
    }

    /// Returns the servers that lack the last command that any server has applied.
    pub(crate) fn lacking_commit(&self) -> ServerSet {
        let command = self.safety.command_at(self.safety.highest_index());
        let command = command.and_then(|command| std::str::from_utf8(command).ok());
        self.members()
            .iter()
            .filter(|server| command.is_some_and(|command| !self.may_hold(*server, command)))
            .collect()
    }

    /// Returns whether a step has left a commit on a minority of the disks, or has made a leader that lacks a commit
    /// or has heard from no majority.
    pub(super) fn is_suspicious(&self, record: &StepRecord) -> bool {
        if !record.saved && !record.became_leader && record.applied.is_empty() {
            return false;
        }
        let (members, lacking, server) = (self.members(), self.lacking_commit(), record.server);
        let is_latest = members.iter().all(|other| self.term(other) <= self.term(server));
        let supporters = self.states[server.position()].heard.len() + 1;
        members.len() - lacking.len() < members.majority()
            || record.became_leader
                && (is_latest && lacking.contains(server) || supporters < members.majority())
    }
}

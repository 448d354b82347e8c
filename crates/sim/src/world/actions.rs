//! Execution of actions. Each is validated first, so that a rejected action changes nothing.

use super::World;
use crate::action::{Action, ActionError, Outcome};
use crate::client_history::{EventKind, Origin};
use crate::digest::DigestInput;
use crate::network::LossReason;
use crate::notification::NotificationKind;
use crate::place::Placed;
use crate::request::WhyUnknown;
use crate::server::{Running, Server, StopReason};
use crate::wasm_preallocation::reserve_memory;
use raftglass_raft::{Index, Refusal, ServerId};
use std::sync::Arc;

/// Bytes that identify each kind of action in the incremental hash of the run.
#[derive(Clone, Copy)]
#[repr(u8)]
pub(super) enum DigestTag {
    Proposed = 64,
    Torn,
    Reloaded,
    Disconnected,
    Connected,
    Cells,
    Filled,
    Freed,
    Cut,
    Healed,
    HealedAll,
    Partitioned,
    SlowLink,
    Duplicated,
    Held,
    Released,
    Paused,
    Resumed,
    Frozen,
    Thawed,
    TimerSet,
    Failing,
    LyingStarted,
    LyingStopped,
    SlowDisk,
    DialChanged,
    Transferred,
    ReadAccepted,
}

impl World {
    /// Applies an action at the current virtual time, and records it for replay.
    ///
    /// # Errors
    /// Returns [`ActionError`] if the action is not possible in the current state. The cluster and its record
    /// are then unchanged.
    pub fn act(&mut self, action: Action) -> Result<Outcome, ActionError> {
        self.notifications.begin(self.events, self.now);
        self.begin_check();
        let outcome = self.execute_action(&action)?;
        self.digest_state.finish_step();
        self.check_invariants();
        self.collect_disk_changes();
        self.record.append(Placed { at: self.now, after: self.events, action });
        self.version += 1;
        reserve_memory();
        Ok(outcome)
    }

    fn execute_action(&mut self, action: &Action) -> Result<Outcome, ActionError> {
        let done = |()| Outcome::Done;
        match action {
            Action::Propose { server, command } => return self.propose(*server, command),
            Action::Timeout { server } => return self.time_out(*server).map(done),
            Action::Crash { server } => return self.crash(*server).map(done),
            Action::Restart { server } => return self.restart(*server),
            Action::Reload { server } => return self.crash(*server).map(|()| self.boot(*server)),
            Action::ReloadAll => {
                self.reload_all();
                return Ok(Outcome::Done);
            }
            Action::Drop { message } => return self.drop_message(*message).map(done),
            Action::Disconnect { server } => return self.disconnect(*server).map(done),
            Action::Connect { server } => return self.connect(*server).map(done),
            Action::SetCell { server, key, value } => {
                return self.set_cell(*server, key, value.as_deref()).map(done);
            }
            Action::Wipe { server } => return self.wipe(*server).map(done),
            Action::Repair { server } => return self.repair(*server).map(done),
            Action::FillDisk { server } => return self.fill_disk(*server).map(done),
            Action::FreeDisk { server } => return self.free_disk(*server).map(done),
            Action::Ask { client, command } | Action::AskAny { client, command } => {
                check_length(command)?;
                return self.ask(*client, command.clone(), None, matches!(action, Action::AskAny { .. }));
            }
            Action::AskRead { client, key } => return self.ask_read(*client, key),
            Action::Transfer { server, to } => return self.transfer(*server, *to).map(done),
            Action::Read { server, key } => return self.read(*server, key),
            // The remaining actions are reported as `NotificationKind::Done`.
            Action::Cut { from, to } => self.cut_link((*from, *to)),
            Action::Heal { from, to } => self.heal_link((*from, *to)),
            Action::HealAll => self.heal_all(),
            Action::Partition { groups } => self.partition(groups),
            Action::SlowLink { from, to, extra } => self.slow_link((*from, *to), *extra),
            Action::Duplicate { message } => self.duplicate(*message),
            Action::Hold { message } => self.hold(*message),
            Action::Release { message } => self.release(*message),
            Action::Pause { server } => self.pause(*server),
            Action::Resume { server } => self.resume(*server),
            Action::Freeze { server } => self.freeze(*server),
            Action::Thaw { server } => self.thaw(*server),
            Action::SetTimer { server, after } => self.set_timer(*server, *after),
            Action::FailDisk { server } => self.fail_disk(*server),
            Action::Lie { server } => self.set_lying(*server, true),
            Action::Sync { server } => self.set_lying(*server, false),
            Action::SlowDisk { server, extra } => self.slow_disk(*server, *extra),
            Action::Turn { dial } => self.set_dial(*dial),
        }?;
        self.notifications.add(NotificationKind::Done(Arc::new(action.clone())));
        Ok(Outcome::Done)
    }

    fn propose(&mut self, id: ServerId, command: &str) -> Result<Outcome, ActionError> {
        self.require_unpaused(id)?;
        check_length(command)?;
        let entry = self
            .step_server(id, |raft, output| raft.propose(command.as_bytes(), output))
            .ok_or(ActionError::Stopped { server: id })?
            .map_err(|refusal| refusal_to_error(id, refusal))?;
        let request = self.requests.add(id, command.to_owned(), self.now, entry);
        self.digest_state.input().tag(DigestTag::Proposed as u8).server(id).bytes(command.as_bytes());
        self.record_client_event(
            Origin::Proposal(request),
            id,
            Some(entry),
            EventKind::Sent { command: command.to_owned() },
        );
        self.notifications.add(NotificationKind::Proposed { request, server: id, entry });
        Ok(Outcome::Proposed { request, entry })
    }

    fn transfer(&mut self, id: ServerId, to: ServerId) -> Result<(), ActionError> {
        self.require_unpaused(id)?;
        self.step_server(id, |raft, output| raft.transfer_leadership(to, output))
            .ok_or(ActionError::Stopped { server: id })?
            .map_err(|refusal| refusal_to_error(id, refusal))?;
        self.digest_state.input().tag(DigestTag::Transferred as u8).direction((id, to));
        Ok(())
    }

    fn time_out(&mut self, id: ServerId) -> Result<(), ActionError> {
        let timer = self.require_unpaused(id)?.role_timer();
        self.fire(id, timer);
        Ok(())
    }

    fn crash(&mut self, id: ServerId) -> Result<(), ActionError> {
        self.require_running(id)?;
        self.notifications.add(NotificationKind::Crashed { server: id });
        self.stop(id, StopReason::Crashed);
        Ok(())
    }

    /// Stops a running server: interrupts its write in progress, and abandons its pending requests.
    pub(super) fn stop(&mut self, id: ServerId, reason: StopReason) {
        let Some(mut running) = self.shut_down(id, reason) else { return };
        self.requests.abandon(id, WhyUnknown::ServerStopped, self.now);
        let Some(server) = self.server_mut(id) else { return };
        let (torn, events) = server.disk.crash(&mut running.generator);
        let name = server.disk.durable().id();
        if let Some(invariants) = &mut self.invariants {
            invariants.on_disk_change(id, Index::ZERO);
        }
        for key in events {
            self.queue.cancel(key);
        }
        self.digest_state.input().tag(DigestTag::Torn as u8).server(id).durable_id(name);
        if let Some(name) = torn {
            self.notifications.add(NotificationKind::Torn { server: id, name });
        }
    }

    fn restart(&mut self, id: ServerId) -> Result<Outcome, ActionError> {
        self.require_stopped(id)?;
        Ok(self.boot(id))
    }

    fn reload_all(&mut self) {
        self.notifications.add(NotificationKind::Reloaded);
        self.digest_state.input().tag(DigestTag::Reloaded as u8);
        self.reload_clients();
        for message in self.network.ids() {
            self.remove_message(message, LossReason::Reloaded);
        }
        for id in self.members().iter() {
            if self.shut_down(id, StopReason::Crashed).is_some() {
                self.requests.abandon(id, WhyUnknown::Reloaded, self.now);
                self.discard_writes(id);
                self.boot(id);
            }
        }
    }

    fn discard_writes(&mut self, id: ServerId) {
        let Some(server) = self.server_mut(id) else { return };
        let (events, is_lying) = (server.disk.discard_pending(), server.disk.cells_after_crash().is_some());
        if let Some(invariants) = self.invariants.as_mut().filter(|_| is_lying) {
            invariants.on_disk_change(id, Index::ZERO);
        }
        for key in events {
            self.queue.cancel(key);
        }
    }

    pub(super) fn record_change(&mut self, id: ServerId, tag: DigestTag, kind: NotificationKind) {
        self.digest_server_action(id, tag);
        self.notifications.add(kind);
    }

    /// Increments a server's change counter, and adds the action `tag` on that server to the incremental hash
    /// of the run. Returns the hash input, for appending further data.
    pub(super) fn digest_server_action(&mut self, id: ServerId, tag: DigestTag) -> &mut DigestInput {
        if let Some(server) = self.server_mut(id) {
            server.version += 1;
        }
        self.digest_state.input().tag(tag as u8).server(id)
    }

    pub(super) fn require_server(&mut self, id: ServerId) -> Result<&mut Server, ActionError> {
        self.server_mut(id).ok_or(ActionError::NoSuchServer { server: id })
    }

    pub(super) fn require_stopped(&mut self, id: ServerId) -> Result<&mut Server, ActionError> {
        let server = self.require_server(id)?;
        if server.running().is_some() { Err(ActionError::Running { server: id }) } else { Ok(server) }
    }

    pub(super) fn require_running(&mut self, id: ServerId) -> Result<&mut Running, ActionError> {
        self.require_server(id)?.running_mut().ok_or(ActionError::Stopped { server: id })
    }

    /// Returns the state of a server, or an error unless it is running and not paused.
    pub(super) fn require_unpaused(&mut self, id: ServerId) -> Result<&mut Running, ActionError> {
        let running = self.require_running(id)?;
        if running.paused.is_some() { Err(ActionError::Paused { server: id }) } else { Ok(running) }
    }
}

/// Checks the length of a command, or of a key to read.
pub(super) fn check_length(text: &str) -> Result<(), ActionError> {
    if text.len() > Action::MAX_COMMAND_BYTES {
        Err(ActionError::CommandTooLong { bytes: text.len() })
    } else {
        Ok(())
    }
}

fn refusal_to_error(id: ServerId, refusal: Refusal) -> ActionError {
    match refusal {
        Refusal::NotLeader { leader } => ActionError::NotLeader { server: id, leader },
        Refusal::HandingOver { to } => ActionError::HandingOver { server: id, to },
        Refusal::NotAPeer { server } => ActionError::NotAPeer { server },
        // An action has exactly one command, so only `TooManyUncommitted` is left.
        _ => ActionError::Busy { server: id },
    }
}

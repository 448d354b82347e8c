//! Reads without a log entry (§8), sent directly to a server or by a client that retries.

use super::actions::{DigestTag, check_length};
use super::{World, effects};
use crate::action::{ActionError, Outcome};
use crate::client::{ClientMessageBody, LegOutcome, PendingRead};
use crate::client_history::{EventKind, Origin};
use crate::read::ReadResult;
use raftglass_node::kv::{Answer, ClientId, Command, RequestTag};
use raftglass_raft::{ReadId, ReadOutcome, Role, ServerId};

impl World {
    pub(super) fn read(&mut self, id: ServerId, key: &str) -> Result<Outcome, ActionError> {
        let leader = self.require_unpaused(id)?.raft.leader();
        if !self.accepts_reads(id) {
            return Err(ActionError::NotLeader { server: id, leader });
        }
        let command = read_command(key)?;
        let read = self.reads.add(id, key.to_owned(), self.now);
        self.digest_state.input().tag(DigestTag::ReadAccepted as u8).server(id).bytes(key.as_bytes());
        self.record_client_event(Origin::Read(read), id, None, EventKind::Sent { command });
        self.start_read(id, read);
        Ok(Outcome::Reading { read })
    }

    pub(super) fn ask_read(&mut self, client: ClientId, key: &str) -> Result<Outcome, ActionError> {
        self.ask(client, read_command(key)?, Some(key.to_owned()), true)
    }

    /// Handles a client's read on a server that accepts reads.
    pub(super) fn on_client_read(&mut self, leg: (RequestTag, ServerId, u32), key: String) {
        let ((tag, server, attempt), read) = (leg, self.reads.reserve_id());
        self.clients.pending_reads.push(PendingRead { read, server, tag, attempt, key });
        self.clients.journeys.set_outcome(leg, LegOutcome::Confirming);
        self.start_read(server, read);
    }

    pub(super) fn accepts_reads(&self, id: ServerId) -> bool {
        let raft = self.server(id).and_then(|server| server.raft());
        raft.is_some_and(|raft| self.setup().clients.local_reads || matches!(raft.role(), Role::Leader(_)))
    }

    fn start_read(&mut self, id: ServerId, read: ReadId) {
        if self.setup().clients.local_reads {
            let index = self.server(id).and_then(|server| server.kv()).map(|kv| kv.last_applied());
            self.answer_read(id, ReadOutcome { read, index });
        } else {
            // A leader accepts every read.
            let _ = self.step_server(id, |raft, output| raft.read(read, output));
        }
    }

    /// Completes a pending read with the key's value, or marks it as lost.
    pub(super) fn answer_read(&mut self, id: ServerId, outcome: ReadOutcome) {
        let at = self.now;
        self.digest_state.input().tag(effects::DigestTag::Read as u8).number(outcome.read.0);
        let kv = self.servers.get(id.position()).and_then(|server| server.kv());
        let served = |key: &str| Some((outcome.index?, kv?.get(key).map(str::to_owned)));
        let answer = |value: Option<String>| value.map_or(Answer::NotFound, Answer::Value);
        let pending_reads = &mut self.clients.pending_reads;
        if let Some(number) = pending_reads.iter().position(|pending| pending.read == outcome.read) {
            let PendingRead { tag, attempt, key, .. } = pending_reads.remove(number);
            let (body, leg) = match served(&key) {
                Some((index, value)) => {
                    (ClientMessageBody::Answer(answer(value)), LegOutcome::Read { index })
                }
                None => {
                    (ClientMessageBody::NotLeader { leader: None }, LegOutcome::Redirected { leader: None })
                }
            };
            self.clients.journeys.set_outcome((tag, id, attempt), leg);
            self.send_client_message(tag, attempt, id, body);
        } else if let Some(read) = self.reads.get_mut(outcome.read) {
            let Some((index, value)) = served(&read.key) else {
                read.result = ReadResult::Lost { at };
                return;
            };
            read.result = ReadResult::Answered { value: value.clone(), index, at };
            self.record_client_event(
                Origin::Read(outcome.read),
                id,
                None,
                EventKind::Answered(answer(value)),
            );
        }
    }
}

/// Returns the command that has the same answer as a read of `key`.
fn read_command(key: &str) -> Result<String, ActionError> {
    check_length(key)?;
    Ok(Command::Get { key: key.to_owned() }.to_string())
}

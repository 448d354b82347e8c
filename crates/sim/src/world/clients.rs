//! Client requests, retries and redirects in the simulated cluster, and the servers' replies (§8).

use super::World;
use crate::action::{ActionError, Outcome};
use crate::client::{
    Call, Client, ClientMessage, ClientMessageBody, ClientStep, Journey, JourneyEnd, LegOutcome,
    PendingReply, WhyGaveUp,
};
use crate::client_history::{self, EventKind, HistoryVerdict, Origin};
use crate::message_summary::MessageId;
use crate::notification::NotificationKind;
use crate::queue::Event;
use crate::time::Micros;
use raftglass_node::kv::{Answer, ClientId, RequestTag};
use raftglass_raft::{EntryId, Refusal, ServerId, ServerSet};
use std::mem;
use std::sync::Arc;

/// Bytes that identify each kind of client activity in the incremental hash of the run.
#[derive(Clone, Copy)]
#[repr(u8)]
enum DigestTag {
    Began = 160,
    Sent,
    Arrived,
    Lost,
    Answered,
    GaveUp,
}

impl World {
    /// Returns all simulated clients, in order of creation.
    #[must_use]
    pub fn clients(&self) -> &[Client] {
        &self.clients.all
    }

    /// Returns the messages in flight between clients and servers, oldest first.
    #[must_use]
    pub fn client_messages(&self) -> &[ClientMessage] {
        &self.clients.messages
    }

    /// Returns the request histories (servers contacted, responses and result) of the last 64 client
    /// commands, oldest first.
    pub fn journeys(&self) -> impl DoubleEndedIterator<Item = &Arc<Journey>> {
        self.clients.journeys.recent().iter()
    }

    /// Checks that the answers to all proposals, reads and clients are linearizable. The check runs in the first
    /// call after an answer has arrived; other calls return its result.
    #[must_use]
    pub fn check_client_history(&self) -> HistoryVerdict<'_> {
        self.client_history.verdict()
    }

    pub(super) fn record_client_event(
        &mut self,
        origin: Origin,
        server: ServerId,
        entry: Option<EntryId>,
        kind: EventKind,
    ) {
        self.client_history.record(client_history::Event { origin, at: self.now, server, entry, kind });
    }

    /// Creates the clients of the generated workload, and schedules their first commands.
    pub(super) fn start_workload(&mut self) {
        for number in 1..=self.setup().clients.count {
            let id = ClientId(u64::from(number));
            if self.get_or_create_client(id).is_some() {
                self.schedule_next_command(id);
            }
        }
    }

    /// Submits a command through a client, creating the client if necessary. With a `read_key`, the command is a read without a log entry.
    pub(super) fn ask(
        &mut self,
        id: ClientId,
        command: String,
        read_key: Option<String>,
        rotates: bool,
    ) -> Result<Outcome, ActionError> {
        if self.clients.get_mut(id).is_some_and(|client| client.call.is_some()) {
            return Err(ActionError::ClientWaits { client: id });
        }
        let tag = self.begin_call(id, command, read_key, rotates);
        tag.map(|tag| Outcome::Asked { tag }).ok_or(ActionError::ClientWaits { client: id })
    }

    fn get_or_create_client(&mut self, id: ClientId) -> Option<&mut Client> {
        if self.clients.get_mut(id).is_none() {
            let client = Client::new(id, self.setup().seed, self.members())?;
            self.clients.all.push(client);
        }
        self.clients.get_mut(id)
    }

    fn begin_call(
        &mut self,
        id: ClientId,
        command: String,
        read_key: Option<String>,
        rotates: bool,
    ) -> Option<RequestTag> {
        let now = self.now;
        let client = self.get_or_create_client(id)?;
        client.serial += 1;
        let tag = RequestTag { client: id, serial: client.serial };
        let contact = client.contact;
        client.call = Some(Call {
            tag,
            command: command.clone(),
            since: now,
            attempt: 0,
            redirects: 0,
            first_contact: contact,
            read_key,
            rotates,
        });
        self.record_client_event(
            Origin::Client(tag),
            contact,
            None,
            EventKind::Sent { command: command.clone() },
        );
        self.digest_state.input().tag(DigestTag::Began as u8).request_tag(tag).bytes(command.as_bytes());
        self.clients.journeys.begin(tag, command.clone(), now);
        self.report_client_step(tag, ClientStep::Began { command });
        self.start_attempt(id);
        Some(tag)
    }

    /// Starts a new attempt: sends a client's outstanding command to the presumed leader, and starts the
    /// timeout.
    fn start_attempt(&mut self, id: ClientId) {
        let until = self.now.plus(self.setup().clients.patience);
        let Some(Client { call: Some(call), contact, .. }) = self.clients.get_mut(id) else { return };
        call.first_contact = *contact;
        call.attempt += 1;
        call.redirects = 0;
        self.set_client_timer(id, until);
        self.send_to_contact(id);
    }

    fn send_to_contact(&mut self, id: ClientId) {
        let Some(client) = self.clients.get_mut(id) else { return };
        let (Some(Call { tag, command, attempt, .. }), server) = (client.call.clone(), client.contact) else {
            return;
        };
        self.clients.journeys.add_leg(tag, server, attempt);
        self.report_client_step(tag, ClientStep::Asks { server, attempt });
        self.send_client_message(tag, attempt, server, ClientMessageBody::Ask { command });
    }

    /// Handles a client's timer: retries or gives up after a timeout, or sends the next generated command.
    pub(super) fn on_client_timer(&mut self, id: ClientId) {
        let (attempts, members) = (self.setup().clients.attempts, self.members());
        let Some(client) = self.clients.get_mut(id) else { return };
        client.timer = None;
        match &client.call {
            None => {
                let command = client.random_command();
                self.begin_call(id, command, None, false);
            }
            Some(call) if call.attempt >= attempts => self.give_up(id, WhyGaveUp::NoAnswer),
            Some(call) => {
                let previous = if call.rotates { call.first_contact } else { client.contact };
                client.contact = next_after(members, previous);
                self.start_attempt(id);
            }
        }
    }

    pub(super) fn on_client_message(&mut self, id: MessageId) {
        let Some(message) = self.clients.take_message(id) else { return };
        if message.lost {
            return self.lose_client_message(&message);
        }
        if !matches!(message.says, ClientMessageBody::Ask { .. }) {
            self.clients.journeys.mark_reply_received(message.tag, message.server, message.attempt);
        }
        match message.says {
            ClientMessageBody::Ask { .. } => self.on_client_request(message),
            ClientMessageBody::NotLeader { leader } => {
                self.digest_client_message(DigestTag::Arrived, id);
                self.on_redirect(message.tag, message.attempt, leader);
            }
            ClientMessageBody::Answer(answer) => {
                self.digest_client_message(DigestTag::Arrived, id);
                self.on_reply((message.tag, message.server, message.attempt), answer);
            }
        }
    }

    /// Handles a client's request on a server: proposes the command or starts the read, or redirects the client if the server is
    /// not the leader.
    fn on_client_request(&mut self, message: ClientMessage) {
        let ClientMessage { id, tag, server, attempt, says: ref body, .. } = message;
        let ClientMessageBody::Ask { command } = body else { return };
        let text = format!("{tag} {command}");
        if self.require_running(server).is_err() {
            return self.lose_client_message(&message);
        }
        self.digest_client_message(DigestTag::Arrived, id);
        let leg = (tag, server, attempt);
        let result = match message.read_key {
            Some(key) if self.accepts_reads(server) => return self.on_client_read(leg, key),
            Some(_) => self.step_server(server, |raft, _| Err(Refusal::NotLeader { leader: raft.leader() })),
            None => self.step_server(server, |raft, output| raft.propose(text.as_bytes(), output)),
        };
        let leader = match result {
            Some(Ok(entry)) => {
                self.clients.pending_replies.push(PendingReply { server, entry, tag, attempt });
                self.clients.journeys.set_outcome(leg, LegOutcome::Taken { entry });
                return self.report_client_step(tag, ClientStep::Taken { server, entry });
            }
            Some(Err(Refusal::NotLeader { leader })) => leader,
            Some(Err(Refusal::HandingOver { to })) => Some(to),
            // Too many entries are uncommitted. Send no response, since an immediate retry elsewhere would
            // not help.
            Some(Err(_)) | None => return self.clients.journeys.set_outcome(leg, LegOutcome::Ignored),
        };
        self.clients.journeys.set_outcome(leg, LegOutcome::Redirected { leader });
        self.send_client_message(tag, attempt, server, ClientMessageBody::NotLeader { leader });
    }

    /// Responds to the clients that are waiting on `server` for the index of an applied entry: with `answer`
    /// if the entry holds their command, otherwise with a rejection.
    pub(super) fn reply_to_clients(&mut self, server: ServerId, entry: EntryId, answer: Option<&Answer>) {
        let matches = |pending: &PendingReply| pending.server == server && pending.entry.index == entry.index;
        for pending in self.clients.take_pending_replies(matches) {
            let (body, outcome) = match answer {
                Some(answer) if pending.entry == entry => {
                    (ClientMessageBody::Answer(answer.clone()), LegOutcome::Answered { entry })
                }
                _ => (
                    ClientMessageBody::NotLeader { leader: None },
                    LegOutcome::Replaced { entry: pending.entry },
                ),
            };
            self.clients.journeys.set_outcome((pending.tag, server, pending.attempt), outcome);
            self.send_client_message(pending.tag, pending.attempt, server, body);
        }
    }

    /// Discards the pending replies of a stopped server.
    pub(super) fn drop_pending_replies(&mut self, server: ServerId) {
        self.clients.take_pending_replies(|pending| pending.server == server);
        self.clients.pending_reads.retain(|pending| pending.server != server);
    }

    /// Follows a redirect, or tries the next server if it names no leader. Redirects are limited, because two
    /// servers may redirect to each other.
    fn on_redirect(&mut self, tag: RequestTag, attempt: u32, leader: Option<ServerId>) {
        let (members, max_redirects) = (self.members(), 2 * u32::from(self.setup().servers));
        let Some(client) = self.clients.get_mut(tag.client) else { return };
        let Some(call) = client.call.as_mut().filter(|call| (call.tag, call.attempt) == (tag, attempt))
        else {
            return;
        };
        call.redirects += 1;
        if call.redirects > max_redirects {
            return;
        }
        client.contact = leader.unwrap_or_else(|| next_after(members, client.contact));
        self.send_to_contact(tag.client);
    }

    fn on_reply(&mut self, (tag, server, attempt): (RequestTag, ServerId, u32), answer: Answer) {
        if self.end_call(tag) {
            let entry = self.clients.journeys.entry(tag, server, attempt);
            self.record_client_event(Origin::Client(tag), server, entry, EventKind::Answered(answer.clone()));
            self.digest_state.input().tag(DigestTag::Answered as u8).request_tag(tag);
            self.clients.journeys.end(tag, self.now, JourneyEnd::Answered(answer.clone()));
            self.report_client_step(tag, ClientStep::Answered { answer });
            self.schedule_next_command(tag.client);
        }
    }

    fn give_up(&mut self, id: ClientId, why: WhyGaveUp) {
        let Some(tag) = self.clients.get_mut(id).and_then(|client| Some(client.call.as_ref()?.tag)) else {
            return;
        };
        if self.end_call(tag) {
            self.digest_state.input().tag(DigestTag::GaveUp as u8).request_tag(tag);
            self.clients.journeys.end(tag, self.now, JourneyEnd::GaveUp(why));
            self.report_client_step(tag, ClientStep::GaveUp { why });
            self.schedule_next_command(id);
        }
    }

    /// Clears an outstanding command and cancels its timeout. Returns `false` if the command is not
    /// outstanding.
    fn end_call(&mut self, tag: RequestTag) -> bool {
        let Some(client) = self.clients.get_mut(tag.client) else { return false };
        if client.call.take_if(|call| call.tag == tag).is_none() {
            return false;
        }
        if let Some(key) = client.timer.take() {
            self.queue.cancel(key);
        }
        true
    }

    /// Resets the clients for `Action::ReloadAll`: drops all client messages, and makes all waiting clients
    /// give up.
    pub(super) fn reload_clients(&mut self) {
        self.clients.pending_replies.clear();
        for message in mem::take(&mut self.clients.messages) {
            self.queue.cancel(message.key);
            self.lose_client_message(&message);
        }
        let ids: Vec<ClientId> = self.clients.all.iter().map(|client| client.id).collect();
        for id in ids {
            self.give_up(id, WhyGaveUp::Reloaded);
        }
    }

    /// Drops a client message in flight. Returns `false` if there is none with this ID.
    pub(super) fn drop_client_message(&mut self, id: MessageId) -> bool {
        let Some(message) = self.clients.take_message(id) else { return false };
        self.queue.cancel(message.key);
        self.lose_client_message(&message);
        true
    }

    /// Schedules the next command of a client, if it is part of the generated workload.
    fn schedule_next_command(&mut self, id: ClientId) {
        let settings = &self.setup().clients;
        let (think_time, count) = (settings.think_time(), u64::from(settings.count));
        let now = self.now;
        if let Some(client) = self.clients.get_mut(id).filter(|_| (1..=count).contains(&id.0)) {
            let at = now.plus(client.generator.within(think_time));
            self.set_client_timer(id, at);
        }
    }

    fn set_client_timer(&mut self, id: ClientId, at: Micros) {
        let Some(client) = self.clients.get_mut(id) else { return };
        if let Some(key) = client.timer.take() {
            self.queue.cancel(key);
        }
        client.timer = Some(self.queue.schedule(at, Event::Client(id)));
    }

    pub(super) fn send_client_message(
        &mut self,
        tag: RequestTag,
        attempt: u32,
        server: ServerId,
        body: ClientMessageBody,
    ) {
        let dials = self.dials.clone();
        let Some(client) = self.clients.get_mut(tag.client) else { return };
        // Always two draws, as for messages between servers.
        let arrives = self.now.plus(client.generator.within(dials.latency));
        let lost = client.generator.chance(dials.loss_ppm);
        self.bytes += match &body {
            ClientMessageBody::Ask { command } => command.len(),
            ClientMessageBody::NotLeader { .. } => 0,
            ClientMessageBody::Answer(answer) => answer.to_string().len(),
        } as u64;
        let is_request = matches!(body, ClientMessageBody::Ask { .. });
        let read_key = client.call.as_ref().filter(|_| is_request).and_then(|call| call.read_key.clone());
        let id = self.network.next_id();
        let key = self.queue.schedule(arrives, Event::ClientMessage(id));
        let message = ClientMessage { id, tag, server, says: body, arrives, lost, attempt, key, read_key };
        self.digest_state.input().tag(DigestTag::Sent as u8).client_message(&message);
        self.clients.messages.push(message);
    }

    fn lose_client_message(&mut self, message: &ClientMessage) {
        let ClientMessage { tag, server, attempt, says: body, .. } = message;
        if matches!(body, ClientMessageBody::Ask { .. }) {
            self.clients.journeys.set_outcome((*tag, *server, *attempt), LegOutcome::Lost);
        }
        self.digest_client_message(DigestTag::Lost, message.id);
    }

    fn digest_client_message(&mut self, digest_tag: DigestTag, id: MessageId) {
        self.digest_state.input().tag(digest_tag as u8).number(id.0);
    }

    fn report_client_step(&mut self, tag: RequestTag, step: ClientStep) {
        self.notifications.add(NotificationKind::Client { tag, step });
    }
}

/// Returns the server after `server` in ID order, wrapping around.
fn next_after(members: ServerSet, server: ServerId) -> ServerId {
    members.iter().find(|next| *next > server).or_else(|| members.iter().next()).unwrap_or(server)
}

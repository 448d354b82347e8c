//! Starting and stopping servers, and executing their output: writes, messages, timers and applied entries.

use super::World;
use crate::action::Outcome;
use crate::client_history::{EventKind, Origin};
use crate::disk::PendingWrite;
use crate::network::InFlight;
use crate::notification::NotificationKind;
use crate::queue::{Event, EventKey};
use crate::random::Generator;
use crate::server::{Armed, Running, State, StopReason};
use raftglass_node::kv::KvStore;
use raftglass_node::node::{Effects, execute_output};
use raftglass_node::wire;
use raftglass_raft::{
    Apply, EntryId, Gated, Message, Output, Passage, Raft, ReadOutcome, Role, ServerId, Timer, TimerChange,
    Write,
};
use std::convert::Infallible;
use std::mem;

/// Bytes that identify each kind of server effect in the incremental hash of the run.
#[derive(Clone, Copy)]
#[repr(u8)]
pub(super) enum DigestTag {
    Started = 32,
    Refused,
    Stopped,
    Writes,
    Sent,
    Applied,
    Armed,
    Disarmed,
    Read,
}

impl World {
    /// Loads a server's disk and starts the server. The server stays stopped if the disk is corrupt.
    pub(super) fn boot(&mut self, id: ServerId) -> Outcome {
        let Some(server) = self.server_mut(id) else { return Outcome::RefusedToStart };
        server.version += 1;
        if let Err(corruption) = server.disk.load() {
            server.state = State::Stopped(StopReason::Corrupt(corruption));
            self.digest_state.input().tag(DigestTag::Refused as u8).server(id);
            self.notifications.add(NotificationKind::RefusedToStart { server: id });
            return Outcome::RefusedToStart;
        }
        self.start(id);
        Outcome::Done
    }

    fn start(&mut self, id: ServerId) {
        let (members, seed) = (self.members(), self.setup().seed);
        let (options, rules) = (self.setup().options, self.setup().rules);
        let kv = if self.setup().clients.duplicate_table {
            KvStore::default()
        } else {
            KvStore::without_sessions()
        };
        let Some(server) = self.servers.get_mut(id.position()) else { return };
        server.incarnation += 1;
        let incarnation = server.incarnation;
        let mut output = mem::take(&mut self.output);
        let raft = Raft::start(id, members, options, rules, server.disk.durable(), &mut output);
        let term = raft.term();
        server.state = State::Running(Running {
            raft,
            kv,
            generator: Generator::of_server(seed, id, incarnation),
            election: None,
            heartbeat: None,
            waiting: Vec::new(),
            paused: None,
        });
        if let Some(invariants) = &mut self.invariants {
            invariants.on_start(id);
        }
        self.digest_state.input().tag(DigestTag::Started as u8).server(id).number(u64::from(incarnation));
        self.notifications.add(NotificationKind::Started { server: id, incarnation, term });
        self.execute_output(id, output);
    }

    /// Stops a running server, cancels its timers and deferred events, and returns its volatile state, or
    /// `None` if it was not running. The caller must handle its pending writes.
    pub(super) fn shut_down(&mut self, id: ServerId, reason: StopReason) -> Option<Running> {
        let server = self.server_mut(id)?;
        server.version += 1;
        let State::Running(mut running) = mem::replace(&mut server.state, State::Stopped(reason)) else {
            return None;
        };
        for armed in [running.election, running.heartbeat].into_iter().flatten() {
            self.queue.cancel(armed.key);
        }
        self.drop_deferred_messages(&mut running);
        self.drop_pending_replies(id);
        self.reads.fail_pending(id, self.now);
        if let Some(invariants) = &mut self.invariants {
            invariants.touch(id);
        }
        self.digest_state.input().tag(DigestTag::Stopped as u8).server(id);
        Some(running)
    }

    /// Calls `call` on a server's Raft instance, and executes the resulting output. Returns `None` if the
    /// server is not running.
    pub(super) fn step_server<T>(
        &mut self,
        id: ServerId,
        call: impl FnOnce(&mut Raft, &mut Output) -> T,
    ) -> Option<T> {
        let mut output = mem::take(&mut self.output);
        let server = self.servers.get_mut(id.position())?;
        let before = server.visible_state();
        let raft = &mut server.running_mut()?.raft;
        let end = raft.log().last_index();
        let led = matches!(raft.role(), Role::Leader(_)).then(|| raft.term());
        let result = call(raft, &mut output);
        self.milestones.record(raft, end, self.now);
        let mut appended = end.next();
        while let Some(entry) = raft.log().get(appended) {
            self.bytes += World::ENTRY_BYTES + entry.command_bytes() as u64;
            appended = appended.next();
        }
        if led.is_some_and(|term| term < raft.term()) {
            server.deposed_in = led.map(|term| (term, self.events));
        }
        if let Some(invariants) = &mut self.invariants {
            invariants.touch(id);
        }
        self.execute_output(id, output);
        let server = self.servers.get_mut(id.position())?;
        if server.visible_state() != before {
            server.version += 1;
        }
        Some(result)
    }

    fn execute_output(&mut self, id: ServerId, mut output: Output) {
        for decision in output.decisions.iter_mut().flat_map(|decisions| decisions.drain(..)) {
            self.notifications.add(NotificationKind::Decided { server: id, decision });
        }
        let Ok(()) = execute_output(&mut output, &mut ServerHost { world: self, server: id });
        self.output = output;
    }

    fn change_timer(&mut self, id: ServerId, change: TimerChange) {
        let dials = &self.dials;
        let now = self.now;
        let Some(running) = self.servers.get_mut(id.position()).and_then(|server| server.running_mut())
        else {
            return;
        };
        let (TimerChange::Armed { timer, .. } | TimerChange::Stopped { timer }) = change;
        if let Some(armed) = running.timer_mut(timer).take() {
            self.queue.cancel(armed.key);
        }
        let TimerChange::Armed { why, .. } = change else {
            self.digest_state.input().tag(DigestTag::Disarmed as u8).tag(timer as u8);
            return;
        };
        let length = match timer {
            Timer::Election if !running.raft.rules().randomize_election_timeout => dials.election_timeout.min,
            Timer::Election => running.generator.within(dials.election_timeout),
            Timer::Heartbeat => dials.heartbeat,
        };
        let fires = now.plus(length);
        self.arm(id, timer, Armed { since: now, fires, why, key: EventKey::NONE });
        self.digest_state.input().tag(DigestTag::Armed as u8).tag(timer as u8).time(fires);
    }

    fn write(&mut self, id: ServerId, write: Write) {
        let now = self.now;
        let Some(server) = self.servers.get_mut(id.position()) else { return };
        let span = self.dials.disk.plus(server.disk.extra_latency());
        let begun = server.disk.next_write_start(now);
        let Some(running) = server.running_mut() else { return };
        let done = begun.plus(running.generator.within(span));
        let key = self.queue.schedule(done, Event::Written(id));
        self.digest_state.input().tag(DigestTag::Writes as u8).durable_id(write.id()).time(done);
        if let Some(invariants) = &mut self.invariants {
            invariants.on_write(id, write.changed_from);
        }
        server.disk.enqueue(PendingWrite { write, begun, done, key });
    }

    /// Sends the messages whose state is durable. The others wait for a write, or are discarded if their
    /// state can never become durable.
    pub(super) fn send_all(&mut self, id: ServerId, messages: impl IntoIterator<Item = Gated>) {
        for gated in messages {
            let Some(server) = self.servers.get_mut(id.position()) else { return };
            match gated.release(server.disk.durable()) {
                Ok(message) => self.send(message),
                Err((Passage::Never, gated)) => {
                    let message = gated.message();
                    let (kind, from, to) = (message.kind(), message.from, message.to);
                    self.notifications.add(NotificationKind::Withheld { kind, from, to });
                }
                Err((_, gated)) => {
                    if let Some(running) = server.running_mut() {
                        running.waiting.push(gated);
                    }
                }
            }
        }
    }

    fn send(&mut self, message: Message) {
        let duplicated = self.transmit(&message, false);
        if duplicated {
            self.send_copy(message);
        }
    }

    /// Sends a duplicate of a message. The network does not duplicate it again.
    pub(super) fn send_copy(&mut self, message: Message) {
        self.transmit(&message, true);
    }

    /// Puts a message in flight; `copy` marks it as a duplicate. Returns whether the network randomly
    /// duplicates it, which the caller must then do.
    fn transmit(&mut self, message: &Message, copy: bool) -> bool {
        let id = self.network.next_id();
        let delivery = self.network.plan_delivery(message, self.now, &self.dials);
        let mut flight = InFlight {
            id,
            message: message.clone(),
            sent: self.now,
            arrives: delivery.arrives,
            bytes: u32::try_from(wire::encoded_len(message)).unwrap_or(u32::MAX),
            doomed: delivery.loss,
            copy,
            held: None,
            key: EventKey::NONE,
        };
        self.digest_state
            .input()
            .tag(DigestTag::Sent as u8)
            .number(id.0)
            .time(flight.ends())
            .message(message);
        flight.key = self.queue.schedule(flight.ends(), Event::Message(id));
        self.notifications.add(NotificationKind::Sent(flight.trip()));
        self.network.insert(flight);
        delivery.duplicated
    }

    fn apply(&mut self, id: ServerId, apply: Apply) {
        let entry = EntryId { term: apply.entry.term, index: apply.index };
        self.digest_state.input().tag(DigestTag::Applied as u8).entry(entry);
        let Some(running) = self.servers.get_mut(id.position()).and_then(|server| server.running_mut())
        else {
            return;
        };
        if let Some(invariants) = &mut self.invariants {
            invariants.on_apply(id, &apply, running.raft.log());
        }
        let answer = running.kv.apply(&apply);
        debug_assert!(answer.is_ok(), "{answer:?}: entries are applied in order, once");
        let answer = answer.unwrap_or_default();
        for (request, answer) in self.requests.on_apply(id, entry, answer.as_ref(), self.now) {
            let kind = answer.map_or(EventKind::Lost, EventKind::Answered);
            self.record_client_event(Origin::Proposal(request), id, Some(entry), kind);
        }
        self.reply_to_clients(id, entry, answer.as_ref());
        self.notifications.add(NotificationKind::Applied { server: id, apply, answer });
    }
}

/// Executes the Raft core's output (timers, writes, messages, applied entries) for one simulated server.
/// Writes fail asynchronously, at their completion event, which stops the server.
struct ServerHost<'a> {
    world: &'a mut World,
    server: ServerId,
}

impl Effects for ServerHost<'_> {
    type Error = Infallible;

    fn change_timer(&mut self, change: TimerChange) {
        self.world.change_timer(self.server, change);
    }

    fn write(&mut self, write: Write) -> Result<(), Infallible> {
        self.world.write(self.server, write);
        Ok(())
    }

    fn send(&mut self, messages: impl Iterator<Item = Gated>) {
        self.world.send_all(self.server, messages);
    }

    fn apply(&mut self, apply: Apply) {
        self.world.apply(self.server, apply);
    }

    fn answer_read(&mut self, read: ReadOutcome) {
        self.world.answer_read(self.server, read);
    }
}

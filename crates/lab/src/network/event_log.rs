//! The event log of a run, from which its trace is written.

use super::step_log::StepLog;
use crate::model::failure::Verdict;
use crate::model::servers::{Actions, Applied, Call, Event, Servers};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use std::collections::BTreeSet;

/// Maximum number of events logged in a run. Later ones are dropped, because a longer trace could not be
/// read.
const MAX_EVENTS: usize = 900_000;

/// The events of a run, in order.
#[derive(Default)]
pub(crate) struct EventLog {
    /// Events with strictly increasing timestamps in microseconds: the virtual time, or one more than the
    /// previous timestamp.
    events: Vec<(u64, TraceEvent)>,
    last_time: u64,
    steps: StepLog,
}

/// An event that appears in a trace.
#[derive(Clone)]
pub(crate) enum TraceEvent {
    Started(ServerId),
    Stopped(ServerId),
    Connected(ServerId),
    Disconnected(ServerId),
    Saved(ServerId),
    /// An RPC request was delivered to its recipient.
    RequestDelivered(Call),
    /// A server sent this encoded reply to an RPC request.
    Replied(Call, Vec<u8>),
    /// A reply was delivered to the caller.
    ReplyDelivered(Call),
    LostRequest(Call),
    LostReply(Call),
    Applied(ServerId, Applied),
}

impl EventLog {
    pub(crate) fn add(&mut self, now: Micros, event: TraceEvent) {
        let time = self.next_timestamp(now);
        if self.events.len() < MAX_EVENTS {
            self.events.push((time, event));
        }
    }

    /// Gives an event to a server, as [`Servers::handle`] does, and logs the step. The delivery of a request or a
    /// reply must be the latest event in the log.
    pub(crate) fn handle_and_log(
        &mut self,
        servers: &mut dyn Servers,
        server: ServerId,
        now: Micros,
        event: Event<'_>,
        actions: &mut Actions,
    ) -> Verdict {
        // A step shares the timestamp of its delivery or of its first effect. One of its own would shift the others.
        let is_delivery = matches!(event, Event::Request(_) | Event::Reply(..));
        let time = now.0.max(self.last_time + u64::from(!is_delivery));
        let verdict = servers.handle(server, now, event, actions);
        match servers.take_exchange() {
            Some(exchange) if self.events.len() < MAX_EVENTS => self.steps.add(time, server, exchange),
            Some(_) => self.steps.end_at(time),
            None => {}
        }
        verdict
    }

    pub(crate) fn remove_saves(&mut self) {
        self.events.retain(|(_, event)| !matches!(event, TraceEvent::Saved(_)));
    }

    /// Logs requests as lost at the time when they were sent.
    pub(crate) fn add_lost_requests(&mut self, calls: impl Iterator<Item = Call>) {
        self.events.extend(calls.map(|call| (call.0.sent, TraceEvent::LostRequest(call))));
        self.events.sort_by_key(|(time, _)| *time);
    }

    /// Returns a strictly increasing timestamp in microseconds, at least `now`.
    pub(crate) fn next_timestamp(&mut self, now: Micros) -> u64 {
        self.last_time = now.0.max(self.last_time + 1);
        self.last_time
    }

    /// Returns the log as if the run had ended at the timestamp `end`, with the messages then in flight lost,
    /// and without steps. Returns `None` if no event is later than `end`.
    pub(crate) fn until(&self, end: u64) -> Option<EventLog> {
        let (before, after) = self.events.split_at(self.events.iter().position(|(time, _)| *time > end)?);
        let replied = before.iter().filter_map(|(_, event)| match event {
            TraceEvent::Replied(call, _) => Some(call.0.number),
            _ => None,
        });
        let replied: BTreeSet<u64> = replied.collect();
        let mut log = EventLog { events: before.to_vec(), last_time: end, steps: StepLog::default() };
        for (_, event) in after {
            match event {
                TraceEvent::RequestDelivered(call) | TraceEvent::LostRequest(call) if call.0.sent <= end => {
                    log.add(Micros(end), TraceEvent::LostRequest(call.clone()));
                }
                TraceEvent::ReplyDelivered(call) | TraceEvent::LostReply(call)
                    if replied.contains(&call.0.number) =>
                {
                    log.add(Micros(end), TraceEvent::LostReply(call.clone()));
                }
                _ => {}
            }
        }
        Some(log)
    }

    pub(crate) fn events(&self) -> &[(u64, TraceEvent)] {
        &self.events
    }

    pub(crate) fn into_steps(self) -> StepLog {
        self.steps
    }
}

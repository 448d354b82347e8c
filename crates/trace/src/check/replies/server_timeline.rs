//! Extracts the events of one server from a test, in time order.

use crate::model::{EventKind, Outcome, Test};
use raftglass_raft::ServerId;
use std::collections::BTreeSet;

/// An instantaneous event at one server. Each `usize` is the call's index in `Test::events`. The variant
/// order breaks ties between equal times.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum ServerEvent {
    Crash,
    Start,
    /// A handler starts.
    HandlerStart(usize),
    /// The server sends a request.
    Send(usize),
    /// A handler returns its reply.
    HandlerEnd(usize),
}

/// Returns the events of `server` with their times in microseconds, sorted. Handler starts are moved `blur`
/// microseconds earlier, to allow for a coarse clock.
pub(crate) fn server_events(test: &Test, server: ServerId, blur: u64) -> Vec<(u64, ServerEvent)> {
    let handled = test.calls().filter(|(_, call)| call.handled().is_some());
    let handled: BTreeSet<u64> = handled.filter_map(|(_, call)| call.number).collect();
    let mut events = Vec::new();
    for (event_index, event) in test.events.iter().enumerate() {
        match &event.what {
            EventKind::Call(call) => {
                let to = call.parties().map(|(_, to, _)| to);
                if let Some((end, _)) = call.handled().filter(|_| to == Some(server)) {
                    events.extend([
                        (event.time.saturating_sub(blur), ServerEvent::HandlerStart(event_index)),
                        (end, ServerEvent::HandlerEnd(event_index)),
                    ]);
                }
                // A lost reply whose call has no "handled" line means that the process may have been killed
                // mid-handler. That handler starts when the request is sent and never ends.
                let never_ends = call.outcome == Outcome::ReplyLost
                    && call.number.is_some_and(|number| !handled.contains(&number));
                if (never_ends || call.delivered_after.is_some()) && to == Some(server) {
                    events.push((
                        call.unanswered_at().unwrap_or(call.sent),
                        ServerEvent::HandlerStart(event_index),
                    ));
                }
                // In a numbered trace, an unnumbered call comes from a crashed instance that is still
                // running. It implies nothing about the restarted server.
                let from_crashed_instance =
                    call.number.is_none() && call.handled().is_some() && !handled.is_empty();
                if !from_crashed_instance && call.parties().is_some_and(|(from, ..)| from == server) {
                    events.push((call.sent, ServerEvent::Send(event_index)));
                }
            }
            EventKind::Crash(crashed) if *crashed == server => events.push((event.time, ServerEvent::Crash)),
            EventKind::Start(started) if *started == server => events.push((event.time, ServerEvent::Start)),
            _ => {}
        }
    }
    events.sort_unstable();
    events
}

//! What happens at one server, in order.

use super::event::{EventKind, Outcome, Test};
use raftglass_raft::ServerId;
use std::collections::BTreeSet;

/// Something that happens at a server, at one moment. In this order where moments are equal.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Moment {
    Crashes,
    Starts,
    /// A handler begins.
    Begins(usize),
    /// The server has sent something.
    Sent(usize),
    /// A handler ends, and has said something.
    Ends(usize),
}

/// All that happens at a server, in order, if handlers may have begun so much earlier than their lines say.
pub(super) fn moments(test: &Test, server: ServerId, blur: u64) -> Vec<(u64, Moment)> {
    let handled = test.calls().filter(|(_, call)| call.handled().is_some());
    let handled: BTreeSet<u64> = handled.filter_map(|(_, call)| call.number).collect();
    let mut moments = Vec::new();
    for (number, event) in test.events.iter().enumerate() {
        match &event.what {
            EventKind::Call(call) => {
                let to = call.parties().map(|(_, to, _)| to);
                if let Some((end, _)) = call.handled().filter(|_| to == Some(server)) {
                    moments.extend([
                        (event.time.saturating_sub(blur), Moment::Begins(number)),
                        (end, Moment::Ends(number)),
                    ]);
                }
                // A process that is killed leaves no line of what it handles then.
                let is_open = call.outcome == Outcome::ReplyLost
                    && call.number.is_some_and(|number| !handled.contains(&number));
                if is_open && to == Some(server) {
                    moments.push((call.sent, Moment::Begins(number)));
                }
                // The hook gives no number to what a crashed server still sends: that says nothing of the one in its place.
                let is_of_crashed = call.number.is_none() && call.handled().is_some() && !handled.is_empty();
                if !is_of_crashed && call.parties().is_some_and(|(from, ..)| from == server) {
                    moments.push((call.sent, Moment::Sent(number)));
                }
            }
            EventKind::Crash(crashed) if *crashed == server => moments.push((event.time, Moment::Crashes)),
            EventKind::Start(started) if *started == server => moments.push((event.time, Moment::Starts)),
            _ => {}
        }
    }
    moments.sort_unstable();
    moments
}

//! The reason for a refused vote. The reply has none, so it comes from the decision that the voter recorded.

use crate::stage::narration::retained::{decision_of, newest_first};
use raftglass_raft::{Decision, Message, VoteRefusal};
use raftglass_sim::{InFlight, Notification, NotificationKind, World, refuses_vote};
use raftglass_text::stage::board as text;

/// Returns why a message refuses a vote. Returns `None` for other messages, and if the cluster no longer retains the
/// decision or cannot tell it from another one.
pub fn reason(flight: &InFlight, world: &World) -> Option<String> {
    let reply = &flight.message;
    if !refuses_vote(&reply.body) {
        return None;
    }
    let is_sending = |notification: &&Notification| matches!(notification.what, NotificationKind::Sent(sent) if sent.id == flight.id);
    let sending = world.recent().iter().find(is_sending);
    let earlier: Vec<&Notification> =
        newest_first(world, sending.map_or(u64::MAX, |sending| sending.number)).collect();

    // A reply that has not waited for the disk leaves in the event of its decision.
    if let Some(sending) = sending
        && !flight.copy
    {
        let mut same_event = earlier.iter().take_while(|earlier| earlier.event == sending.event);
        if let Some(reason) = same_event.find_map(|notification| recorded_reason(notification, reply)) {
            return Some(reason);
        }
    }
    only_reason_in_term(&earlier, reply)
}

/// Returns the reason that all refusals of the reply's receiver in the reply's term have. `earlier` has the newest
/// notification first, and must reach back to the start of that term.
fn only_reason_in_term(earlier: &[&Notification], reply: &Message) -> Option<String> {
    let (mut term, mut reasons) = (None, Vec::new());
    for notification in earlier.iter().rev() {
        match notification.what {
            NotificationKind::Started { server, term: new, .. }
            | NotificationKind::Decided {
                server,
                decision: Decision::AdoptTerm { to: new, .. } | Decision::Campaign { term: new, .. },
            } if server == reply.from => term = Some(new),
            _ if term == Some(reply.term) => reasons.extend(recorded_reason(notification, reply)),
            _ => {}
        }
    }
    reasons.dedup();
    if reasons.len() == 1 { reasons.pop() } else { None }
}

/// Returns the reason if a notification reports that the reply's sender has refused its receiver.
fn recorded_reason(notification: &Notification, reply: &Message) -> Option<String> {
    match *decision_of(notification, reply.from)? {
        Decision::RefuseVote { candidate, because } if candidate == reply.to => Some(match because {
            VoteRefusal::AlreadyVoted { voted_for, .. } => text::voted(voted_for),
            // Only the rule `up-to-date=length-only` prefers a log that ends in an older term.
            VoteRefusal::NewerLog { mine, theirs } if mine.term < theirs.term => text::my_log_is_longer(),
            VoteRefusal::NewerLog { .. } => text::my_log_is_newer(),
        }),
        Decision::RefuseStaleTerm { from, mine, .. } if from == reply.to => Some(text::my_term_is(mine)),
        _ => None,
    }
}

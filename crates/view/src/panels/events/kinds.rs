//! Classifies notifications for the filter: their category, and the servers that they involve.

use raftglass_raft::{self as raft, Decision, Ignored, ServerId, ServerSet, Timer};
use raftglass_sim::{LossReason, MessageSummary, Notification, NotificationKind};
pub use raftglass_text::panels::events::EventCategory;

/// A bit set of event categories ([`EventCategory`]), for filtering the event list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Kinds(u8);

impl Kinds {
    /// The default set: every kind except heartbeats.
    pub const USUAL: Kinds = Kinds(!(1 << EventCategory::Heartbeats as u8));

    #[must_use]
    pub fn count(self) -> usize {
        EventCategory::ALL.into_iter().filter(|kind| self.has(*kind)).count()
    }

    #[must_use]
    pub fn has(self, kind: EventCategory) -> bool {
        self.0 & (1 << kind as u8) != 0
    }

    #[must_use]
    pub fn toggled(self, kind: EventCategory) -> Kinds {
        Kinds(self.0 ^ (1 << kind as u8))
    }
}

/// Pairs each notification with its category. The slice must contain all notifications of each simulation
/// event, since a reply to a heartbeat is recognized only by its request.
pub fn classified<'a>(
    notifications: &'a [&'a Notification],
) -> impl Iterator<Item = (EventCategory, &'a Notification)> {
    let events = notifications.chunk_by(|one, other| one.event == other.event);
    events.flat_map(|event| {
        event.iter().map(move |notification| (classify(&notification.what, event), *notification))
    })
}

/// Returns the category of a notification. `event` holds all notifications of the same simulation event.
fn classify(notification_kind: &NotificationKind, event: &[&Notification]) -> EventCategory {
    match notification_kind {
        NotificationKind::Decided { decision, .. } => classify_decision(decision, event),
        NotificationKind::VoteRefused { .. } => EventCategory::Elections,
        NotificationKind::Sent(trip) => classify_message(answers_heartbeat(trip, event), trip),
        NotificationKind::Delivered(trip) => classify_message(brought_nothing_new(trip, event), trip),
        NotificationKind::Lost { trip, why } => classify_message(*why != LossReason::Dropped, trip),
        NotificationKind::Withheld { .. } => EventCategory::Network,
        NotificationKind::Fired { timer: Timer::Election, .. } => EventCategory::Elections,
        NotificationKind::Fired { timer: Timer::Heartbeat, .. } => EventCategory::Heartbeats,
        NotificationKind::Durable { .. }
        | NotificationKind::Torn { .. }
        | NotificationKind::DiskFull { .. }
        | NotificationKind::DiskFailed { .. }
        | NotificationKind::DiskChanged { .. }
        | NotificationKind::RefusedToStart { .. } => EventCategory::Disk,
        NotificationKind::Applied { .. }
        | NotificationKind::Proposed { .. }
        | NotificationKind::Client { .. } => EventCategory::Clients,
        NotificationKind::Crashed { .. }
        | NotificationKind::Started { .. }
        | NotificationKind::Disconnected { .. }
        | NotificationKind::Connected { .. }
        | NotificationKind::Done(_)
        | NotificationKind::Reloaded => EventCategory::Faults,
    }
}

fn classify_decision(decision: &Decision, event: &[&Notification]) -> EventCategory {
    match decision {
        Decision::AcceptEntries { new_entries: 0, .. } => EventCategory::Heartbeats,
        Decision::AcceptEntries { .. }
        | Decision::Truncate { .. }
        | Decision::RefuseEntries { .. }
        | Decision::BackUp { .. }
        | Decision::Commit { .. }
        | Decision::WaitForOwnTerm { .. }
        | Decision::FollowCommit { .. } => EventCategory::Replication,
        Decision::ServeRead { .. } => EventCategory::Clients,
        Decision::Ignore { because: Ignored::NothingNew, .. } if !delivers_vote(event) => {
            EventCategory::Heartbeats
        }
        _ => EventCategory::Elections,
    }
}

/// Classifies a message. A heartbeat or an AppendEntries reply is of kind `Heartbeats` if it is `routine`,
/// that is, had no effect.
fn classify_message(routine: bool, trip: &MessageSummary) -> EventCategory {
    let heartbeat = trip.is_heartbeat() || trip.kind == raft::Kind::AppendEntriesReply;
    if routine && heartbeat { EventCategory::Heartbeats } else { EventCategory::Network }
}

fn answers_heartbeat(sent: &MessageSummary, event: &[&Notification]) -> bool {
    sent.is_heartbeat() || delivered(event).any(|trip| trip.is_heartbeat() && trip.to == sent.from)
}

fn brought_nothing_new(trip: &MessageSummary, event: &[&Notification]) -> bool {
    let ignored = |notification: &&Notification| match &notification.what {
        NotificationKind::Decided { decision, .. } => {
            matches!(decision, Decision::Ignore { because: Ignored::NothingNew, .. })
        }
        _ => false,
    };
    trip.is_heartbeat() || event.iter().any(ignored)
}

fn delivers_vote(event: &[&Notification]) -> bool {
    delivered(event).any(|trip| matches!(trip.kind, raft::Kind::RequestVoteReply | raft::Kind::PreVoteReply))
}

fn delivered<'a>(event: &'a [&Notification]) -> impl Iterator<Item = &'a MessageSummary> {
    event.iter().filter_map(|notification| match &notification.what {
        NotificationKind::Delivered(trip) => Some(trip),
        _ => None,
    })
}

/// Returns the server that acts in a notification, and the other servers involved. Actions, client events and
/// reloads have neither.
#[must_use]
pub fn about(notification_kind: &NotificationKind) -> (Option<ServerId>, ServerSet) {
    let (actor, others) = match notification_kind {
        NotificationKind::Decided { server, decision } => (*server, counterpart(decision)),
        NotificationKind::VoteRefused { candidate, voter, .. } => (*candidate, singleton(*voter)),
        NotificationKind::Sent(MessageSummary { from, to, .. })
        | NotificationKind::Withheld { from, to, .. } => (*from, singleton(*to)),
        NotificationKind::Delivered(MessageSummary { from, to, .. })
        | NotificationKind::Lost { trip: MessageSummary { from, to, .. }, .. } => (*to, singleton(*from)),
        NotificationKind::Fired { server, .. }
        | NotificationKind::Durable { server, .. }
        | NotificationKind::Applied { server, .. }
        | NotificationKind::Proposed { server, .. }
        | NotificationKind::Crashed { server }
        | NotificationKind::DiskFull { server }
        | NotificationKind::Torn { server, .. }
        | NotificationKind::RefusedToStart { server }
        | NotificationKind::Started { server, .. }
        | NotificationKind::Disconnected { server }
        | NotificationKind::Connected { server }
        | NotificationKind::DiskChanged { server }
        | NotificationKind::DiskFailed { server } => (*server, ServerSet::EMPTY),
        NotificationKind::Client { .. } | NotificationKind::Done(_) | NotificationKind::Reloaded => {
            return (None, ServerSet::EMPTY);
        }
    };
    (Some(actor), others)
}

/// Returns the other server that a decision involves, as a set of at most one.
fn counterpart(decision: &Decision) -> ServerSet {
    match *decision {
        Decision::GrantPreVote { candidate: other, .. }
        | Decision::GrantVote { candidate: other, .. }
        | Decision::RefuseVote { candidate: other, .. }
        | Decision::CountVote { voter: other, .. }
        | Decision::HandOver { to: other }
        | Decision::KeepLeadership { to: other }
        | Decision::AdoptTerm { shown_by: other, .. }
        | Decision::AcceptLeader { leader: other, .. }
        | Decision::AcceptEntries { leader: other, .. }
        | Decision::RefuseEntries { leader: other, .. }
        | Decision::RefuseStaleTerm { from: other, .. }
        | Decision::BackUp { follower: other, .. }
        | Decision::Ignore { from: other, .. } => singleton(other),
        _ => ServerSet::EMPTY,
    }
}

fn singleton(server: ServerId) -> ServerSet {
    [server].into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views;
    use raftglass_sim::{Action, Micros, Setup, World};
    use std::collections::BTreeMap;

    fn count_last_event(world: &World, into: &mut BTreeMap<EventCategory, usize>) {
        let last: Vec<&Notification> =
            world.recent().iter().filter(|notification| notification.event == world.events()).collect();
        for (kind, _) in classified(&last) {
            *into.entry(kind).or_default() += 1;
        }
    }

    #[test]
    fn idle_cluster_has_only_heartbeats() {
        let mut world = World::new(Setup::new(7, 5)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        assert!(views::newest_leader(&world).is_some(), "the seed elects a leader within a second");
        let mut kinds = BTreeMap::new();
        while world.now() < Micros::from_millis(2_000) {
            world.step();
            count_last_event(&world, &mut kinds);
        }
        assert_eq!(kinds.keys().collect::<Vec<_>>(), [&EventCategory::Heartbeats], "{kinds:?}");
    }

    #[test]
    fn command_produces_client_replication_disk_and_network_events() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (server, _) = views::newest_leader(&world).expect("a leader");
        let mut kinds = BTreeMap::new();
        world.act(Action::Propose { server, command: "set x 5".into() }).expect("it leads");
        count_last_event(&world, &mut kinds);
        for _ in 0..40 {
            world.step();
            count_last_event(&world, &mut kinds);
        }
        assert!(kinds[&EventCategory::Clients] >= 4, "accepted once, applied three times: {kinds:?}");
        assert!(kinds[&EventCategory::Replication] >= 3, "{kinds:?}");
        assert!(kinds[&EventCategory::Disk] == 3 && kinds[&EventCategory::Network] >= 6, "{kinds:?}");
    }

    #[test]
    fn heartbeats_are_hidden_by_default() {
        assert!(!Kinds::USUAL.has(EventCategory::Heartbeats));
        assert!(
            EventCategory::ALL
                .iter()
                .all(|kind| *kind == EventCategory::Heartbeats || Kinds::USUAL.has(*kind))
        );
        assert!(Kinds::USUAL.toggled(EventCategory::Heartbeats).has(EventCategory::Heartbeats));
        assert!(!Kinds::USUAL.toggled(EventCategory::Disk).has(EventCategory::Disk));
    }
}

//! Classifies happenings for the filter: their category, and the servers that they involve.

use raftglass_raft::{self as raft, Decision, Ignored, ServerId, ServerSet, Timer};
use raftglass_sim::{Happening, HappeningKind, LossReason, MessageSummary};
pub use raftglass_text::panels::events::Kind;

/// A bit set of event categories ([`Kind`]), for filtering the event list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Kinds(u8);

impl Kinds {
    /// The default set: every kind except heartbeats.
    pub const USUAL: Kinds = Kinds(!(1 << Kind::Heartbeats as u8));

    #[must_use]
    pub fn count(self) -> usize {
        Kind::ALL.into_iter().filter(|kind| self.has(*kind)).count()
    }

    #[must_use]
    pub fn has(self, kind: Kind) -> bool {
        self.0 & (1 << kind as u8) != 0
    }

    #[must_use]
    pub fn toggled(self, kind: Kind) -> Kinds {
        Kinds(self.0 ^ (1 << kind as u8))
    }
}

/// Pairs each happening (simulator notification) with its category. The slice must contain all happenings of
/// each simulation event, since a reply to a heartbeat is recognized only by its request.
pub fn classified<'a>(happenings: &'a [&'a Happening]) -> impl Iterator<Item = (Kind, &'a Happening)> {
    let events = happenings.chunk_by(|one, other| one.event == other.event);
    events.flat_map(|event| event.iter().map(move |happening| (classify(&happening.what, event), *happening)))
}

/// Returns the category of a happening (simulator notification). `event` holds all happenings of the same
/// simulation event.
fn classify(happening_kind: &HappeningKind, event: &[&Happening]) -> Kind {
    match happening_kind {
        HappeningKind::Decided { decision, .. } => classify_decision(decision, event),
        HappeningKind::VoteRefused { .. } => Kind::Elections,
        HappeningKind::Sent(trip) => classify_message(answers_heartbeat(trip, event), trip),
        HappeningKind::Delivered(trip) => classify_message(brought_nothing_new(trip, event), trip),
        HappeningKind::Lost { trip, why } => classify_message(*why != LossReason::Dropped, trip),
        HappeningKind::Withheld { .. } => Kind::Network,
        HappeningKind::Fired { timer: Timer::Election, .. } => Kind::Elections,
        HappeningKind::Fired { timer: Timer::Heartbeat, .. } => Kind::Heartbeats,
        HappeningKind::Durable { .. }
        | HappeningKind::Torn { .. }
        | HappeningKind::DiskFull { .. }
        | HappeningKind::DiskFailed { .. }
        | HappeningKind::DiskChanged { .. }
        | HappeningKind::RefusedToStart { .. } => Kind::Disk,
        HappeningKind::Applied { .. } | HappeningKind::Proposed { .. } | HappeningKind::Client { .. } => {
            Kind::Clients
        }
        HappeningKind::Crashed { .. }
        | HappeningKind::Started { .. }
        | HappeningKind::Disconnected { .. }
        | HappeningKind::Connected { .. }
        | HappeningKind::Done(_)
        | HappeningKind::Reloaded => Kind::Faults,
    }
}

fn classify_decision(decision: &Decision, event: &[&Happening]) -> Kind {
    match decision {
        Decision::AcceptEntries { new_entries: 0, .. } => Kind::Heartbeats,
        Decision::AcceptEntries { .. }
        | Decision::Truncate { .. }
        | Decision::RefuseEntries { .. }
        | Decision::BackUp { .. }
        | Decision::Commit { .. }
        | Decision::WaitForOwnTerm { .. }
        | Decision::FollowCommit { .. } => Kind::Replication,
        Decision::ServeRead { .. } => Kind::Clients,
        Decision::Ignore { because: Ignored::NothingNew, .. } if !delivers_vote(event) => Kind::Heartbeats,
        _ => Kind::Elections,
    }
}

/// Classifies a message. A heartbeat or an AppendEntries reply is of kind `Heartbeats` if it is `routine`,
/// that is, had no effect.
fn classify_message(routine: bool, trip: &MessageSummary) -> Kind {
    let heartbeat = trip.is_heartbeat() || trip.kind == raft::Kind::AppendEntriesReply;
    if routine && heartbeat { Kind::Heartbeats } else { Kind::Network }
}

fn answers_heartbeat(sent: &MessageSummary, event: &[&Happening]) -> bool {
    sent.is_heartbeat() || delivered(event).any(|trip| trip.is_heartbeat() && trip.to == sent.from)
}

fn brought_nothing_new(trip: &MessageSummary, event: &[&Happening]) -> bool {
    let ignored = |happening: &&Happening| match &happening.what {
        HappeningKind::Decided { decision, .. } => {
            matches!(decision, Decision::Ignore { because: Ignored::NothingNew, .. })
        }
        _ => false,
    };
    trip.is_heartbeat() || event.iter().any(ignored)
}

fn delivers_vote(event: &[&Happening]) -> bool {
    delivered(event).any(|trip| matches!(trip.kind, raft::Kind::RequestVoteReply | raft::Kind::PreVoteReply))
}

fn delivered<'a>(event: &'a [&Happening]) -> impl Iterator<Item = &'a MessageSummary> {
    event.iter().filter_map(|happening| match &happening.what {
        HappeningKind::Delivered(trip) => Some(trip),
        _ => None,
    })
}

/// Returns the server that acts in a happening (simulator notification), and the other servers involved.
/// Actions, client events and reloads have neither.
#[must_use]
pub fn about(happening_kind: &HappeningKind) -> (Option<ServerId>, ServerSet) {
    let (actor, others) = match happening_kind {
        HappeningKind::Decided { server, decision } => (*server, counterpart(decision)),
        HappeningKind::VoteRefused { candidate, voter, .. } => (*candidate, singleton(*voter)),
        HappeningKind::Sent(MessageSummary { from, to, .. }) | HappeningKind::Withheld { from, to, .. } => {
            (*from, singleton(*to))
        }
        HappeningKind::Delivered(MessageSummary { from, to, .. })
        | HappeningKind::Lost { trip: MessageSummary { from, to, .. }, .. } => (*to, singleton(*from)),
        HappeningKind::Fired { server, .. }
        | HappeningKind::Durable { server, .. }
        | HappeningKind::Applied { server, .. }
        | HappeningKind::Proposed { server, .. }
        | HappeningKind::Crashed { server }
        | HappeningKind::DiskFull { server }
        | HappeningKind::Torn { server, .. }
        | HappeningKind::RefusedToStart { server }
        | HappeningKind::Started { server, .. }
        | HappeningKind::Disconnected { server }
        | HappeningKind::Connected { server }
        | HappeningKind::DiskChanged { server }
        | HappeningKind::DiskFailed { server } => (*server, ServerSet::EMPTY),
        HappeningKind::Client { .. } | HappeningKind::Done(_) | HappeningKind::Reloaded => {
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

    fn count_last_event(world: &World, into: &mut BTreeMap<Kind, usize>) {
        let last: Vec<&Happening> =
            world.recent().iter().filter(|happening| happening.event == world.events()).collect();
        for (kind, _) in classified(&last) {
            *into.entry(kind).or_default() += 1;
        }
    }

    #[test]
    fn idle_cluster_has_only_heartbeats() {
        let mut world = World::new(Setup::new(7, 5)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        assert!(views::leader(&world).is_some(), "the seed elects a leader within a second");
        let mut kinds = BTreeMap::new();
        while world.now() < Micros::from_millis(2_000) {
            world.step();
            count_last_event(&world, &mut kinds);
        }
        assert_eq!(kinds.keys().collect::<Vec<_>>(), [&Kind::Heartbeats], "{kinds:?}");
    }

    #[test]
    fn command_produces_client_replication_disk_and_network_events() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (server, _) = views::leader(&world).expect("a leader");
        let mut kinds = BTreeMap::new();
        world.act(Action::Propose { server, command: "set x 5".into() }).expect("it leads");
        count_last_event(&world, &mut kinds);
        for _ in 0..40 {
            world.step();
            count_last_event(&world, &mut kinds);
        }
        assert!(kinds[&Kind::Clients] >= 4, "accepted once, applied three times: {kinds:?}");
        assert!(kinds[&Kind::Replication] >= 3, "{kinds:?}");
        assert!(kinds[&Kind::Disk] == 3 && kinds[&Kind::Network] >= 6, "{kinds:?}");
    }

    #[test]
    fn heartbeats_are_hidden_by_default() {
        assert!(!Kinds::USUAL.has(Kind::Heartbeats));
        assert!(Kind::ALL.iter().all(|kind| *kind == Kind::Heartbeats || Kinds::USUAL.has(*kind)));
        assert!(Kinds::USUAL.toggled(Kind::Heartbeats).has(Kind::Heartbeats));
        assert!(!Kinds::USUAL.toggled(Kind::Disk).has(Kind::Disk));
    }
}

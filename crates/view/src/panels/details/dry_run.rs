//! A dry run of a message in flight: predicts the receiver's reaction by delivering the message to a clone.

use crate::common::views::log_view::marks;
use raftglass_raft::{Decision, Message, Output};
use raftglass_sim::{World, refuses_vote, vote_refused};
use raftglass_text::{self as text, Sentence};

/// The predicted reaction of a receiver if a message in flight arrived now.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Expected {
    pub decisions: Vec<Sentence>,
    /// Sentence that describes how a leader would update the sender's matchIndex and nextIndex.
    pub noted: Option<String>,
    /// The replies that the receiver would send, each with its title and its fields as name (from the paper)
    /// and value.
    pub answers: Vec<(&'static str, Vec<(&'static str, String)>)>,
    /// Whether the receiver would write to disk, which delays its reply.
    pub waits: bool,
    /// Whether the message is a request.
    pub asks: bool,
}

impl Expected {
    /// Predicts the reaction to `message`. Returns `None` if the receiver is not running.
    #[must_use]
    pub fn of(message: &Message, world: &World) -> Option<Expected> {
        let mut receiver = world.server(message.to)?.raft()?.clone();
        let before = marks(&receiver, message.from);
        let mut output = Output::explained();
        receiver.receive(message.clone(), &mut output);
        let decisions = output.decisions.unwrap_or_default();
        let answers = output.messages.iter().map(|gated| gated.message());
        let answers = answers.filter(|answer| answer.to == message.from);
        let refused = refuses_vote(&message.body);
        let sentence = |decision: &Decision| match vote_refused(&receiver, decision).filter(|_| refused) {
            Some(refusal) => text::notification(&refusal),
            None => text::decision(message.to, decision),
        };
        let after =
            marks(&receiver, message.from).filter(|after| before.is_some_and(|before| before != *after));
        Some(Expected {
            decisions: decisions.iter().map(sentence).collect(),
            noted: after.map(|after| text::leader_notes(message.to, message.from, after.matched, after.next)),
            answers: answers.map(|answer| (text::message_title(answer), text::fields(answer))).collect(),
            waits: !output.writes.is_empty(),
            asks: message.kind().is_request(),
        })
    }

    /// Returns whether the receiver would neither change its state nor reply.
    #[must_use]
    pub fn changes_nothing(&self) -> bool {
        self.decisions.is_empty() && self.noted.is_none() && self.answers.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::Role;
    use raftglass_sim::{Micros, NotificationKind, Setup};

    #[test]
    fn prediction_matches_actual_decisions() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        let mut compared = 0;
        while world.now() < Micros::from_millis(2_000) {
            let next = world.in_flight().min_by_key(|flight| flight.ends()).cloned();
            let expected = next.as_ref().and_then(|flight| Expected::of(&flight.message, &world));
            let due = next.as_ref().map(|flight| flight.ends());
            let events = world.events();
            if world.step().is_none() {
                break;
            }
            let (Some(flight), Some(expected)) = (next, expected) else { continue };
            if due != Some(world.now()) || flight.doomed.is_some() {
                continue;
            }
            // The decisions of this event match the prediction word for word.
            let describe = |kind: &NotificationKind| {
                matches!(kind, NotificationKind::Decided { .. } | NotificationKind::VoteRefused { .. })
                    .then(|| text::notification(kind))
            };
            let recent = world.recent().iter().filter(|notification| notification.event == events + 1);
            let decided: Vec<Sentence> =
                recent.filter_map(|notification| describe(&notification.what)).collect();
            assert_eq!(decided, expected.decisions);
            compared += 1;
        }
        assert!(compared > 50, "{compared} messages");
    }

    #[test]
    fn reply_updates_follower_progress() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        let mut noted = 0;
        while noted == 0 {
            world.step().expect("time passes");
            let replies = world.in_flight().filter(|flight| !flight.message.kind().is_request());
            for expected in replies.filter_map(|flight| Expected::of(&flight.message, &world)) {
                assert!(!expected.asks);
                noted += usize::from(expected.noted.is_some_and(|noted| noted.contains("matchIndex")));
            }
        }
    }

    #[test]
    fn dry_run_leaves_the_cluster_unchanged() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        while !world.in_flight().any(|flight| flight.message.is_heartbeat()) {
            world.step();
        }
        let leads = |server: &raftglass_sim::Server| {
            server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)))
        };
        assert!(world.servers().any(leads));
        let before = world.digest();
        let flight =
            world.in_flight().find(|flight| flight.message.is_heartbeat()).expect("one is there").clone();
        let expected = Expected::of(&flight.message, &world).expect("the receiver runs");
        assert_eq!(world.digest(), before);
        assert_eq!(expected.answers.len(), 1);
        assert_eq!(expected.answers[0].0, "AppendEntriesReply");
    }
}

//! Decides which events are told at the automatic pace, and whether playback waits for them.

use super::conclusion::leads_minority;
use super::story::commits_noop;
use super::{Narrator, Story, Topic, is_part_of, statement};
use crate::stage::waiting;
use raftglass_raft::{Body, Decision, ServerId};
use raftglass_sim::facts::Availability;
use raftglass_sim::{Micros, Notification, NotificationKind, World};
use raftglass_text::stage::statement::Statement;

/// An event is a repetition if the last one with its topic is at most this old, and the user has not acted since.
const REPETITION: Micros = Micros::from_millis(300);

/// How a notification is told at the automatic pace.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Urgency {
    /// It is told only if the current sentence has been read.
    Repetition,
    /// It is told after the repair that it would interrupt.
    Postponed,
    /// It is told after the current sentence, unless something more important happens first.
    Aside,
    /// Playback waits for it.
    News,
    /// It is the effect of the user's action, and is told at once.
    Immediate,
}

impl Narrator {
    /// Returns whether the sentence changes with the notifications after the number `seen`, so that playback should
    /// not get there before it has been read. Call it on a copy, for each event of a copy of the cluster.
    pub(in crate::stage) fn is_worth_waiting_for(&mut self, seen: u64, world: &World) -> bool {
        let has_beat = self.beat_statement().is_some();
        let mut told = self
            .current
            .iter_mut()
            .filter(|_| !has_beat)
            .chain(self.next.iter_mut().filter(|_| !self.is_next_held));
        told.any(|story| story.update(world))
            || world.since(seen).any(|fresh| self.urgency(fresh, world) >= Some(Urgency::News))
    }

    /// Classifies a notification at the automatic pace, and notes its topic. Returns `None` if it is not told.
    fn urgency(&mut self, notification: &Notification, world: &World) -> Option<Urgency> {
        if self.repairs_restarted_log(notification, world) {
            return Some(Urgency::News);
        }
        let topic = Topic::of(notification, world)?;
        if self.restart.as_ref().is_some_and(|restart| restart.omits(topic, world))
            || self.is_futile(notification, world)
            || self.is_distraction(topic, notification, world)
        {
            return None;
        }
        let last_seen =
            topic.repetition_slot().and_then(|slot| self.last_seen[slot].replace(notification.at));
        let latest = self.next.as_ref().or(self.current.as_ref());
        let repaired =
            latest.filter(|latest| latest.topic == Some(Topic::Rejection)).and_then(Story::subject);
        let tells_campaign = |term| {
            let told = self.current.iter().chain(&self.next).map(|story| &story.notification.what);
            told.filter_map(decision)
                .any(|told| matches!(told, Decision::Campaign { term: rival, .. } if rival == term))
        };
        match (topic, &notification.what) {
            (Topic::Vote, _) => None,
            // A rival candidate can be seen on the ring.
            (_, NotificationKind::Decided { decision: Decision::Campaign { term, .. }, .. })
                if tells_campaign(term) =>
            {
                None
            }
            (Topic::Commit, _) if commits_noop(notification, world) => None,
            // The rival may be about to win.
            (Topic::Refusal { has_rival: true }, _) => Some(Urgency::Aside),
            (Topic::Rejection, NotificationKind::Decided { server, .. }) if is_overtaken(*server, world) => {
                None
            }
            (Topic::Repaired, NotificationKind::Decided { decision: Decision::AcceptEntries { .. }, .. })
                if repaired.is_none() =>
            {
                None
            }
            // A single request is told to its end.
            (Topic::Commit | Topic::ServedRead, _)
                if waiting::requests(world).count() == 1 && world.setup().clients.count == 0 =>
            {
                Some(Urgency::News)
            }
            (Topic::IndirectCommit, _) if repaired.is_some() => Some(Urgency::Postponed),
            // One repair is told to its end, and no other meanwhile.
            (Topic::Rejection | Topic::Repaired, NotificationKind::Decided { server, .. })
                if repaired.is_some() =>
            {
                let is_end = topic == Topic::Repaired && repaired == Some(*server);
                let is_new = last_seen.is_none_or(|seen| notification.at.since(seen) > REPETITION);
                (is_end || topic == Topic::Rejection && is_new).then_some(Urgency::News)
            }
            _ if last_seen.is_some_and(|seen| notification.at.since(seen) <= REPETITION) => {
                Some(Urgency::Repetition)
            }
            (
                _,
                NotificationKind::Decided { .. }
                | NotificationKind::Delivered(_)
                | NotificationKind::Client { .. },
            ) => Some(Urgency::News),
            _ => Some(Urgency::Immediate),
        }
    }

    fn repairs_restarted_log(&self, notification: &Notification, world: &World) -> bool {
        self.restart.as_ref().is_some_and(|restart| restart.is_repaired_by(notification, world))
    }

    /// Returns whether an event would only distract from a waiting client, or delay its answer.
    fn is_distraction(&self, topic: Topic, notification: &Notification, world: &World) -> bool {
        let current =
            self.story().filter(|story| !story.has_ended()).and_then(|story| story.statement.as_ref());
        let is_blocked = matches!(current, Some(Statement::NoAnswer { .. }));
        let has_given_up = matches!(current, Some(Statement::GaveUp { .. }));
        if !has_given_up && waiting::requests(world).next().is_none() {
            return false;
        }
        let is_hopeless = |server| !Availability::of(world).reaches_majority(server);
        match (topic, &notification.what, statement::of(notification, world)) {
            (Topic::Campaign | Topic::Refusal { .. }, NotificationKind::Decided { server, .. }, _)
                if is_hopeless(*server) =>
            {
                true
            }
            (.., Some(Statement::Appends { is_retry: true, server, .. })) => {
                is_blocked || is_hopeless(server)
            }
            (Topic::Proposal, NotificationKind::Client { tag, .. }, _) => {
                is_blocked
                    && waiting::requests(world).any(|request| request.tag == *tag && request.attempts() > 1)
            }
            (.., Some(Statement::NoAnswer { .. })) => is_blocked,
            (.., Some(Statement::Redirected { leader, .. })) => {
                is_blocked || waiting::requests(world).count() > 1 || leads_minority(leader, world)
            }
            (_, NotificationKind::Decided { decision: Decision::Truncate { .. }, .. }, _) => false,
            (
                Topic::Refusal { .. }
                | Topic::OldTerm
                | Topic::Rejection
                | Topic::Repaired
                | Topic::PendingRead,
                ..,
            ) => waiting::is_delayed(world),
            _ => false,
        }
    }

    pub(super) fn hear_at_pace(&mut self, notification: &Notification, world: &World) {
        let Some(urgency) = self.urgency(notification, world) else { return };
        let is_read = self.next.is_none() && self.is_read();
        let interrupts_repair = || {
            self.story().is_some_and(|current| {
                current.topic == Some(Topic::Rejection) && current.current_reason(world).is_some()
            })
        };
        if urgency == Urgency::Repetition && (!is_read || interrupts_repair())
            || self.current().is_some_and(|current| is_part_of(notification, current))
        {
            return;
        }
        let story = if self.repairs_restarted_log(notification, world) {
            Story::of_catching_up(notification, world)
        } else {
            Story::new(notification, world)
        };
        if story.has_ended() {
            return;
        }
        let replaces = |next: &Story| story.weight() >= next.weight();
        if urgency == Urgency::Postponed {
            self.postponed = Some(story);
        } else if urgency == Urgency::Immediate || is_read && urgency != Urgency::Aside {
            self.next = None;
            self.tell(story);
        } else if self.next.as_ref().is_some_and(|next| {
            next.topic == Some(Topic::StepDown) && next.notification.event == notification.event
        }) {
            // The step-down is told first, and then the server's answer to the same message.
            self.tell_next();
            self.next = Some(story);
        } else if self.next.as_ref().is_none_or(replaces) {
            self.next = Some(story);
        }
    }
}

/// Returns whether the entries that a follower lacks are in flight, so that another message has only overtaken them.
fn is_overtaken(follower: ServerId, world: &World) -> bool {
    let Some(last) = world.server(follower).map(|server| server.log().last()) else { return false };
    let coming = world
        .in_flight()
        .filter(|flight| flight.message.to == follower && flight.held.is_none() && flight.doomed.is_none());
    coming.map(|flight| &flight.message.body).any(|body| matches!(body, Body::AppendEntries { prev_log, entries, .. } if *prev_log == last && !entries.is_empty()))
}

fn decision(kind: &NotificationKind) -> Option<&Decision> {
    match kind {
        NotificationKind::Decided { decision, .. } => Some(decision),
        _ => None,
    }
}

//! The facts of the sentences that need more than their notification: those about clients, commands and restarts.

use super::disks;
use super::retained::after;
use crate::common::views::first_attempt;
use crate::stage::quick_actions::user_journeys;
use crate::stage::service::in_sentence;
use raftglass_node::kv::{Answer, RequestTag};
use raftglass_raft::{Decision, Index, Payload, ServerId};
use raftglass_sim::facts::Availability;
use raftglass_sim::{
    ClientMessageBody, ClientStep, JourneyEnd, Leg, LegOutcome, Micros, Notification, NotificationKind,
    ReadResult, WhyGaveUp, World,
};
use raftglass_text::command_in_short;
use raftglass_text::stage::statement::Statement;

/// Maximum width of a command in a sentence, in characters.
pub(super) const MAX_COMMAND: usize = 24;

pub(super) fn of(notification: &Notification, world: &World) -> Option<Statement> {
    match notification.what {
        NotificationKind::Started { incarnation: 2.., .. } | NotificationKind::Reloaded => {
            Some(disks::read_in(notification, world))
        }
        // Its cells are no longer filled, which must not look as if a commit were undone.
        NotificationKind::Crashed { server } if world.committed_upto() > Index::ZERO => {
            Some(Statement::Crashes { server })
        }
        NotificationKind::DiskChanged { server } => {
            Some(Statement::DiskChanged { server, state: disks::state_after(notification, server, world)? })
        }
        NotificationKind::RefusedToStart { server } => {
            world.server(server)?.disk().damage()?.is_missing.then_some(Statement::NoDisk { server })
        }
        NotificationKind::Proposed { server, entry, .. }
        | NotificationKind::Client { step: ClientStep::Taken { server, entry }, .. } => {
            let (log, index) =
                (Some(world.server(server)?.log()).filter(|log| log.contains(entry))?, entry.index);
            let command = command_in_short(&log.get(index)?.payload, MAX_COMMAND);
            Some(Statement::Appends { server, command, index, is_retry: first_attempt(log, index).is_some() })
        }
        NotificationKind::Decided {
            server,
            decision: Decision::Campaign { term, majority: 2.., told_by: None },
        } => Some(Statement::Campaigns { server, term }),
        NotificationKind::Decided { server, decision: Decision::Commit { from, to, term, current, .. } } => {
            let is_own_noop =
                term == current && world.server(server)?.log().get(to)?.payload == Payload::Noop;
            (is_own_noop && from.next() < to).then(|| Statement::CommitsEarlierTerms {
                server,
                from: from.next(),
                to: to.previous(),
            })
        }
        NotificationKind::Decided { server, decision: Decision::ServeRead { .. } } => {
            let (key, value) = answered_read(server, notification.at, world)?;
            Some(Statement::Reads { server, key: in_sentence(key), value: value.map(in_sentence) })
        }
        NotificationKind::Client { tag, step: ClientStep::GaveUp { why: WhyGaveUp::NoAnswer } } => {
            user_journeys(world)
                .any(|journey| journey.tag == tag)
                .then_some(Statement::GaveUp { client: tag.client })
        }
        NotificationKind::Client { tag, step: ClientStep::Asks { .. } } => {
            why_asked(notification, tag, world)
        }
        _ => None,
    }
}

/// Returns why one of the user's clients asks a server, if that is worth telling: its first timeout, its first
/// redirect to a leader, or any timeout without a majority.
fn why_asked(notification: &Notification, tag: RequestTag, world: &World) -> Option<Statement> {
    let (journey, client) = (user_journeys(world).find(|journey| journey.tag == tag)?, tag.client);
    let asks_again = |later: &&Notification| matches!(later.what, NotificationKind::Client { tag: other, step: ClientStep::Asks { .. } } if other == tag);
    let count = journey.legs.len().checked_sub(after(world, notification).filter(asks_again).count())?;
    let [ref earlier @ .., previous, Leg { server: next, attempt, .. }] = journey.legs[..count] else {
        return None;
    };
    if previous.attempt < attempt {
        return match Availability::of(world).obstacle() {
            Some(obstacle) => Some(Statement::NoAnswer { client, obstacle }),
            None => (attempt == 2 && journey.omitted == 0)
                .then_some(Statement::TimedOut { client, server: previous.server }),
        };
    }
    let names_leader = |fate| matches!(fate, LegOutcome::Redirected { leader: Some(_) });
    let is_first = names_leader(previous.fate) && !earlier.iter().any(|leg| names_leader(leg.fate));
    is_first.then_some(Statement::Redirected { client, server: previous.server, leader: next })
}

/// Returns the key and the value of a read that `server` had answered by the time `at`, and that was still open then.
fn answered_read(server: ServerId, at: Micros, world: &World) -> Option<(&str, Option<&str>)> {
    for read in world.reads().iter().rev().filter(|read| read.server == server) {
        if let ReadResult::Answered { value, at: answered_at, .. } = &read.result
            && *answered_at == at
        {
            return Some((&read.key, value.as_deref()));
        }
    }
    let is_served = |leg: &Leg| leg.server == server && matches!(leg.fate, LegOutcome::Read { .. });
    let journey = user_journeys(world)
        .find(|journey| journey.since <= at && journey.legs.last().is_some_and(is_served))?;
    let answer = match &journey.end {
        Some((end, JourneyEnd::Answered(answer))) if *end >= at => answer,
        _ => world.client_messages().iter().find_map(|message| match &message.says {
            ClientMessageBody::Answer(answer) if message.tag == journey.tag => Some(answer),
            _ => None,
        })?,
    };
    let value = if let Answer::Value(value) = answer { Some(value.as_str()) } else { None };
    Some((journey.command.strip_prefix("get ")?, value))
}

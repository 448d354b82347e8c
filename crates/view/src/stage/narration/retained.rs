//! The notifications that a simulated cluster retains: all recent ones, and the notable ones before them.

use raftglass_raft::{Decision, ServerId};
use raftglass_sim::{Notification, NotificationKind, World};

/// Returns the retained notifications whose number is below `end`, newest first.
pub(in crate::stage) fn newest_first(world: &World, end: u64) -> impl Iterator<Item = &Notification> {
    let (recent, first) = (world.recent(), first_recent(world));
    let count = end.saturating_sub(first).min(recent.len() as u64) as usize;
    let older = world.notable().rev().skip_while(move |older| older.number >= first.min(end));
    recent.range(..count).rev().chain(older)
}

/// Returns the retained notifications before `notification`, newest first.
pub(in crate::stage) fn before<'a>(
    world: &'a World,
    notification: &Notification,
) -> impl Iterator<Item = &'a Notification> + use<'a> {
    newest_first(world, notification.number)
}

/// Returns the retained notifications after `notification`, oldest first.
pub(in crate::stage) fn after<'a>(
    world: &'a World,
    notification: &Notification,
) -> impl Iterator<Item = &'a Notification> + use<'a> {
    let (number, first) = (notification.number, first_recent(world));
    let older = world.notable().take_while(move |older| number < first && older.number < first);
    older.filter(move |older| older.number > number).chain(world.since(number))
}

fn first_recent(world: &World) -> u64 {
    world.recent().front().map_or(0, |first| first.number)
}

/// Returns the decision that a notification reports, if it is one of `id`.
pub(in crate::stage) fn decision_of(notification: &Notification, id: ServerId) -> Option<&Decision> {
    match &notification.what {
        NotificationKind::Decided { server, decision } if *server == id => Some(decision),
        _ => None,
    }
}

//! The facts about a disk that the user has changed, and about the disks that a restart has read.

use super::retained::after;
use raftglass_raft::{ServerId, ServerSet, Term};
use raftglass_sim::{Action, Damage, Notification, NotificationKind, World};
use raftglass_text::stage::disk::DiskState;
use raftglass_text::stage::statement::Statement;

/// Returns the present state of the disk whose `change` is reported, or `None` if there is nothing to tell.
pub(super) fn state_after(change: &Notification, id: ServerId, world: &World) -> Option<DiskState> {
    let server = world.server(id)?;
    let disk = server.disk();
    let last = disk.durable().log().last_index();
    let is_running = server.running().is_some();
    Some(match (last_change(change, id, world)?, disk.damage()) {
        (Action::FillDisk { .. }, _) => DiskState::Full,
        (Action::FreeDisk { .. }, _) => DiskState::Writable,
        // A running server does not read its disk.
        _ if is_running => return None,
        (_, Some(damage)) => state_of(damage),
        _ if disk.cells().is_empty() => DiskState::Empty,
        (Action::Repair { .. }, None) => DiskState::Repaired(last),
        (_, None) => DiskState::Edited(last),
    })
}

/// Returns the last action that has changed a server's disk at the moment of `change`.
fn last_change<'a>(change: &Notification, id: ServerId, world: &'a World) -> Option<&'a Action> {
    let actions = world.record().actions();
    let newest_first = (0..actions.len()).rev().filter_map(|number| actions.get(number));
    let mut at_that_moment =
        newest_first.skip_while(|placed| placed.at > change.at).take_while(|placed| placed.at == change.at);
    at_that_moment.find_map(|placed| match placed.action {
        Action::SetCell { server, .. }
        | Action::Wipe { server }
        | Action::Repair { server }
        | Action::FillDisk { server }
        | Action::FreeDisk { server }
            if server == id =>
        {
            Some(&placed.action)
        }
        _ => None,
    })
}

fn state_of(damage: &Damage) -> DiskState {
    match (damage.term, damage.vote, &damage.entries[..]) {
        _ if damage.is_missing => DiskState::Missing,
        (true, false, []) => DiskState::DamagedTerm,
        (false, true, []) => DiskState::DamagedVote,
        (false, false, [index]) => DiskState::DamagedEntry(*index),
        _ => DiskState::Damaged,
    }
}

/// Returns what the servers have read in a `restart`, which reports the start of one server or a reload of all.
pub(super) fn read_in(restart: &Notification, world: &World) -> Statement {
    let empty_disk = |notification: &Notification| match notification.what {
        // Every vote and entry has a later term.
        NotificationKind::Started { server, term: Term::ZERO, .. } => Some(server),
        _ => None,
    };
    let (server, servers): (_, ServerSet) = match restart.what {
        NotificationKind::Started { server, .. } => (Some(server), empty_disk(restart).into_iter().collect()),
        _ => (
            None,
            after(world, restart).take_while(|later| later.at == restart.at).filter_map(empty_disk).collect(),
        ),
    };
    if servers.is_empty() { Statement::DiskRead { server } } else { Statement::EmptyDisks { servers } }
}

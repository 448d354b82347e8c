//! The conclusions that only an observer of the whole cluster can draw: who cannot commit or win, and who agrees.

use super::Story;
use super::statement::MAX_COMMAND;
use crate::stage::logs::entry_name;
use raftglass_raft::{Decision, Raft, ServerId};
use raftglass_sim::facts::{self, Availability, leaders, running};
use raftglass_sim::{NotificationKind, World};
use raftglass_text::stage::statement::Statement;

/// Returns the consequence of a story's event for a leader that is cut off from the majority.
pub(super) fn of(story: &Story, world: &World) -> Option<Statement> {
    if world.setup().rules.modified() {
        return None;
    }
    match (&story.statement, &story.notification.what) {
        (&Some(Statement::Appends { server, ref command, index, .. }), _) => {
            leaders(world).find(|leader| leader.id() == server && leader.commit_index() < index)?;
            cannot_commit(server, command.clone(), world)
        }
        (_, &NotificationKind::Decided { server, decision: Decision::BecomeLeader { term, .. } }) => {
            let old = leaders(world).find(|leader| leader.term() < term)?.id();
            let availability = Availability::of(world);
            let is_cut_off = !availability.reaches(server, old) && !availability.reaches_majority(old);
            (is_cut_off && availability.working_leader() == Some((server, term)))
                .then_some(Statement::TwoLeaders { new: server, old })
        }
        _ => None,
    }
}

/// Returns the reason why a leader cannot commit a new command, if it reaches no majority.
pub(crate) fn cannot_commit(server: ServerId, command: String, world: &World) -> Option<Statement> {
    // A count of servers would hide the real cause, which has a sentence of its own.
    if facts::loses_all(world) {
        return None;
    }
    let reached = Availability::of(world).reached_by(server).len();
    let all = world.members().len();
    // A suspended leader does not even reach itself.
    if !(1..world.members().majority()).contains(&reached) {
        return None;
    }
    if receivers(server, world) > reached {
        return Some(Statement::TooFewConfirm { server, command, confirming: reached, all });
    }
    Some(Statement::CannotCommit { server, command, reached, all })
}

/// Returns the reason why a server campaigns in vain, if it is cut off from a leader that can commit.
pub(super) fn cannot_win(server: ServerId, world: &World) -> Option<Statement> {
    let availability = Availability::of(world);
    let (leader, _) = availability.working_leader()?;
    let reached = availability.reached_by(server).len();
    // A stopped server does not even reach itself, and a broken rule may let a minority win.
    if reached == 0 || world.setup().rules.modified() || !facts::is_cut_off(world, server) {
        return None;
    }
    // A full or failing disk stops its server only at the next write.
    let can_save =
        |id| world.server(id).is_some_and(|server| !server.disk().full() && !server.disk().failing());
    let saving = availability.reached_by(leader).iter().filter(|id| can_save(*id)).count();
    if !can_save(leader) || saving < world.members().majority() {
        return None;
    }
    Some(Statement::CannotWin { server, reached, all: world.members().len(), leader })
}

/// Returns the number of servers that get the messages of `sender`, even if their replies are lost.
fn receivers(sender: ServerId, world: &World) -> usize {
    let active = world.servers().filter(|server| server.running().is_some() && !server.paused());
    active.filter(|server| facts::hears(world, server.id(), sender)).count()
}

/// Returns the reason why waiting will commit nothing, if the state proves one.
pub(crate) fn why_stuck(world: &World) -> Option<Statement> {
    let availability = Availability::of(world);
    if let Some(obstacle) = availability.obstacle() {
        return Some(Statement::Unavailable { obstacle: Some(obstacle) });
    }
    if let Some((leader, index)) = facts::inherited_entry(world) {
        let command = entry_name(&world.server(leader)?.log().get(index)?.payload, index, MAX_COMMAND);
        return Some(Statement::AwaitsWrite { leader, command });
    }
    // Its heartbeats keep a majority from electing another leader.
    let (leader, _) = facts::current_leader(world)?;
    let is_heard =
        availability.reaches(leader, leader) && receivers(leader, world) >= world.members().majority();
    (is_heard && !availability.reaches_majority(leader)).then_some(Statement::LacksReplies { leader })
}

/// Returns the ending of a healing, if a majority runs and every running server has applied the leader's whole log.
pub(crate) fn reunited(world: &World) -> Option<Statement> {
    let leader = leaders(world).next()?;
    let last = leader.log().last();
    let agrees = |raft: &Raft| {
        raft.leader() == Some(leader.id()) && raft.log().last() == last && raft.last_applied() == last.index
    };
    let has_majority = running(world).count() >= world.members().majority();
    (has_majority && running(world).all(agrees)).then_some(Statement::Reunited { leader: leader.id() })
}

/// Returns whether a server leads, but reaches no majority.
pub(super) fn leads_minority(server: ServerId, world: &World) -> bool {
    leaders(world).any(|leader| leader.id() == server) && !Availability::of(world).reaches_majority(server)
}

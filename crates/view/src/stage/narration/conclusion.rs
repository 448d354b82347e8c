//! The conclusions that only an observer of the whole cluster can draw: who cannot commit or win, and who agrees.

use super::Story;
use crate::common::availability::Availability;
use crate::common::views::{self, ServerView};
use crate::stage::leadership::Leadership;
use raftglass_raft::{Decision, Raft, Role, ServerId};
use raftglass_sim::{NotificationKind, Server, World};
use raftglass_text::stage::statement::Statement;

/// Returns the consequence of a story's event for a leader that is cut off from the majority.
pub(super) fn of(story: &Story, world: &World) -> Option<Statement> {
    if world.setup().rules.modified() {
        return None;
    }
    match (&story.statement, &story.notification.what) {
        (&Some(Statement::Appends { server, ref command, index, .. }), _) => {
            leaders(world).find(|leader| leader.id() == server && leader.commit_index() < index)?;
            let availability = Availability::of(world);
            let members = world.members();
            let reached = members.iter().filter(|other| availability.reaches(server, *other)).count();
            // A suspended leader does not even reach itself.
            let is_minority = (1..members.majority()).contains(&reached);
            is_minority.then(|| Statement::CannotCommit {
                server,
                command: command.clone(),
                reached,
                all: members.len(),
            })
        }
        (_, &NotificationKind::Decided { server, decision: Decision::BecomeLeader { term, .. } }) => {
            let old = leaders(world).find(|leader| leader.term() < term)?.id();
            let availability = Availability::of(world);
            let is_cut_off = !availability.reaches(server, old) && !availability.reaches_majority(old);
            (is_cut_off && availability.leader() == Some((server, term)))
                .then_some(Statement::TwoLeaders { new: server, old })
        }
        _ => None,
    }
}

/// Returns the ending of a healing, if a majority runs and every running server has applied the leader's whole log.
pub(super) fn reunited(world: &World) -> Option<Statement> {
    let leader = leaders(world).next()?;
    let last = leader.log().last();
    let agrees = |raft: &Raft| {
        raft.leader() == Some(leader.id()) && raft.log().last() == last && raft.last_applied() == last.index
    };
    let has_majority = running(world).count() >= world.members().majority();
    (has_majority && running(world).all(agrees)).then_some(Statement::Reunited { leader: leader.id() })
}

/// Returns the status of a split vote among the servers that can elect a leader. The other side of a partition cannot
/// decide it.
pub(crate) fn split_vote(world: &World) -> Option<Leadership> {
    let candidates = || running(world).filter(|raft| matches!(raft.role(), Role::Candidate(_)));
    if candidates().count() < 2 {
        return None;
    }
    let availability = Availability::of(world);
    let takes_part = |voter: &ServerView| {
        let counts_for = |candidate: &Raft| {
            let has_voted = voter.term == candidate.term() && voter.vote == Some(candidate.id());
            has_voted || availability.reaches(candidate.id(), voter.id)
        };
        candidates().filter(|candidate| availability.reaches_majority(candidate.id())).any(counts_for)
    };
    let voters: Vec<ServerView> = views::on_the_ring(world).filter(takes_part).collect();
    let Leadership::SplitVote { majority, .. } = Leadership::of(&voters) else { return None };
    Some(Leadership::SplitVote { majority, servers: world.members().len() })
}

/// Returns whether a server leads, but reaches no majority.
pub(super) fn leads_minority(server: ServerId, world: &World) -> bool {
    leaders(world).any(|leader| leader.id() == server) && !Availability::of(world).reaches_majority(server)
}

fn running(world: &World) -> impl Iterator<Item = &Raft> {
    world.servers().filter_map(Server::raft)
}

fn leaders(world: &World) -> impl Iterator<Item = &Raft> {
    running(world).filter(|raft| matches!(raft.role(), Role::Leader(_)))
}

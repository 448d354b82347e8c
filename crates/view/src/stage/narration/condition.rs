//! The condition under which a story's sentence is true, and the ending that replaces it afterwards.

use super::retained::after;
use super::{Story, Topic, conclusion, statement};
use crate::stage::reason::{Check, Operands};
use crate::stage::waiting;
use raftglass_raft::{Decision, Index, Raft, Role, ServerId, ServerSet};
use raftglass_sim::facts::Availability;
use raftglass_sim::{Notification, NotificationKind, Server, World};
use raftglass_text::stage::statement::Statement;

impl Story {
    /// Returns whether the state that the sentence describes still holds. A sentence about an event stays true.
    pub(super) fn holds(&self, world: &World) -> bool {
        if self.conclusion.is_some() {
            return conclusion::of(self, world) == self.conclusion;
        }
        let is = |id: ServerId, condition: &dyn Fn(&Raft) -> bool| {
            world.server(id).and_then(Server::raft).is_some_and(condition)
        };
        let leads = |raft: &Raft| matches!(raft.role(), Role::Leader(_));
        let campaigns = |raft: &Raft| matches!(raft.role(), Role::Candidate(_));
        let has_just_happened = self.notification.event == world.events();
        match (&self.statement, &self.notification.what) {
            (Some(Statement::DiskRead { server }), _) => {
                restarted(*server, world).next().is_some()
                    && restarted(*server, world).all(|raft| raft.commit_index() == Index::ZERO)
            }
            (Some(Statement::EmptyDisks { servers }), _) => {
                servers.iter().all(|server| is(server, &|raft| raft.log().last_index() == Index::ZERO))
            }
            (Some(Statement::DiskChanged { .. }), _) => {
                statement::of(&self.notification, world) == self.statement
                    && !after(world, &self.notification).any(is_fault)
            }
            (Some(Statement::NoAnswer { client, obstacle }), _) => {
                waiting::deadline(world, *client).is_some()
                    && Availability::of(world).obstacle() == Some(*obstacle)
            }
            _ if self.awaits_disk() || self.topic == Some(Topic::PendingRead) => self.reason(world).is_some(),
            (_, &NotificationKind::Decided { server, decision }) => match decision {
                Decision::Campaign { term, .. } => is(server, &|raft| campaigns(raft) && raft.term() == term),
                Decision::BecomeLeader { term, .. } => is(server, &|raft| leads(raft) && raft.term() == term),
                Decision::GrantVote { candidate, .. } | Decision::RefuseVote { candidate, .. } => {
                    has_just_happened || is(candidate, &|raft| raft.leader().is_none())
                }
                Decision::WaitForOwnTerm { index, current, .. } => {
                    is(server, &|raft| leads(raft) && raft.term() == current && raft.commit_index() < index)
                }
                Decision::RefuseEntries { leader, prev_log, mine, .. } => {
                    has_just_happened
                        || is(leader, &leads)
                            && is(server, &|raft| raft.log().term_at(prev_log.index) == mine)
                }
                _ => true,
            },
            // The sentence says that the server keeps its disk.
            (_, &NotificationKind::Crashed { server }) => !after(world, &self.notification).any(
                |later| matches!(later.what, NotificationKind::DiskChanged { server: id } if id == server),
            ),
            // A later fault or repair may have undone it, and has a sentence of its own.
            _ => !is_fault(&self.notification) || !after(world, &self.notification).any(is_fault),
        }
    }

    /// Returns how the story has ended, or else the state of the cluster. It is true in `world`.
    pub(super) fn ending(&self, world: &World) -> Statement {
        if matches!(self.ending, Some(Statement::Reunited { .. }))
            && let Some(reunited) = conclusion::reunited(world)
        {
            return reunited;
        }
        if self.ending.as_ref().is_some_and(Statement::names_cause)
            && let Some(cause) = conclusion::why_stuck(world)
        {
            return cause;
        }
        let is_current = |raft: &&Raft| raft.last_applied() >= world.committed_upto().max(Index(1));
        let subject =
            self.subject().and_then(|id| world.server(id)).filter(|server| server.running().is_some());
        let servers: ServerSet = match (&self.statement, subject) {
            (&Some(Statement::DiskRead { server: Some(server) }), _)
                if restarted(Some(server), world)
                    .any(|raft| raft.last_applied() < world.committed_upto()) =>
            {
                return Statement::Behind { server };
            }
            (Some(Statement::EmptyDisks { servers }), _) => restarted(None, world)
                .filter(is_current)
                .map(Raft::id)
                .filter(|server| servers.contains(*server))
                .collect(),
            (Some(Statement::DiskRead { server }), _) => {
                restarted(*server, world).filter(is_current).map(Raft::id).collect()
            }
            (_, Some(server)) if self.topic == Some(Topic::Rejection) => {
                server.raft().filter(is_current).map(Raft::id).into_iter().collect()
            }
            (_, Some(server)) if self.awaits_disk() && server.disk().pending().len() == 0 => {
                return Statement::Saved { server: server.id() };
            }
            _ => ServerSet::EMPTY,
        };
        let availability = Availability::of(world);
        match availability.working_leader() {
            _ if !servers.is_empty() => Statement::CaughtUp { servers },
            Some((server, term)) => Statement::Leads { server, term },
            None => Statement::Unavailable { obstacle: availability.obstacle() },
        }
    }

    fn awaits_disk(&self) -> bool {
        self.first_reason.as_ref().is_some_and(|reason| {
            reason.check == Check::Made && matches!(reason.operands, Operands::Unsaved(_))
        })
    }
}

/// Returns the server if it runs, or for `None` all running servers.
fn restarted(server: Option<ServerId>, world: &World) -> impl Iterator<Item = &Raft> {
    world.servers().filter_map(Server::raft).filter(move |raft| server.is_none_or(|id| id == raft.id()))
}

/// Returns whether a notification begins or ends a fault.
fn is_fault(notification: &Notification) -> bool {
    use NotificationKind::{Connected, Disconnected, DiskChanged, DiskFull, Done, RefusedToStart};
    matches!(
        notification.what,
        Done(_)
            | Disconnected { .. }
            | Connected { .. }
            | RefusedToStart { .. }
            | DiskFull { .. }
            | DiskChanged { .. }
    )
}

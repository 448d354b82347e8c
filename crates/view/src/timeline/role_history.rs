//! The history of each server's role and term, in bounded memory.

use raftglass_raft::{Decision, Role, ServerId, Term};
use raftglass_sim::{Micros, Notification, NotificationKind, Server, World};

/// A server's role, or that it is stopped.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum State {
    Follower,
    Candidate,
    Leader,
    Stopped,
}

/// A period in which a server's role and term are constant. It lasts until the next stretch begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stretch {
    pub from: Micros,
    pub state: State,
    /// The server's current term; for a stopped server, the last term that it had.
    pub term: Term,
}

/// Returns the role change that a notification causes, if any: the server, its new role, and its new term if
/// the notification sets one.
#[must_use]
pub fn role_change(kind: &NotificationKind) -> Option<(ServerId, State, Option<Term>)> {
    match kind {
        NotificationKind::Decided { server, decision } => match decision {
            Decision::Campaign { term, .. } => Some((*server, State::Candidate, Some(*term))),
            Decision::BecomeLeader { term, .. } => Some((*server, State::Leader, Some(*term))),
            Decision::AdoptTerm { to, .. } => Some((*server, State::Follower, Some(*to))),
            Decision::AcceptLeader { .. } | Decision::LoseQuorum { .. } => {
                Some((*server, State::Follower, None))
            }
            _ => None,
        },
        NotificationKind::Crashed { server }
        | NotificationKind::DiskFull { server }
        | NotificationKind::DiskFailed { server }
        | NotificationKind::RefusedToStart { server } => Some((*server, State::Stopped, None)),
        // The term is restored from disk.
        NotificationKind::Started { server, term, .. } => Some((*server, State::Follower, Some(*term))),
        _ => None,
    }
}

/// Returns a server's current role and term. For a stopped server, the term is the one on its disk.
#[must_use]
pub fn standing(server: &Server) -> (State, Term) {
    match server.raft() {
        None => (State::Stopped, server.disk().durable().term()),
        Some(raft) => {
            let state = match raft.role() {
                Role::Follower(_) => State::Follower,
                Role::Candidate(_) => State::Candidate,
                Role::Leader(_) => State::Leader,
            };
            (state, raft.term())
        }
    }
}

/// The role history of each server, S1 first.
#[derive(Clone, Debug, Default)]
pub struct RoleHistory {
    servers: Vec<Stretches>,
}

impl RoleHistory {
    /// Records the role change that a notification causes, if any.
    pub fn hear(&mut self, notification: &Notification) {
        let Some((server, state, term)) = role_change(&notification.what) else { return };
        self.of_mut(server).record_change(notification.at, state, term);
    }

    /// Records the current roles and terms of a cluster whose earlier history is unavailable.
    pub fn settle(&mut self, world: &World) {
        for server in world.servers() {
            let (state, term) = standing(server);
            let stretches = self.of_mut(server.id());
            match stretches.all.last_mut() {
                Some(last) if last.state == state => {
                    last.term = if state == State::Stopped { last.term } else { term }
                }
                _ => stretches.record_change(world.now(), state, Some(term)),
            }
        }
    }

    fn of_mut(&mut self, server: ServerId) -> &mut Stretches {
        let index = server.position();
        if self.servers.len() <= index {
            self.servers.resize_with(index + 1, Stretches::default);
        }
        &mut self.servers[index]
    }

    /// Returns a server's stretches (periods of constant role and term), oldest first. The first begins with
    /// the run.
    #[must_use]
    pub fn of(&self, server: ServerId) -> &[Stretch] {
        self.servers.get(server.position()).map_or(&[], |stretches| &stretches.all)
    }

    #[must_use]
    pub fn at(&self, server: ServerId, at: Micros) -> Option<&Stretch> {
        let all = self.of(server);
        all.get(all.partition_point(|stretch| stretch.from <= at).saturating_sub(1))
    }

    /// Returns the leader at the given time; of several leaders, the one with the latest term.
    #[must_use]
    pub fn leader(&self, at: Micros) -> Option<ServerId> {
        let ids = (1..=self.servers.len()).filter_map(|number| ServerId::new(u8::try_from(number).ok()?));
        let leads = ids.filter_map(|id| {
            Some((self.at(id, at).filter(|stretch| stretch.state == State::Leader)?.term, id))
        });
        leads.max_by_key(|(term, _)| *term).map(|(_, id)| id)
    }

    /// Returns the history up to `at`, for a branch that forks there.
    #[must_use]
    pub fn up_to(&self, at: Micros) -> RoleHistory {
        let before = |stretches: &Stretches| Stretches {
            all: stretches.all.iter().take_while(|stretch| stretch.from <= at).copied().collect(),
            bucket: stretches.bucket,
        };
        RoleHistory { servers: self.servers.iter().map(before).collect() }
    }
}

/// One server's stretches (periods of constant role and term), at most [`Stretches::MAX_LEN`]. At that limit
/// the time buckets double in length, and only the last stretch of each is kept.
#[derive(Clone, Debug)]
struct Stretches {
    all: Vec<Stretch>,
    /// Length in virtual microseconds of the time buckets, each of which keeps only its last role change.
    bucket: u64,
}

impl Default for Stretches {
    fn default() -> Stretches {
        let first = Stretch { from: Micros::ZERO, state: State::Follower, term: Term::ZERO };
        Stretches { all: vec![first], bucket: 1 }
    }
}

impl Stretches {
    /// Maximum number of stretches (periods of constant role and term) kept, which exceeds a drawing's width
    /// in pixels.
    const MAX_LEN: usize = 4_096;

    fn record_change(&mut self, at: Micros, state: State, term: Option<Term>) {
        let before = self.all.last().map_or((State::Follower, Term::ZERO), |last| (last.state, last.term));
        let next = Stretch { from: at, state, term: term.unwrap_or(before.1) };
        if (next.state, next.term) == before {
            return;
        }
        if self.all.len() >= Stretches::MAX_LEN {
            self.bucket = self.bucket.saturating_mul(2).max(at.0 / Stretches::MAX_LEN as u64 * 2);
            std::mem::take(&mut self.all).into_iter().for_each(|stretch| self.merge(stretch));
        }
        self.merge(next);
    }

    fn merge(&mut self, next: Stretch) {
        let bucket_of = |stretch: &Stretch| stretch.from.0 / self.bucket;
        match self.all.last_mut().filter(|last| bucket_of(last) == bucket_of(&next)) {
            Some(last) => *last = Stretch { from: last.from, ..next },
            None => self.all.push(next),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::test_fixture::run_with_faults;

    fn at(millis: u64) -> Micros {
        Micros::from_millis(millis)
    }

    #[test]
    fn history_matches_the_servers_at_every_step() {
        let (mut role_history, mut last_number) = (RoleHistory::default(), 0);
        let world = run_with_faults(40, |world| {
            world.since(last_number).for_each(|notification| role_history.hear(notification));
            last_number = world.notification_count();
            for server in world.servers() {
                let last =
                    role_history.at(server.id(), world.now()).map(|stretch| (stretch.state, stretch.term));
                let stopped = server.running().is_none();
                assert!(
                    last == Some(standing(server))
                        || stopped && last.is_some_and(|stretch| stretch.0 == State::Stopped)
                );
            }
        });
        assert!(world.members().iter().all(|server| role_history.of(server).len() > 5));
    }

    #[test]
    fn stretches_are_bounded_and_the_last_is_exact() {
        let mut stretches = Stretches::default();
        for number in 1..=20_000 {
            let state = if number % 2 == 0 { State::Follower } else { State::Candidate };
            stretches.record_change(at(number * 3), state, Some(Term(number)));
            assert!(stretches.all.len() <= Stretches::MAX_LEN);
            assert_eq!(stretches.all.last().map(|last| (last.state, last.term)), Some((state, Term(number))));
        }
        assert!(stretches.all.is_sorted_by_key(|stretch| (stretch.from, stretch.term)));
        assert!(stretches.all.len() > Stretches::MAX_LEN / 8);
        // An unchanged state adds no stretch.
        let before = stretches.all.len();
        stretches.record_change(at(70_000), State::Follower, None);
        assert_eq!(stretches.all.len(), before);
    }

    #[test]
    fn latest_leader_wins_and_branch_inherits_earlier_history() {
        let mut role_history = RoleHistory::default();
        let id = |number| ServerId::new(number).expect("a server");
        role_history.of_mut(id(1)).record_change(at(10), State::Leader, Some(Term(1)));
        role_history.of_mut(id(3)).record_change(at(20), State::Leader, Some(Term(2)));
        role_history.of_mut(id(1)).record_change(at(30), State::Follower, Some(Term(2)));
        let leaders: Vec<_> =
            [5, 15, 25, 35].into_iter().map(|millis| role_history.leader(at(millis))).collect();
        assert_eq!(leaders, [None, Some(id(1)), Some(id(3)), Some(id(3))]);
        let branch = role_history.up_to(at(15));
        assert_eq!(
            (branch.of(id(1)).len(), branch.of(id(3)).len(), branch.leader(at(99))),
            (2, 1, Some(id(1)))
        );
    }
}

//! Whether the service is available: which leader can commit, or why none can.

use raftglass_raft::{Role, ServerId, ServerSet, Term};
use raftglass_sim::{Server, World};
use raftglass_text::stage::statement::Obstacle;

/// The part of a cluster's state that decides whether it can commit.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Availability {
    members: Vec<Member>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct Member {
    id: ServerId,
    /// `None` while the server is stopped.
    term: Option<Term>,
    leads: bool,
    is_suspended: bool,
    is_connected: bool,
    /// The servers to which its link is cut.
    cut: ServerSet,
}

impl Member {
    fn is_active(&self) -> bool {
        self.term.is_some() && !self.is_suspended
    }

    /// Returns whether a request to `other` gets a reply.
    fn reaches(&self, other: &Member) -> bool {
        let sends = |from: &Member, to: &Member| {
            from.is_active() && (from.id == to.id || from.is_connected && !from.cut.contains(to.id))
        };
        sends(self, other) && sends(other, self)
    }
}

impl Availability {
    pub fn of(world: &World) -> Availability {
        let member = |server: &Server| Member {
            id: server.id(),
            term: server.raft().map(|raft| raft.term()),
            leads: server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_))),
            is_suspended: server.paused(),
            is_connected: !world.disconnected().contains(server.id()),
            cut: world.members().iter().filter(|other| world.cut(server.id(), *other)).collect(),
        };
        Availability { members: world.servers().map(member).collect() }
    }

    /// Returns the leader that can commit, and its term: it reaches a majority that has no later term.
    pub fn leader(&self) -> Option<(ServerId, Term)> {
        let can_commit = |leader: &&Member| {
            leader.leads && self.is_majority(&|other| leader.reaches(other) && other.term <= leader.term)
        };
        self.members.iter().find(can_commit).and_then(|leader| Some((leader.id, leader.term?)))
    }

    pub fn reaches(&self, one: ServerId, other: ServerId) -> bool {
        let member = |id: ServerId| self.members.get(id.position());
        member(one).zip(member(other)).is_some_and(|(one, other)| one.reaches(other))
    }

    pub fn reaches_majority(&self, server: ServerId) -> bool {
        self.is_majority(&|other| self.reaches(server, other.id))
    }

    /// Returns the reason why no server reaches a majority, or `None` if one does.
    pub fn obstacle(&self) -> Option<Obstacle> {
        if !self.is_majority(&|member| member.term.is_some()) {
            Some(Obstacle::StoppedServers)
        } else if !self.is_majority(&Member::is_active) {
            Some(Obstacle::SuspendedServers)
        } else {
            self.members.iter().all(|member| !self.reaches_majority(member.id)).then_some(Obstacle::Partition)
        }
    }

    fn is_majority(&self, counts: &dyn Fn(&Member) -> bool) -> bool {
        2 * self.members.iter().filter(|member| counts(member)).count() > self.members.len()
    }
}

//! The view model of a server on the ring.

use raftglass_raft::{EntryId, Index, Role, ServerId, ServerSet, Term};
use raftglass_sim::Server;
use raftglass_text::{self as text, Label};

/// A server's role, or why it has none.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoleView {
    Follower,
    Candidate {
        votes: ServerSet,
    },
    Leader,
    Stopped,
    /// A trace has not shown it yet.
    Unknown,
}

/// For a stopped server, `term`, `vote` and `last` are those on its disk.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ServerView {
    pub id: ServerId,
    pub standing: RoleView,
    pub term: Term,
    pub vote: Option<ServerId>,
    /// Its leader; `None` if it knows of none, and on the ring also if the leader cannot reach it.
    pub follows: Option<ServerId>,
    /// 0 for a stopped server.
    pub commit_index: Index,
    pub last: EntryId,
    /// How many votes win an election.
    pub majority: usize,
    /// `false` after the action *Disconnect*.
    pub connected: bool,
    /// Whether it is isolated from all others, by that or by cut links.
    pub cut_off: bool,
    /// Whether it gets no time to run.
    pub paused: bool,
    /// Whether its timers stand still.
    pub frozen: bool,
    /// Whether its disk loses what it reports as saved.
    pub disk_lies: bool,
    /// How many writes are under way.
    pub writes: usize,
    /// How many messages wait for them.
    pub waiting: usize,
}

impl ServerView {
    #[must_use]
    pub fn new(server: &Server, members: ServerSet, connected: bool) -> ServerView {
        let durable = server.disk().durable();
        let stopped = ServerView {
            id: server.id(),
            standing: RoleView::Stopped,
            term: durable.term(),
            vote: durable.vote(),
            follows: None,
            commit_index: Index::ZERO,
            last: durable.log().last(),
            majority: members.majority(),
            connected,
            cut_off: !connected,
            paused: server.paused(),
            frozen: server.frozen().is_some(),
            disk_lies: server.disk().cells_after_crash().is_some(),
            writes: server.disk().pending().len(),
            waiting: server.waiting().len(),
        };
        let Some(raft) = server.raft() else { return stopped };
        ServerView {
            standing: match raft.role() {
                Role::Follower(_) => RoleView::Follower,
                Role::Candidate(candidate) => RoleView::Candidate { votes: candidate.votes() },
                Role::Leader(_) => RoleView::Leader,
            },
            term: raft.term(),
            vote: raft.voted_for(),
            follows: raft.leader().filter(|leader| *leader != server.id()),
            commit_index: raft.commit_index(),
            last: raft.log().last(),
            ..stopped
        }
    }

    #[must_use]
    pub fn is_candidate_in(&self, term: Term) -> bool {
        matches!(self.standing, RoleView::Candidate { .. }) && self.term == term
    }

    /// The CSS class of its role.
    #[must_use]
    pub fn class(&self) -> &'static str {
        match self.standing {
            RoleView::Follower => "follower",
            RoleView::Candidate { .. } => "candidate",
            RoleView::Leader => "leader",
            RoleView::Stopped => "stopped",
            RoleView::Unknown => "untold",
        }
    }

    /// The name of its role.
    #[must_use]
    pub fn role(&self) -> Label {
        match self.standing {
            RoleView::Follower => text::FOLLOWER,
            RoleView::Candidate { .. } => text::CANDIDATE,
            RoleView::Leader => text::LEADER,
            RoleView::Stopped => text::STOPPED,
            RoleView::Unknown => text::UNKNOWN,
        }
    }
}

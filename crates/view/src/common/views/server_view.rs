//! The view model of a server on the ring.

use super::DiskView;
use raftglass_raft::{EntryId, Index, Role, ServerId, ServerSet, Term};
use raftglass_sim::{Server, State, StopReason};
use raftglass_text::stage::disk::DAMAGE_MARK;
use raftglass_text::{self as text, Label};

/// A server's role, or the reason why it has none.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoleView {
    Follower,
    Candidate {
        votes: ServerSet,
    },
    Leader,
    Stopped,
    /// The server is from the trace of another Raft, which has not revealed its role yet.
    Unknown,
}

/// The state of a server as the ring (the drawing of the cluster) shows it. For a stopped server, `term`,
/// `vote` and `last` are those on its disk.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ServerView {
    pub id: ServerId,
    pub standing: RoleView,
    pub term: Term,
    pub vote: Option<ServerId>,
    /// The server's current leader. `None` if it has none; `on_the_ring` also sets `None` if the leader
    /// cannot reach the server.
    pub follows: Option<ServerId>,
    /// The commit index; 0 for a stopped server.
    pub commit_index: Index,
    pub last: EntryId,
    /// Number of votes needed to win an election.
    pub majority: usize,
    /// Whether the server is connected to the network; `false` after the action *Disconnect*.
    pub connected: bool,
    /// Whether the server is isolated from all others, by being disconnected or by cut links.
    pub cut_off: bool,
    /// Whether the server leads although a majority has a later term. Only an observer knows this.
    pub outdated: bool,
    /// Whether the server is stopped because it crashed, rather than because of a disk error.
    pub crashed: bool,
    /// Whether the server's process is paused.
    pub paused: bool,
    /// Whether the server's timers are frozen.
    pub frozen: bool,
    /// `None` in the trace of another Raft, which does not show the disk.
    pub disk: Option<DiskView>,
    /// Number of pending disk writes.
    pub writes: usize,
    /// Number of outgoing messages that wait for pending disk writes.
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
            outdated: false,
            crashed: matches!(server.state(), State::Stopped(StopReason::Crashed)),
            paused: server.paused(),
            frozen: server.frozen().is_some(),
            disk: Some(DiskView::new(server)),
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

    /// Returns the term and the vote as the server's row shows them, each with whether it is saved.
    #[must_use]
    pub fn term_and_vote(&self) -> Option<[(String, bool); 2]> {
        let disk = self.disk?;
        let vote = self.vote.map_or("–".to_owned(), |vote| vote.to_string());
        let shown = |value: String, is_damaged: bool| if is_damaged { DAMAGE_MARK.to_owned() } else { value };
        Some([
            (shown(self.term.to_string(), disk.is_term_damaged), disk.has_term),
            (shown(vote, disk.is_vote_damaged), disk.has_vote),
        ])
    }

    /// Returns the CSS class of the server's role.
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

    /// Returns the display name of the server's role.
    #[must_use]
    pub fn role(&self) -> Label {
        match self.standing {
            RoleView::Follower => text::FOLLOWER,
            RoleView::Candidate { .. } => text::CANDIDATE,
            RoleView::Leader => text::LEADER,
            RoleView::Stopped if self.crashed => text::CRASHED,
            RoleView::Stopped => text::STOPPED,
            RoleView::Unknown => text::UNKNOWN,
        }
    }
}

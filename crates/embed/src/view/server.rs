//! Views of a server: the state of Figure 2, the durable state and the timers.

use super::{EntryView, Window, millis, number, server_names};
use raftglass_raft::{Durable, Log, Raft, Role};
use raftglass_sim::{Armed, Server, StopReason, World};
use raftglass_text as text;
use serde::Serialize;
use std::collections::BTreeMap;

/// A serializable snapshot of one server.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ServerView {
    /// The server ID, such as `S1`.
    pub id: String,
    /// Whether the server is running, paused or stopped.
    pub state: State,
    /// The reason why the server is stopped, or `None` if it is not.
    pub stopped: Option<WhyStopped>,
    /// A description of the disk corruption, if the server refuses to start.
    pub corruption: Option<String>,
    /// The server's role, or `None` while it is stopped.
    pub role: Option<RoleName>,
    /// currentTerm, read from the disk if the server is stopped.
    pub current_term: u64,
    /// votedFor: the candidate that received the server's vote in the current term.
    pub voted_for: Option<String>,
    /// The in-memory log, or the log on the disk if the server is stopped.
    pub log: LogView,
    /// Index of the highest entry known to be committed, or 0 while the server is stopped.
    pub commit_index: u64,
    /// Index of the highest applied entry, or 0 while the server is stopped.
    pub last_applied: u64,
    /// The leader of the current term, if the server knows it.
    pub leader: Option<String>,
    /// For a candidate, the servers that have voted for it.
    pub votes: Option<Vec<String>>,
    /// For a leader, the replication progress of each follower, keyed by server ID.
    pub followers: Option<BTreeMap<String, ProgressView>>,
    /// The state that is durable on the server's disk.
    pub durable: DurableView,
    /// The election timer, if it is running.
    pub election_timer: Option<TimerView>,
    /// The heartbeat timer, if it is running.
    pub heartbeat_timer: Option<TimerView>,
    /// Whether the server's timers are frozen, so that they do not fire.
    pub frozen: bool,
    /// Whether the server is connected to the network. Individual links may still be cut.
    pub connected: bool,
    /// Number of times the server has been started, beginning at 1.
    pub incarnation: u32,
}

/// The execution state of a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum State {
    /// The server is running.
    Running,
    /// The server is suspended: its timers, messages and disk writes wait until it resumes.
    Paused,
    /// The server is stopped.
    Stopped,
}

/// The reason why a server is stopped.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum WhyStopped {
    /// The server was crashed by an action.
    Crashed,
    /// A disk write failed.
    DiskFailed,
    /// The disk had no space for a write.
    DiskFull,
    /// The disk is corrupt, so the server refuses to start.
    Corrupt,
}

/// A server's role (§5.1).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum RoleName {
    /// Responds to candidates and leaders.
    Follower,
    /// Requests votes.
    Candidate,
    /// Accepts commands and replicates them.
    Leader,
}

/// A server's log, limited to the entries in a [`Window`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LogView {
    /// The index of the last entry; 0 for an empty log.
    pub last_index: u64,
    /// The term of the last entry; 0 for an empty log.
    pub last_term: u64,
    /// The entries within the window.
    pub entries: Vec<EntryView>,
}

/// A leader's replication progress for one follower (Figure 2, Volatile state on leaders).
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ProgressView {
    /// Index of the next entry to send to the follower.
    pub next_index: u64,
    /// Index of the highest entry known to be replicated on the follower.
    pub match_index: u64,
}

/// The state that is durable on a server's disk (Figure 2, Persistent state).
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DurableView {
    /// The currentTerm stored on the disk.
    pub current_term: u64,
    /// The votedFor stored on the disk, or `None` if the server has not voted in that term.
    pub voted_for: Option<String>,
    /// The index of the last entry; 0 for an empty log.
    pub last_index: u64,
    /// The term of the last entry; 0 for an empty log.
    pub last_term: u64,
}

/// A running timer.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TimerView {
    /// Virtual time at which the timer was started, in milliseconds.
    pub since: f64,
    /// Virtual time at which the timer fires, in milliseconds.
    pub fires: f64,
}

impl ServerView {
    /// Takes a snapshot of a server in `world`, with the log entries in `window`.
    #[must_use]
    pub fn of(server: &Server, world: &World, window: Window) -> ServerView {
        let disk = server.disk().durable();
        let raft = server.raft();
        let (stopped, corruption) = stop_reason(server);
        ServerView {
            id: server.id().to_string(),
            state: match (raft, server.paused()) {
                (None, _) => State::Stopped,
                (Some(_), true) => State::Paused,
                (Some(_), false) => State::Running,
            },
            stopped,
            corruption,
            role: raft.map(|raft| RoleName::from(raft.role())),
            current_term: number(raft.map_or(disk.term(), Raft::term).0),
            voted_for: raft.map_or(disk.vote(), Raft::voted_for).map(|vote| vote.to_string()),
            log: LogView::of(raft.map_or(disk.log(), Raft::log), window),
            commit_index: number(raft.map_or(0, |raft| raft.commit_index().0)),
            last_applied: number(raft.map_or(0, |raft| raft.last_applied().0)),
            leader: raft.and_then(Raft::leader).map(|leader| leader.to_string()),
            votes: raft.and_then(votes),
            followers: raft.and_then(followers),
            durable: DurableView::from(disk),
            election_timer: server.election_timer().map(TimerView::from),
            heartbeat_timer: server.heartbeat_timer().map(TimerView::from),
            frozen: server.frozen().is_some(),
            connected: !world.disconnected().contains(server.id()),
            incarnation: server.incarnation(),
        }
    }
}

/// Returns the reason why a server is stopped, and a description of any disk corruption.
fn stop_reason(server: &Server) -> (Option<WhyStopped>, Option<String>) {
    let raftglass_sim::State::Stopped(reason) = server.state() else { return (None, None) };
    match reason {
        StopReason::Crashed => (Some(WhyStopped::Crashed), None),
        StopReason::DiskFailed => (Some(WhyStopped::DiskFailed), None),
        StopReason::DiskFull => (Some(WhyStopped::DiskFull), None),
        StopReason::Corrupt(corruption) => (Some(WhyStopped::Corrupt), Some(text::corruption(corruption))),
    }
}

fn votes(raft: &Raft) -> Option<Vec<String>> {
    match raft.role() {
        Role::Candidate(candidate) => Some(server_names(candidate.votes())),
        Role::Follower(_) | Role::Leader(_) => None,
    }
}

fn followers(raft: &Raft) -> Option<BTreeMap<String, ProgressView>> {
    let Role::Leader(leader) = raft.role() else { return None };
    let others = raft.members().iter().filter(|server| *server != raft.id());
    let known = others.filter_map(|follower| {
        let progress = leader.progress(follower)?;
        let next_index = number(progress.next_index().0);
        let match_index = number(progress.match_index().0);
        Some((follower.to_string(), ProgressView { next_index, match_index }))
    });
    Some(known.collect())
}

impl From<&Role> for RoleName {
    fn from(role: &Role) -> RoleName {
        match role {
            Role::Follower(_) => RoleName::Follower,
            Role::Candidate(_) => RoleName::Candidate,
            Role::Leader(_) => RoleName::Leader,
        }
    }
}

impl LogView {
    fn of(log: &Log, window: Window) -> LogView {
        let entries = log.iter_from(window.first_index(log.last_index())).take(window.count);
        LogView {
            last_index: number(log.last().index.0),
            last_term: number(log.last().term.0),
            entries: entries.map(|(index, entry)| EntryView::of(index, entry)).collect(),
        }
    }
}

impl From<&Durable> for DurableView {
    fn from(disk: &Durable) -> DurableView {
        DurableView {
            current_term: number(disk.term().0),
            voted_for: disk.vote().map(|vote| vote.to_string()),
            last_index: number(disk.log().last().index.0),
            last_term: number(disk.log().last().term.0),
        }
    }
}

impl From<Armed> for TimerView {
    fn from(armed: Armed) -> TimerView {
        TimerView { since: millis(armed.since), fires: millis(armed.fires) }
    }
}

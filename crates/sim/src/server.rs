//! A simulated server: its disk and, while it is running, its Raft instance, timers and key-value store.

use super::disk::Disk;
use super::queue::{Event, EventKey};
use super::random::Generator;
use super::time::Micros;
use raftglass_node::kv::KvStore;
use raftglass_node::store::Corruption;
use raftglass_raft::{DurableId, Gated, Index, Log, Raft, Role, ServerId, Term, Timer, TimerReason};

/// A simulated server, running or stopped, with its disk.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) id: ServerId,
    pub(super) incarnation: u32,
    pub(super) version: u64,
    pub(super) state: State,
    pub(super) disk: Disk,
    /// Virtual time since which the server's timers are frozen, or `None` if they are not.
    pub(super) frozen: Option<Micros>,
    /// The last term that the server has led until it saw a higher one, and the number of that event.
    pub(super) deposed_in: Option<(Term, u64)>,
}

/// Run state of a simulated server: running or stopped.
#[derive(Clone, Debug)]
#[expect(clippy::large_enum_variant, reason = "at most nine servers, and nearly all of them run")]
pub enum State {
    /// The server is running, with this volatile state.
    Running(Running),
    /// The server is stopped for this reason.
    Stopped(StopReason),
}

/// Reason why a server is stopped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StopReason {
    /// An action crashed the server.
    Crashed,
    /// A write failed with an I/O error. No message that depended on the write was sent.
    DiskFailed,
    /// A write failed because the disk is full. No message that depended on the write was sent.
    DiskFull,
    /// The server refused to start, because its disk is corrupt.
    Corrupt(Corruption),
}

/// Volatile state of a running server.
#[derive(Clone, Debug)]
pub struct Running {
    pub(super) raft: Raft,
    pub(super) kv: KvStore,
    pub(super) generator: Generator,
    pub(super) election: Option<Armed>,
    pub(super) heartbeat: Option<Armed>,
    pub(super) waiting: Vec<Gated>,
    /// Events deferred while the server is paused, in order, or `None` if it is not paused.
    pub(super) paused: Option<Vec<Event>>,
}

/// A running election or heartbeat timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Armed {
    /// Virtual time at which the timer started. Unfreezing shifts it by the time spent frozen.
    pub since: Micros,
    /// Virtual time at which the timer expires.
    pub fires: Micros,
    /// Reason for starting the timer.
    pub why: TimerReason,
    pub(super) key: EventKey,
}

impl Server {
    /// Returns the ID of the server.
    #[must_use]
    pub fn id(&self) -> ServerId {
        self.id
    }

    /// Returns the server's log: the one in its memory, or the one on its disk if it is stopped.
    #[must_use]
    pub fn log(&self) -> &Log {
        self.raft().map_or_else(|| self.disk.durable().log(), Raft::log)
    }

    /// Returns the latest term in which the server was the leader until it saw a higher term, if any.
    #[must_use]
    pub fn deposed_in(&self) -> Option<Term> {
        self.deposed_in.map(|(term, _)| term)
    }

    /// Returns whether the server has stepped down from `term` in this event. After a crash, it may leave that
    /// term a second time, but as a follower.
    #[doc(hidden)]
    #[must_use]
    pub fn has_stepped_down_from(&self, term: Term, event: u64) -> bool {
        self.deposed_in == Some((term, event))
    }

    /// Returns the number of times that the server has started, which is 1 at the beginning of a run.
    #[must_use]
    pub fn incarnation(&self) -> u32 {
        self.incarnation
    }

    /// Returns a counter that increases whenever the server's visible state changes. Routine timer restarts
    /// do not count.
    #[must_use]
    pub fn version(&self) -> u64 {
        self.version
    }

    /// Returns the run state: running, or stopped with a reason.
    #[must_use]
    pub fn state(&self) -> &State {
        &self.state
    }

    /// Returns the server's volatile state, or `None` if it is stopped.
    #[must_use]
    pub fn running(&self) -> Option<&Running> {
        match &self.state {
            State::Running(running) => Some(running),
            State::Stopped(_) => None,
        }
    }

    /// Returns the server's Raft instance, or `None` if it is stopped.
    #[must_use]
    pub fn raft(&self) -> Option<&Raft> {
        self.running().map(Running::raft)
    }

    /// Returns the server's key-value store, or `None` if it is stopped.
    #[must_use]
    pub fn kv(&self) -> Option<&KvStore> {
        self.running().map(Running::kv)
    }

    /// Returns the election timer, or `None` if it is not running.
    #[must_use]
    pub fn election_timer(&self) -> Option<Armed> {
        self.running()?.election
    }

    /// Returns the heartbeat timer, or `None` if it is not running.
    #[must_use]
    pub fn heartbeat_timer(&self) -> Option<Armed> {
        self.running()?.heartbeat
    }

    /// Returns whether the server is paused by [`Action::Pause`](crate::Action::Pause).
    #[must_use]
    pub fn paused(&self) -> bool {
        self.running().is_some_and(|running| running.paused.is_some())
    }

    /// Returns the virtual time since which the server's timers are frozen, or `None` if they are not frozen.
    #[must_use]
    pub fn frozen(&self) -> Option<Micros> {
        self.frozen
    }

    /// Returns the server's disk.
    #[must_use]
    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    /// Returns the outgoing messages that are held back until a write becomes durable.
    #[must_use]
    pub fn waiting(&self) -> &[Gated] {
        self.running().map(|running| running.waiting.as_slice()).unwrap_or_default()
    }

    pub(super) fn running_mut(&mut self) -> Option<&mut Running> {
        match &mut self.state {
            State::Running(running) => Some(running),
            State::Stopped(_) => None,
        }
    }

    pub(super) fn visible_state(&self) -> Option<VisibleState> {
        let running = self.running()?;
        let raft = &running.raft;
        Some(VisibleState {
            name: DurableId { term: raft.term(), vote: raft.voted_for(), last: raft.log().last() },
            commit_index: raft.commit_index(),
            role: raft.role().clone(),
            waiting: running.waiting.len(),
            writes: self.disk.pending().len(),
            durable: raft.durable(),
        })
    }
}

/// Summary of a running server's visible state, small enough to compare after each event.
#[derive(PartialEq, Eq)]
pub(super) struct VisibleState {
    name: DurableId,
    commit_index: Index,
    role: Role,
    waiting: usize,
    writes: usize,
    durable: DurableId,
}

impl Running {
    /// Returns the server's Raft instance.
    #[must_use]
    pub fn raft(&self) -> &Raft {
        &self.raft
    }

    /// Returns the key-value store, which reflects all entries applied since the server started.
    #[must_use]
    pub fn kv(&self) -> &KvStore {
        &self.kv
    }

    pub(super) fn timer_mut(&mut self, timer: Timer) -> &mut Option<Armed> {
        match timer {
            Timer::Election => &mut self.election,
            Timer::Heartbeat => &mut self.heartbeat,
        }
    }

    /// Returns the main timer of the server's role: heartbeat for a leader, otherwise election.
    pub(super) fn role_timer(&self) -> Timer {
        match self.raft.role() {
            Role::Leader(_) => Timer::Heartbeat,
            Role::Follower(_) | Role::Candidate(_) => Timer::Election,
        }
    }
}

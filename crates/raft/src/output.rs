//! The effects that a server asks its host (the program that runs it) to perform.

use super::decision::Decision;
use super::durable::{Durable, Write};
use super::entry::Entry;
use super::ids::Index;
use super::log::Log;
use super::message::{Message, ReadId};
use super::rules::{Gated, Passage};

/// The effects that calls on [`Raft`](super::Raft) ask the host (the program that runs the server) to
/// perform. Writes must become durable in the order given; the other effects may be performed in any order.
///
/// The host keeps one `Output` and passes it to every call. Calls only append to it, so the host removes the
/// effects that it has performed.
///
/// ```
/// # mod raftglass { pub use raftglass_raft as raft; }
/// use raftglass::raft::*;
///
/// let s1 = ServerId::new(1).ok_or("no such server")?;
/// let disk = Durable::default();
/// let mut output = Output::explained();
/// let mut raft = Raft::start(s1, ServerSet::up_to(3), Options::default(), Rules::default(), &disk, &mut output);
/// raft.timeout(Timer::Election, &mut output);
///
/// // Write the term and vote, send a RequestVote to each peer, and restart the election timer.
/// assert_eq!((output.writes.len(), output.messages.len()), (1, 2));
/// let rearmed = TimerChange::Armed { timer: Timer::Election, why: TimerReason::StartedElection };
/// assert_eq!(output.timers.last(), Some(&rearmed));
///
/// // The decision behind these effects.
/// let decision = Decision::Campaign { term: Term(1), majority: 2, told_by: None };
/// assert_eq!(output.decisions, Some(vec![decision]));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Output {
    /// Writes to make durable. Report each with [`Raft::written`](super::Raft::written).
    pub writes: Vec<Write>,
    /// Messages to send, each as soon as the state that it depends on is durable.
    pub messages: Vec<Gated>,
    /// Committed entries to pass to the service, in this order (Figure 2: "apply `log[lastApplied]` to state
    /// machine").
    pub applies: Vec<Apply>,
    /// Completed linearizable reads. Serve them after applying the entries in `applies`.
    pub reads: Vec<ReadOutcome>,
    /// Timers to start or stop.
    pub timers: Vec<TimerChange>,
    /// The decisions made, with their reasons. If this is `None`, decisions are not recorded and cost
    /// nothing.
    pub decisions: Option<Vec<Decision>>,
    /// A log whose allocation the next write reuses.
    pub(super) spare: Option<Log>,
    /// Maximum length of `applies`, or 0, the default, for no limit. Without a limit, one call outputs the whole
    /// log after a restart. With one, call [`Raft::apply_more`](super::Raft::apply_more) for the rest.
    pub max_applies: usize,
}

impl Output {
    /// Creates an empty output that records [decisions](Output::decisions).
    #[must_use]
    pub fn explained() -> Output {
        Output { decisions: Some(Vec::new()), ..Output::default() }
    }

    /// Calls `send` for each message that depends only on state in `durable`. Messages that wait for a write
    /// remain in the output, and those that can [never](super::Passage::Never) be sent are dropped.
    pub fn release(&mut self, durable: &Durable, mut send: impl FnMut(Message)) {
        let mut waiting = Vec::new();
        for gated in self.messages.drain(..) {
            match gated.release(durable) {
                Ok(message) => send(message),
                Err((Passage::Waiting, gated)) => waiting.push(gated),
                Err(_) => {}
            }
        }
        self.messages.append(&mut waiting);
    }

    /// Records in `durable` that all [writes](Output::writes) have reached the disk, and removes them.
    /// Equivalent to [completing](Durable::complete) them one by one, but faster, because the previous
    /// durable log is reused for the next write.
    pub fn complete_writes(&mut self, durable: &mut Durable) {
        if let Some(last) = self.writes.pop() {
            self.spare = Some(durable.replace(last));
            self.writes.clear();
        }
    }

    pub(super) fn has_apply_capacity(&self) -> bool {
        self.max_applies == 0 || self.applies.len() < self.max_applies
    }

    pub(super) fn explain(&mut self, decision: impl FnOnce() -> Decision) {
        if let Some(decisions) = &mut self.decisions {
            decisions.push(decision());
        }
    }

    pub(super) fn arm(&mut self, timer: Timer, why: TimerReason) {
        self.timers.push(TimerChange::Armed { timer, why });
    }

    pub(super) fn stop(&mut self, timer: Timer) {
        self.timers.push(TimerChange::Stopped { timer });
    }
}

/// A committed entry for the state machine to apply.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Apply {
    /// The entry's index, which is one greater than that of the previous `Apply`.
    pub index: Index,
    /// The entry.
    pub entry: Entry,
}

/// The result of a [linearizable read](super::Raft::read).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ReadOutcome {
    /// The ID of the read.
    pub read: ReadId,
    /// The read index: the service can answer from its state once it has applied all entries up to it. `None`
    /// if the server lost its leadership first; retry the read at the next leader.
    pub index: Option<Index>,
}

/// A server's election timer or heartbeat timer. The core has no clock: the host draws the election timeout
/// at random (§5.2) and reports when a timer fires, which is valid at any moment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// Fires when a follower or candidate reaches its election timeout (§5.2). On a leader it runs only with
    /// [`check_quorum`](super::Options::check_quorum) or during a leadership transfer.
    Election,
    /// Fires when a leader is due to send heartbeats (§5.2).
    Heartbeat,
}

/// A request to start or stop a timer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TimerChange {
    /// Start the timer, or restart it if it is running.
    Armed {
        /// The timer to start.
        timer: Timer,
        /// The reason for starting it.
        why: TimerReason,
    },
    /// Stop the timer.
    Stopped {
        /// The timer to stop.
        timer: Timer,
    },
}

/// The reason for starting a timer. While all rules are on, nothing else resets the election timer (Figure 2,
/// Rules for Servers).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TimerReason {
    /// The server started, which starts its election timer.
    Started,
    /// An AppendEntries from the current leader reset the election timer.
    HeardFromLeader,
    /// The server granted a vote, which resets its election timer.
    GrantedVote,
    /// The server started an election, which resets its election timer.
    StartedElection,
    /// A leader has become a follower and needs an election timer again.
    SteppedDown,
    /// The server became leader, which starts its heartbeat timer and, with `check_quorum`, restarts its
    /// election timer.
    BecameLeader,
    /// The leader sent heartbeats, which restarts its heartbeat timer.
    SentHeartbeat,
    /// The server started a pre-vote round, which resets its election timer.
    AskedForPreVotes,
    /// The leader passed a quorum check, and repeats it after an election timeout.
    HeardFromMajority,
    /// The leader started a leadership transfer, which it aborts after an election timeout.
    HandsOver,
    /// A message of any kind reset the election timer, because the rule
    /// [`rearm_only_as_stated`](super::Rules::rearm_only_as_stated) is off.
    AnyMessage,
}

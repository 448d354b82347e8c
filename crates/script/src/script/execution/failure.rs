//! Errors that stop a script while it runs.

use super::roles::ServerRole;
use crate::script::syntax::condition::Condition;
use crate::script::syntax::message::MessageName;
use crate::script::syntax::step::Step;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::{ActionError, Micros, Place, SetupError};
use std::fmt;

/// A runtime failure of a script line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    /// One-based line number, or 0 if the cluster could not be created.
    pub line: usize,
    /// Position in the run (virtual time and event count) at which the line failed.
    pub place: Place,
    /// The reason for the failure.
    pub why: WhyFailed,
    /// A likely underlying cause, if one was detected.
    pub cause: Option<Box<Cause>>,
}

/// A likely explanation of why a script line failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    /// A line set an election timer, but a message restarted the timer before it fired.
    TimerRestarted {
        /// One-based number of the line that set the timer.
        line: usize,
        /// The server whose timer was restarted.
        server: ServerId,
        /// The sender of the message.
        from: ServerId,
    },
    /// A line selected a heartbeat, although a later matching message carries entries and was probably
    /// intended.
    HeartbeatTaken {
        /// One-based number of the line that selected the heartbeat.
        line: usize,
        /// The `nth=` value that would select the message with the entries.
        nth: u32,
    },
    /// With [`pre_vote`](raftglass_raft::Options::pre_vote), a follower still refuses pre-votes although its
    /// leader is silent, because its own election timer has not fired.
    StillFollows {
        /// The follower.
        server: ServerId,
        /// The leader that the server still follows.
        leader: ServerId,
    },
    /// During an `elect` step, a server refused its vote because its log is more up-to-date (§5.4.1).
    OutdatedLog {
        /// The server to elect.
        candidate: ServerId,
        /// The server that refused.
        voter: ServerId,
    },
    /// In the election that an `elect` step started, a server had already voted for another candidate (§5.2).
    AlreadyVoted {
        /// The server that refused.
        voter: ServerId,
        /// The candidate that has its vote.
        voted_for: ServerId,
        /// The term of the election.
        term: Term,
    },
    /// In the election that an `elect` step started, a server was already in a later term (§5.1).
    LaterTerm {
        /// The server that refused.
        voter: ServerId,
        /// The term of that server.
        later: Term,
        /// The term of the election.
        term: Term,
    },
    /// The script has a goal, but no action or wait after it.
    NoSolution,
    /// The solution would reach the goal if it waited longer.
    SolutionEndsEarly,
    /// The goal of a playable figure was met only before the first press, when it did not count.
    GoalBeforeFirstPress,
    /// The goal was met, or its write was sent, before the previous goal was reached.
    GoalBeforePrevious,
    /// With `persist-vote=off`, a server refused its vote because of one that it had saved before a crash.
    VoteSurvivedCrash {
        /// The server that refused.
        server: ServerId,
    },
    /// The leader's timers are frozen, so it sends no heartbeats.
    FrozenLeader {
        /// The leader.
        server: ServerId,
    },
}

impl Failure {
    /// Creates a failure without a known underlying cause.
    #[must_use]
    pub fn new(line: usize, place: Place, why: WhyFailed) -> Failure {
        Failure { line, place, why, cause: None }
    }
}

/// The reason why a script line failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WhyFailed {
    /// The setup is invalid, so the cluster could not be created.
    Setup(SetupError),
    /// The cluster rejected the action.
    Action(ActionError),
    /// A disk cannot be freed, because the storage that persists the run has no space for its contents.
    NoRoom,
    /// No message in flight matches the description in the line, such as `AppendEntries S1 S3`.
    NoSuchMessage {
        /// The message description that the line used.
        name: MessageName,
        /// The descriptions of all messages in flight.
        in_flight: Vec<MessageName>,
    },
    /// The run never reaches the position (virtual time and event count) given in the line.
    Misplaced(Place),
    /// A `wait` or `elect` step timed out.
    TooLate {
        /// The step that timed out.
        step: Step,
        /// The actual state, expressed as conditions.
        observed: Vec<Condition>,
    },
    /// An expected condition is false.
    Unmet {
        /// The expected condition.
        condition: Condition,
        /// The actual state, expressed as conditions.
        observed: Vec<Condition>,
    },
    /// A `wait N events` step cannot finish, because no more events are scheduled.
    NothingHappens,
    /// The script was stopped after this number of events, before all of its answers were evaluated or its
    /// challenge began.
    TooManyEvents(u64),
    /// The run has exceeded [`World::MAX_BYTES`](raftglass_sim::World::MAX_BYTES).
    TooManyBytes,
    /// No server has the role that the action names.
    NoServer(ServerRole),
    /// No earlier line defines the button that `press` names.
    NoButton(String),
    /// `link` cannot set this delay, because the network's latency is a range, or is larger.
    LinkLatency(Micros),
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, at {}: {}", self.line, self.place, self.why)
    }
}

impl fmt::Display for WhyFailed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            WhyFailed::Setup(error) => error.fmt(f),
            WhyFailed::Action(error) => error.fmt(f),
            WhyFailed::NoServer(role) => write!(f, "no server has the role `{}`", role.name()),
            WhyFailed::NoButton(name) => write!(f, "there is no button `{name}`"),
            WhyFailed::LinkLatency(delay) => write!(f, "`link` needs a fixed latency of at most {delay}"),
            WhyFailed::NoRoom => f.write_str("not enough storage for the disk's contents"),
            WhyFailed::NoSuchMessage { name, in_flight } => {
                write!(f, "no message in flight matches {name}; found {}", list(in_flight))
            }
            WhyFailed::Misplaced(place) => {
                write!(f, "the run never reaches {place}: something earlier was changed")
            }
            WhyFailed::TooLate { step, observed } => {
                write!(f, "`{step}` timed out; found {}", list(observed))
            }
            WhyFailed::Unmet { condition, observed } => {
                write!(f, "expected `{condition}`, found {}", list(observed))
            }
            WhyFailed::NothingHappens => {
                f.write_str("no more events will happen, so there is nothing to wait for")
            }
            WhyFailed::TooManyEvents(limit) => write!(f, "the script did not finish within {limit} events"),
            WhyFailed::TooManyBytes => raftglass_sim::ReplayError::TooManyBytes.fmt(f),
        }
    }
}

impl std::error::Error for Failure {}

/// Returns items in backticks, separated by commas.
fn list(items: &[impl fmt::Display]) -> String {
    let quoted: Vec<String> = items.iter().map(|item| format!("`{item}`")).collect();
    if quoted.is_empty() { "nothing".to_owned() } else { quoted.join(", ") }
}

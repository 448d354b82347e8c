//! Test results: failures and run statistics.

use super::program_failure::{NoAnswer, ProgramFailure, ProgramFault};
use super::stall::Stall;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::Micros;

/// The result of a test or of one of its steps.
pub type Verdict<T = ()> = Result<T, Failure>;

/// The reason why a test failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Failure {
    /// No connected server became leader, although a majority was connected.
    NoLeader,
    /// Two servers are leaders in the same term (Election Safety).
    TwoLeaders(ServerId, ServerId, Term),
    /// This server is leader although no majority is connected.
    LeaderWithoutMajority(ServerId),
    /// Connected servers are in these different terms.
    TermsDiffer(Vec<Term>),
    /// A server is leader in term 0.
    TermZero,
    /// The term changed from the first value to the second although no fault was injected. This is only a
    /// warning.
    TermChanged(Term, Term),
    /// The term of this server decreased from the first value to the second, without a restart.
    TermDecreased(ServerId, Term, Term),
    /// The term changed too often for the test to complete.
    TermChangesTooOften,
    /// The servers did not commit and apply this command in time.
    NoAgreement(String),
    /// Too few servers applied a log index in time.
    TooFewApplied {
        /// The log index that the test waited for.
        index: u64,
        /// Number of servers that applied the index.
        servers: usize,
        /// Number of servers that had to apply the index.
        wanted: usize,
    },
    /// An entry was applied before any command was proposed.
    AppliedBeforeCommands,
    /// This many servers applied a command although no majority was connected to replicate it.
    AppliedWithoutMajority(usize),
    /// A command was placed at an unexpected log index.
    WrongIndex {
        /// The actual index.
        index: u64,
        /// The first and last acceptable index.
        expected: (u64, u64),
    },
    /// A server that was expected to be leader rejected this command.
    Refused(ServerId, String),
    /// The command applied at an index differs from the one that the leader accepted there.
    NotAt {
        /// The log index that the leader returned.
        index: u64,
        /// The expected command.
        command: String,
    },
    /// The log has fewer entries than the number of commands that were committed.
    TooFewEntries {
        /// The last log index.
        last: u64,
        /// Number of commands that were committed.
        commands: u64,
    },
    /// A command that was applied is no longer in the log.
    Lost {
        /// The index at which the command was applied.
        index: u64,
        /// The lost command.
        command: String,
    },
    /// A leader was elected although no request was delivered.
    NoRequests,
    /// A limit on requests or bytes was exceeded.
    TooMuch {
        /// The quantity whose limit was exceeded.
        what: Counted,
        /// The measured number of requests or bytes.
        got: u64,
        /// The maximum allowed number of requests or bytes.
        limit: u64,
    },
    /// A server applied an entry out of order.
    OutOfOrder {
        /// The server that applied the entry.
        server: ServerId,
        /// The log index that the server applied.
        index: u64,
        /// The log index that the server had applied before, or 0 if none.
        after: u64,
    },
    /// A server applied a no-op at this index. The tests count indexes, so they do not allow no-ops.
    Noop(ServerId, u64),
    /// Two servers have applied different commands at one index (State Machine Safety).
    OtherCommand {
        /// The server that applied the index later.
        server: ServerId,
        /// The log index at which the commands differ.
        index: u64,
        /// The command that `server` applied.
        applied: String,
        /// The command that was first applied at this index.
        before: String,
    },
    /// The leader of this term lacks the entry at this index, which was committed earlier (Leader
    /// Completeness).
    LeaderLacks(ServerId, Term, u64),
    /// An external program gave no answer or an invalid one.
    Program(Box<ProgramFailure>),
    /// The test took more than two minutes of virtual time, or waited while no event was scheduled.
    TooLong,
    /// A connected majority did not apply a new command, in the `safety` part.
    Stall(Box<Stall>),
}

impl Failure {
    /// Returns whether the failure violates a safety property of Figure 3.
    #[must_use]
    pub fn is_harm(&self) -> bool {
        matches!(
            self,
            Failure::TwoLeaders(..)
                | Failure::OtherCommand { .. }
                | Failure::LeaderLacks(..)
                | Failure::Lost { .. }
        )
    }

    /// Returns whether the servers made too little progress, so that a slow step can be the cause.
    #[must_use]
    pub fn is_lack_of_progress(&self) -> bool {
        matches!(
            self,
            Failure::NoLeader
                | Failure::TermsDiffer(_)
                | Failure::TermChangesTooOften
                | Failure::NoAgreement(_)
                | Failure::TooFewApplied { .. }
                | Failure::TooMuch { .. }
                | Failure::TooLong
                | Failure::Stall(_)
        )
    }

    /// Returns the limit of real time that a working program has reached, if any. That says
    /// nothing about its Raft.
    pub(crate) fn time_limit(&self) -> Option<&NoAnswer> {
        let Failure::Program(failure) = self else { return None };
        let ProgramFault::Silence(reason) = &failure.fault else { return None };
        matches!(reason, NoAnswer::Patience(_) | NoAnswer::LateStart(_)).then_some(reason)
    }

    /// Returns the server whose answer failed the test, if one did.
    #[must_use]
    pub fn server(&self) -> Option<ServerId> {
        match self {
            Failure::TwoLeaders(_, server, _)
            | Failure::LeaderWithoutMajority(server)
            | Failure::TermDecreased(server, ..)
            | Failure::Refused(server, _)
            | Failure::OutOfOrder { server, .. }
            | Failure::Noop(server, _)
            | Failure::OtherCommand { server, .. }
            | Failure::LeaderLacks(server, ..) => Some(*server),
            Failure::Program(failure) => Some(failure.server),
            _ => None,
        }
    }
}

/// A quantity that the tests limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Counted {
    /// Bytes of all messages while ten commands of 5,000 bytes each are committed.
    Bytes,
    /// RPC requests delivered until the first leader is found.
    FirstElection,
    /// RPC requests delivered while ten commands are committed.
    TenCommands,
    /// RPC requests delivered in one second without commands.
    IdleSecond,
    /// RPC requests sent in the whole test. The limit is lower while they follow each other without effect.
    Requests,
}

/// Statistics of a run, as MIT's tests print them after "Passed".
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Figures {
    /// Elapsed virtual time.
    pub time: Micros,
    /// Number of requests sent, including undelivered ones.
    pub sent: u64,
    /// Number of requests delivered, or `None` for MIT's reference solution, for which it is not published.
    pub rpcs: Option<u64>,
    /// Bytes of all requests sent and all replies that arrived.
    pub bytes: u64,
    /// The highest log index that any server applied.
    pub commits: u64,
}

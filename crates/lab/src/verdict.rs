//! Test results: failures and run statistics.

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
    /// The term changed from the first to the second without any fault. This is only a warning.
    TermChanged(Term, Term),
    /// The term changed too often for the test to complete.
    TermChangesTooOften,
    /// The servers did not agree on this command.
    NoAgreement(String),
    /// Too few servers applied an index in time.
    TooFewApplied {
        /// The log index.
        index: u64,
        /// Number of servers that applied it.
        servers: usize,
        /// Number of servers required.
        wanted: usize,
    },
    /// An entry was applied before any command was proposed.
    AppliedBeforeCommands,
    /// This many servers applied a command that cannot be on a majority.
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
    /// The log has fewer entries than commands were agreed on.
    TooFewEntries {
        /// The last log index.
        last: u64,
        /// Number of commands agreed on.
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
        /// The quantity that was counted.
        what: Counted,
        /// The measured amount.
        got: u64,
        /// The maximum allowed.
        limit: u64,
    },
    /// A server applied an entry out of order.
    OutOfOrder {
        /// The server that applied the entry.
        server: ServerId,
        /// The index that it applied.
        index: u64,
        /// The index that it had applied last.
        after: u64,
    },
    /// A server applied a no-op at this index. The tests count indexes, so they do not allow no-ops.
    Noop(ServerId, u64),
    /// Two servers have applied different commands at one index (State Machine Safety).
    OtherCommand {
        /// The server that applied the index later.
        server: ServerId,
        /// The log index.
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
    Program(Box<super::program::ProgramFailure>),
    /// The test took more than two minutes of virtual time, or waited while no event was scheduled.
    TooLong,
}

/// A quantity that the tests limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Counted {
    /// Bytes of all messages, for ten long commands.
    Bytes,
    /// Requests until the first leader.
    FirstElection,
    /// Requests for ten commands.
    TenCommands,
    /// Requests in a second without commands.
    IdleSecond,
    /// Requests in the whole test.
    Requests,
}

/// Statistics of a run, as MIT's tests print them after "Passed".
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Figures {
    /// Elapsed virtual time.
    pub time: Micros,
    /// Number of requests sent, including undelivered ones.
    pub sent: u64,
    /// Number of requests delivered, if known.
    pub rpcs: Option<u64>,
    /// Bytes of all requests sent and all replies that arrived.
    pub bytes: u64,
    /// The highest index that was applied.
    pub commits: u64,
}

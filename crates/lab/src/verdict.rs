//! What a test can find wrong.

use raftglass_raft::{ServerId, Term};
use raftglass_sim::Micros;

/// What a test has found, or why it has failed.
pub type Verdict<T = ()> = Result<T, Failure>;

/// Why a test has failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Failure {
    /// No connected server leads, though a majority could elect one.
    NoLeader,
    /// Two servers lead in one term (Election Safety).
    TwoLeaders(ServerId, ServerId, Term),
    /// This server leads, though nobody can have a majority.
    LeaderWithoutMajority(ServerId),
    /// Connected servers that could talk to each other are in several terms.
    TermsDiffer(Vec<Term>),
    /// There is a leader in term 0.
    TermZero,
    /// The term has changed from one to the other though nothing failed. The test only warns.
    TermChanged(Term, Term),
    /// The term changes so often that the test cannot be made.
    TermChangesTooOften,
    /// A command that servers should have agreed on.
    NoAgreement(String),
    /// Too few servers have applied an index.
    TooFewApplied {
        /// The index.
        index: u64,
        /// How many have.
        servers: usize,
        /// How many should.
        wanted: usize,
    },
    /// Servers have applied something before any command was sent.
    AppliedBeforeCommands,
    /// So many servers have applied a command that no majority can have.
    AppliedWithoutMajority(usize),
    /// A command stands at another index than expected.
    WrongIndex {
        /// Where it stands.
        index: u64,
        /// Where it should: between these two.
        expected: (u64, u64),
    },
    /// A leader has not taken a command.
    Refused(ServerId, String),
    /// A command is not at the index that its leader named.
    NotAt {
        /// The index.
        index: u64,
        /// The command.
        command: String,
    },
    /// Fewer entries than commands.
    TooFewEntries {
        /// The last index.
        last: u64,
        /// How many commands were agreed on.
        commands: u64,
    },
    /// Something was applied, and is not there any more.
    Lost {
        /// Where it was.
        index: u64,
        /// The command.
        command: String,
    },
    /// A leader, though no server has asked another one.
    NoRequests,
    /// More than it may take.
    TooMuch {
        /// What was counted.
        what: Counted,
        /// How much it was.
        got: u64,
        /// How much it may be.
        limit: u64,
    },
    /// A server has applied an index out of order.
    OutOfOrder {
        /// The server.
        server: ServerId,
        /// The index.
        index: u64,
        /// The last one that it had applied before.
        after: u64,
    },
    /// A server has applied a no-op, which has no place among the lab's commands.
    Noop(ServerId, u64),
    /// Two servers have applied different commands at one index (State Machine Safety).
    OtherCommand {
        /// The server that came later.
        server: ServerId,
        /// The index.
        index: u64,
        /// What it has applied.
        applied: String,
        /// What was applied there before.
        before: String,
    },
    /// A leader lacks an entry that was committed before (Leader Completeness).
    LeaderLacks(ServerId, Term, u64),
    /// A program does not what it should.
    Program(Box<super::program::ProgramFailure>),
    /// It has taken more than two minutes of virtual time.
    TooLong,
}

/// What the tests count.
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

/// What a run has taken: what the lab prints behind "Passed".
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Figures {
    /// Virtual time.
    pub time: Micros,
    /// Requests sent, also to nobody.
    pub sent: u64,
    /// Requests that reached a server, where that is known.
    pub rpcs: Option<u64>,
    /// Bytes of all requests sent and all replies that arrived.
    pub bytes: u64,
    /// The highest index that was applied.
    pub commits: u64,
}

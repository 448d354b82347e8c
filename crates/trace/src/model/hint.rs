//! The kinds of hints.

use raftglass_raft::{Index, ServerId, ServerSet, Term};

/// A pattern that suggests a mistake. A hint never changes the [`TestOutcome`](crate::TestOutcome).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hint {
    /// The servers started, but none of them ever replied.
    Silent,
    /// No leader sent an entry. See [`Test::lacks_entries`](crate::Test::lacks_entries).
    NoEntries,
    /// An entry is known to be committed for at least a second, but no server applies it.
    NeverApplied {
        /// The entry's index.
        index: Index,
        /// The servers that know it to be committed.
        servers: ServerSet,
    },
    /// Followers repeatedly start elections right after they accept an AppendEntries.
    TimerNotReset {
        /// The number of such elections.
        elections: usize,
        /// The longest time from the AppendEntries to such an election, in microseconds.
        within: u64,
    },
    /// A leader repeats its AppendEntries without a pause.
    NoPause {
        /// The leader.
        leader: ServerId,
        /// The number of repetitions.
        requests: usize,
    },
    /// A leader sends new entries only with its heartbeats.
    Paced(Pace),
    /// Until the test's last seconds, a leader repeats a `prevLogIndex` whose rejection it has received.
    KeepsRejecting {
        /// The leader.
        leader: ServerId,
        /// The server that rejects the requests.
        follower: ServerId,
        /// The `prevLogIndex`.
        index: Index,
        /// The number of consecutive rejections.
        rejections: usize,
        /// Line numbers of the first and the last rejection.
        lines: (usize, usize),
        /// Line number of the last rejection, if it may have been ignored because of an outdated term.
        stale_line: Option<usize>,
    },
    /// A candidate receives the votes of a majority, but no server leads that term or a later one.
    DoesNotLead {
        /// The candidate.
        candidate: ServerId,
        /// The term of the election.
        term: Term,
        /// Line number of the vote that completes the majority.
        line: usize,
        /// Time from the arrival of that vote to the end of the candidacy, in microseconds.
        silence: u64,
        /// Line number of one of the votes, if it may have been ignored because of an outdated term.
        stale_line: Option<usize>,
    },
    /// A server restarts after a save without its snapshot. The trace does not show whether that save kept it.
    SaveWithoutSnapshot {
        /// The server.
        server: ServerId,
        /// Line numbers of the last save with a snapshot, the next save, and the restart.
        lines: [usize; 3],
    },
    /// Shortly before the tester rejects an apply, a process applies although its server has been restarted.
    CrashedProcessApplies {
        /// The server.
        server: ServerId,
        /// Line number of the apply.
        line: usize,
    },
    /// The tester rejects an apply, and the last one is of an index that the server's snapshot already covers.
    AppliesBeforeSnapshot {
        /// The server.
        server: ServerId,
        /// The applied index, as written in the trace.
        index: u64,
        /// The last index of the snapshot, in the same numbering.
        snapshot: u64,
        /// Line numbers of the restart with that snapshot, and of the apply.
        lines: (usize, usize),
    },
    /// The tester misses a leader or an agreement, and no server has sent an AppendEntries in the last seconds.
    NoLeader {
        /// The time since the last AppendEntries or, without one, the start of the test, in microseconds.
        duration: u64,
        /// The number of terms in which votes were requested in that time.
        elections: usize,
    },
    /// The tester misses an agreement, and a server that gets requests has stopped applying.
    Behind {
        /// The server.
        server: ServerId,
        /// The last index that it has applied since its start, as written in the trace; 0 if there is none.
        applied: u64,
        /// The highest index that another server has applied, in the same numbering.
        highest: u64,
        /// Line number of the last request that the server handled.
        line: usize,
    },
    /// The tester rejects an apply, and a server has applied a command before the snapshot that precedes it.
    SnapshotOvertaken {
        /// The server.
        server: ServerId,
        /// Line numbers of the InstallSnapshot and of the apply.
        lines: (usize, usize),
    },
    /// The tester rejects a snapshot, and no service has taken the bytes that a server applied last.
    UnknownSnapshot {
        /// The server.
        server: ServerId,
        /// Line number of the apply.
        line: usize,
    },
    /// The tester misses an agreement, and a follower gets nothing but the same snapshot.
    RepeatedSnapshot {
        /// The leader.
        leader: ServerId,
        /// The follower.
        follower: ServerId,
        /// The number of deliveries.
        count: usize,
        /// Line number of the first.
        line: usize,
    },
    /// A server applies or sends a no-op, which MIT's tests of Raft do not expect.
    NoOp {
        /// The server.
        server: ServerId,
        /// The index as the tester counts it: that of the apply, or else the position in the log, from 1.
        index: u64,
    },
}

impl Hint {
    /// Returns the line number of a reply whose outdated term may explain the pattern.
    #[must_use]
    pub fn stale_line(&self) -> Option<usize> {
        match self {
            Hint::KeepsRejecting { stale_line, .. } | Hint::DoesNotLead { stale_line, .. } => *stale_line,
            _ => None,
        }
    }
}

/// A series of commands that a leader replicated at one per heartbeat interval.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pace {
    /// The leader.
    pub leader: ServerId,
    /// Number of consecutive commands in the series.
    pub commands: usize,
    /// Median time between two commands, in microseconds. This is taken to be the heartbeat interval.
    pub each: u64,
}

//! The messages with which a test fails.

use raftglass_raft::ServerId;

/// A failure message of the tester, or a panic.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct FailureMessage {
    /// Line number in the file, from 1.
    pub line: usize,
    /// Time in microseconds.
    pub time: u64,
    /// Whether the program panicked, as opposed to failing a check of the tester.
    pub is_panic: bool,
    /// The message.
    pub text: String,
    /// The source location, such as `raft.go:312`.
    pub location: Option<String>,
    /// The source code at that location.
    pub code: Option<String>,
    /// The server that panicked.
    pub server: Option<ServerId>,
}

//! Why a client's command has no answer.

use raftglass_raft::ServerId;
use std::fmt;

/// Why a command has no answer.
#[derive(Clone, PartialEq, Eq)]
pub enum NoAnswer {
    /// A server has refused it.
    Refused(String),
    /// No server has taken it. This one leads, if any does, and was not reached.
    NotDone(Option<ServerId>),
    /// A server has taken it and not answered in time. It may be done, or be done yet, but no more once this client's next command
    /// is answered.
    Maybe,
}

impl fmt::Display for NoAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NoAnswer::Refused(why) => write!(f, "refused: {why}"),
            NoAnswer::NotDone(None) => {
                f.write_str("not executed: cannot reach a leader. Is a majority of the servers running?")
            }
            NoAnswer::NotDone(Some(leader)) => {
                write!(
                    f,
                    "not executed: cannot reach the leader, {leader}. Are the addresses of all servers listed?"
                )
            }
            NoAnswer::Maybe => f.write_str("request timed out: the outcome is unknown"),
        }
    }
}

/// The same sentence: it is what a `main` prints that ends with it.
impl fmt::Debug for NoAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for NoAnswer {}

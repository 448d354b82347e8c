//! The error for a client request that got no answer.

use raftglass_raft::ServerId;
use std::fmt;

/// The error returned when a client's request gets no answer from the service.
#[derive(Clone, PartialEq, Eq)]
pub enum NoAnswer {
    /// The request was rejected for the given reason. A rejected command was not executed.
    Refused(String),
    /// No server accepted the request, so it was not executed. Contains the last known leader, which could
    /// not be reached.
    NotDone(Option<ServerId>),
    /// The outcome is unknown: the request was sent, but no reply arrived in time. The command may have been
    /// executed, or may still be until this client's next command is answered.
    ///
    /// This is also the error for an executed command whose reply cannot be sent, for example because it is too long.
    /// The TCP client's `last_error` and the server log have the cause.
    Maybe,
}

impl fmt::Display for NoAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NoAnswer::Refused(reason) => write!(f, "refused: {reason}"),
            NoAnswer::NotDone(None) => {
                f.write_str("not executed: cannot reach a leader. Is a majority of the servers running? A new cluster needs all")
            }
            NoAnswer::NotDone(Some(leader)) => {
                write!(
                    f,
                    "not executed: cannot reach the leader, {leader}. Are the addresses of all servers listed?"
                )
            }
            NoAnswer::Maybe => f.write_str(
                "the outcome is unknown: the command may be in the log, and executed in full or in part",
            ),
        }
    }
}

/// Same as `Display`, so that a `main` that returns this error prints a readable message.
impl fmt::Debug for NoAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for NoAnswer {}

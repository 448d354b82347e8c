//! Reply lines of the client protocol.

use super::escape::one_line;
use super::frames::invalid_data;
use raftglass_raft::ServerId;
use std::fmt;
use std::io;
use std::str::FromStr;

/// A server's reply to a client request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply {
    /// The request succeeded with this answer.
    Done(String),
    /// This attempt was not executed and will not be. The client should retry at the given leader, if one is
    /// known.
    Redirect(Option<ServerId>),
    /// This attempt was not executed and will not be, because too many commands are uncommitted.
    Busy,
    /// The request was not executed because the server has reached its client limit, which is given.
    Full(usize),
    /// The request failed with this error message. It was not executed, unless the message says that the
    /// command is in the log.
    Bad(String),
}

/// Start of the message of a [`Reply::Bad`] for a command that was committed. Clients of 0.10.0
/// would retry after an unknown kind of reply, so this is not a kind of its own.
pub(super) const COMMITTED_PREFIX: &str = "the command is in the log: ";

/// Maximum size of a reply line in bytes, including the newline.
pub(super) const MAX_REPLY_BYTES: usize = 16 << 20;

impl Reply {
    /// Returns a [`Reply::Done`] with `answer`, or an error message if a client could not receive it.
    pub(super) fn done(answer: String) -> Result<Reply, String> {
        let bytes = one_line(&answer).len() + "done \n".len();
        if bytes > MAX_REPLY_BYTES {
            return Err(format!("reply too long: {bytes} bytes (limit {MAX_REPLY_BYTES})"));
        }
        Ok(Reply::Done(answer))
    }

    /// Returns the reply for a command that was committed, but has no answer because of `reason`.
    pub(super) fn committed_without_answer(reason: &str) -> Reply {
        Reply::Bad(format!("{COMMITTED_PREFIX}{reason}"))
    }
}

/// Formats the reply as exactly one line. A second line would be mistaken for the reply to the next request.
impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reply::Done(answer) => write!(f, "done {}", one_line(answer)),
            Reply::Redirect(Some(leader)) => write!(f, "redirect {leader}"),
            Reply::Redirect(None) => write!(f, "redirect"),
            Reply::Busy => write!(f, "busy"),
            Reply::Full(clients) => write!(f, "busy {clients}"),
            Reply::Bad(reason) => write!(f, "bad {}", one_line(reason)),
        }
    }
}

impl FromStr for Reply {
    type Err = io::Error;

    fn from_str(line: &str) -> io::Result<Reply> {
        let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
        match word {
            "done" => Ok(Reply::Done(one_line(rest).into())),
            "redirect" => Ok(Reply::Redirect(parse_server_id(rest))),
            "busy" => Ok(rest.parse().map_or(Reply::Busy, Reply::Full)),
            "bad" => Ok(Reply::Bad(one_line(rest).into())),
            _ => Err(invalid_data(format!("unknown reply `{word}`"))),
        }
    }
}

/// Parses a server ID such as `S1`.
pub(super) fn parse_server_id(name: &str) -> Option<ServerId> {
    ServerId::new(name.strip_prefix('S')?.parse().ok()?)
}

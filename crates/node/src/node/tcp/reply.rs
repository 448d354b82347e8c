//! What a client is told: a line.

use super::frames::invalid;
use super::text::one_line;
use raftglass_raft::ServerId;
use std::fmt;
use std::io;
use std::str::FromStr;

/// What a client is told.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply {
    /// What it wanted is done, and this is the answer.
    Done(String),
    /// It is not done, and will not be on this request; that server may lead.
    Redirect(Option<ServerId>),
    /// It is not done, and will not be on this request; there is too much to do.
    Busy,
    /// It is not done: the server has as many clients as it takes, which is so many.
    Full(usize),
    /// It is nothing that can be done.
    Bad(String),
}

/// A reply is one line, whatever a service has said: a second one would answer the next request.
impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reply::Done(answer) => write!(f, "done {}", one_line(answer)),
            Reply::Redirect(Some(leader)) => write!(f, "redirect {leader}"),
            Reply::Redirect(None) => write!(f, "redirect"),
            Reply::Busy => write!(f, "busy"),
            Reply::Full(clients) => write!(f, "busy {clients}"),
            Reply::Bad(why) => write!(f, "bad {}", one_line(why)),
        }
    }
}

impl FromStr for Reply {
    type Err = io::Error;

    fn from_str(line: &str) -> io::Result<Reply> {
        let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
        match word {
            "done" => Ok(Reply::Done(one_line(rest).into())),
            "redirect" => Ok(Reply::Redirect(server(rest))),
            "busy" => Ok(rest.parse().map_or(Reply::Busy, Reply::Full)),
            "bad" => Ok(Reply::Bad(one_line(rest).into())),
            _ => Err(invalid(format!("unknown reply `{word}`"))),
        }
    }
}

/// A server by its name, `S1`.
pub(super) fn server(name: &str) -> Option<ServerId> {
    ServerId::new(name.strip_prefix('S')?.parse().ok()?)
}

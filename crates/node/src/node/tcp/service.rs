//! What clients say to a service, and what they are told.

use super::text;
use crate::node::{Outcome, REGISTER, Replicated, RequestTag, Service, StateMachine};

/// A service whose clients say what they want in a line of text, and are told a line: where an answer has line ends, `\n` stands for
/// them.
///
/// Every [`StateMachine`] that answers with text is one, behind a [`Replicated`].
pub trait TextService: Service {
    /// What a client wants.
    ///
    /// # Errors
    /// Why it can be nothing.
    fn asked(line: &str) -> Result<ClientRequest, String>;

    /// The line that tells a client of a command that was done; `None` if it was not, and is to be asked for again.
    fn told(answer: Self::Answer) -> Option<String>;

    /// Answers a line that only [reads](ClientRequest::Read). The server is silent meanwhile. A panic is told to the client alone.
    fn read(&self, line: &str) -> String;

    /// What there is to say of the service's state: the same on all servers that have applied the same. It must take no longer
    /// than a command.
    fn status(&self) -> String {
        String::new()
    }

    /// Why the server cannot go on with this service; it ends then.
    fn failure(&self) -> Option<String> {
        None
    }
}

/// What a line asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientRequest {
    /// That this command is replicated, and done.
    Command(Vec<u8>),
    /// To look at the service's state, which any server can answer for.
    Read,
}

/// How a line begins that only reads.
pub(super) const READ: &str = "read ";

impl<M: StateMachine<Answer = String>> TextService for Replicated<M> {
    fn asked(line: &str) -> Result<ClientRequest, String> {
        if line.starts_with(READ) {
            return Ok(ClientRequest::Read);
        }
        if line.as_bytes() == REGISTER {
            return Ok(ClientRequest::Command(REGISTER.into()));
        }
        match RequestTag::split(line.as_bytes()) {
            Some((request, command)) => {
                let command = text::plain(&String::from_utf8_lossy(command));
                M::check(command.as_bytes())?;
                Ok(ClientRequest::Command(request.tag(command.as_bytes())))
            }
            None => Err(format!(
                "`{}` has no request tag such as `c1#3`",
                line.chars().take(40).collect::<String>()
            )),
        }
    }

    fn told(answer: Outcome<String>) -> Option<String> {
        match answer {
            Outcome::Done(answer) => Some(format!("done {}", text::line(&answer))),
            Outcome::Registered(client) => Some(format!("client {client}")),
            Outcome::Stale(stale) => Some(stale.to_string()),
            Outcome::Unknown => Some("unknown client".into()),
            Outcome::Noop => None,
        }
    }

    fn read(&self, line: &str) -> String {
        let question = text::plain(line.strip_prefix(READ).unwrap_or(line));
        self.machine().read(question.as_bytes()).map_or_else(
            || "this service answers no questions".into(),
            |answer| format!("done {}", text::line(&answer)),
        )
    }
}

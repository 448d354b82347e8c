//! Conditions on the outcome of client requests, such as `c1 answered 2` and `read lost`.

use crate::script::syntax::condition::Condition;
use crate::script::syntax::line_error::{Expected, LineError};
use crate::script::syntax::quote;
use crate::script::syntax::reader::Reader;
use raftglass_input::{half_width, uncoloured};
use raftglass_node::kv::ClientId;
use raftglass_sim::{ClientStep, ReadResult, RequestOutcome, World};
use std::fmt;

/// The source of a client request in a condition. The condition applies to that source's most recent request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Asker {
    /// `c1`: a retrying client, driven by the actions `ask`, `ask-any` and `ask-read`.
    Client(ClientId),
    /// `read`: the most recent `read` action.
    Read,
    /// `request`: the most recent `propose` action.
    Request,
}

/// The outcome of a client request, as known to the client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ClientOutcome {
    /// `waits`: no reply has arrived yet.
    Waits,
    /// `answered ok`: the reply. For a read this is the value, or `"not found"` if the key does not exist.
    Answered(String),
    /// `lost`: the request will never be executed.
    Lost,
    /// `unknown`: no reply will arrive, and the request may or may not have been executed.
    Unknown,
    /// `answered`: any reply. Only a condition has this outcome; a request has [`ClientOutcome::Answered`].
    AnyAnswer,
}

const OUTCOME_WORDS: &[&str] = &["waits", "answered", "lost", "unknown"];

/// The keywords that can follow a condition.
const CONNECTIVES: [&str; 3] = ["and", "then", "within"];

impl Asker {
    /// Parses `read`, `request` or a client ID such as `c1`.
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Asker, LineError> {
        if reader.take("read") {
            return Ok(Asker::Read);
        }
        if reader.take("request") {
            return Ok(Asker::Request);
        }
        reader.number("c", u64::MAX).map(|number| Asker::Client(ClientId(number)))
    }

    /// Returns the outcome of the most recent read or proposal. Returns `None` if there is none, and for
    /// retrying clients, whose outcomes are tracked in `RunStats`.
    pub(crate) fn last_outcome(self, world: &World) -> Option<ClientOutcome> {
        match self {
            Asker::Client(_) => None,
            Asker::Read => world.reads().back().map(|read| match &read.result {
                ReadResult::Pending => ClientOutcome::Waits,
                ReadResult::Answered { value: Some(value), .. } => ClientOutcome::Answered(value.clone()),
                ReadResult::Answered { value: None, .. } => ClientOutcome::Answered("not found".to_owned()),
                ReadResult::Lost { .. } => ClientOutcome::Lost,
            }),
            Asker::Request => world.requests().last().map(|request| match &request.outcome {
                RequestOutcome::Pending => ClientOutcome::Waits,
                RequestOutcome::Answered { answer, .. } => ClientOutcome::Answered(answer.to_string()),
                RequestOutcome::Lost { .. } => ClientOutcome::Lost,
                RequestOutcome::Maybe { .. } => ClientOutcome::Unknown,
            }),
        }
    }
}

impl ClientOutcome {
    /// Returns the outcome of a client's command after `step`, or `None` if the step does not change it.
    pub(crate) fn from_step(step: &ClientStep) -> Option<ClientOutcome> {
        match step {
            ClientStep::Began { .. } => Some(ClientOutcome::Waits),
            ClientStep::Answered { answer } => Some(ClientOutcome::Answered(answer.to_string())),
            ClientStep::GaveUp { .. } => Some(ClientOutcome::Unknown),
            ClientStep::Asks { .. } | ClientStep::Taken { .. } => None,
        }
    }

    /// Returns whether a request with the outcome `actual` meets a condition with this outcome.
    pub(crate) fn is_met_by(&self, actual: &ClientOutcome) -> bool {
        self == actual || matches!((self, actual), (ClientOutcome::AnyAnswer, ClientOutcome::Answered(_)))
    }

    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<ClientOutcome, LineError> {
        let word = reader.word();
        match word.text {
            "waits" => Ok(ClientOutcome::Waits),
            "answered" if has_value(*reader) => {
                note_continuation(*reader);
                reader.text().map(ClientOutcome::Answered)
            }
            "answered" => {
                reader.note_expected(Expected::Text);
                Ok(ClientOutcome::AnyAnswer)
            }
            "lost" => Ok(ClientOutcome::Lost),
            "unknown" => Ok(ClientOutcome::Unknown),
            _ => Err(reader.error(word, Expected::OneOf(OUTCOME_WORDS))),
        }
    }
}

/// Returns whether a value follows `answered`. No word is reserved: `and` is a value in `answered and` and in
/// `answered and within 2s`, but a keyword in `answered and S1 leader`.
fn has_value(mut ahead: Reader<'_>) -> bool {
    let word = ahead.word().text.to_ascii_lowercase();
    // `or` is no keyword, but the error should point at it.
    if !CONNECTIVES.contains(&word.as_str()) && word != "or" {
        return !word.is_empty();
    }
    // Lenient parsing may yet correct the next word's case, width or punctuation.
    let next: String =
        uncoloured(ahead.word().text).chars().map(half_width).filter(char::is_ascii_alphanumeric).collect();
    let next = next.to_ascii_lowercase();
    next.is_empty() || CONNECTIVES.iter().any(|keyword| next.starts_with(keyword))
}

/// Lets completion treat a keyword at the end of the line as one, although it parses as the value of `answered`.
fn note_continuation(mut ahead: Reader<'_>) {
    match ahead.word().text {
        "and" | "then" if ahead.at_end() => _ = Condition::read(&mut ahead),
        "within" if ahead.at_end() => ahead.note_expected(Expected::Duration),
        _ => {}
    }
}

impl fmt::Display for Asker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Asker::Client(client) => write!(f, "{client}"),
            Asker::Read => f.write_str("read"),
            Asker::Request => f.write_str("request"),
        }
    }
}

impl fmt::Display for ClientOutcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ClientOutcome::Waits => f.write_str("waits"),
            ClientOutcome::Answered(answer) => write!(f, "answered {}", quote::Text(answer)),
            ClientOutcome::AnyAnswer => f.write_str("answered"),
            ClientOutcome::Lost => f.write_str("lost"),
            ClientOutcome::Unknown => f.write_str("unknown"),
        }
    }
}

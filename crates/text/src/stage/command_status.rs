//! Status messages for a client's command: its outcome, the reply, or the reason why it was rejected.

use crate::common::errors::refused;
use crate::common::units::milliseconds;
use crate::panels::clients::gave_up;
use crate::panels::details::read_so_far;
use raftglass_node::kv::{Answer, Argument, BadTag, ParseError};
use raftglass_raft::{Index, ServerId};
use raftglass_sim::{
    ActionError, ClientRead, Journey, JourneyEnd, Micros, ReadResult, Request, RequestOutcome, WhyLost,
    WhyUnknown,
};

/// The status of a client's command, as the page displays it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommandState {
    Waiting,
    Done,
    /// The command was rejected or will never be applied.
    Failed,
    /// The client cannot know the outcome.
    Unknown,
}

/// The facts about a command's log entry that only an observer of all servers knows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Observed {
    /// The server that accepted the latest attempt has it at this index, and no attempt is committed yet.
    InLog(ServerId, Index),
    /// The latest attempt can never commit, because another entry is committed at this index.
    Superseded(Index),
    /// The answered command took effect at this index. The reply may be that to a later attempt, which was skipped (§8).
    Executed(Index),
    Nothing,
}

/// Returns the state of a client's request and a status message for it.
pub fn request(request: &Request, observed: Observed) -> (CommandState, String) {
    let Request { command, server, at, .. } = request;
    match &request.outcome {
        RequestOutcome::Pending => waiting(command, observed, t!("The client does not know this yet.")),
        RequestOutcome::Answered { answer, at: end } => answered(command, answer, observed, end.since(*at)),
        RequestOutcome::Lost { why: WhyLost::Replaced { by }, .. } => (
            CommandState::Failed,
            t!(
                "{command}: lost. Another entry, from term {term}, was committed at index {index}.",
                command,
                term = by.term,
                index = by.index
            ),
        ),
        RequestOutcome::Maybe { why, .. } => (
            CommandState::Unknown,
            match why {
                WhyUnknown::ServerStopped => {
                    t!(
                        "{command}: outcome unknown. {server} stopped before it could reply (§8).",
                        command,
                        server
                    )
                }
                WhyUnknown::Reloaded => {
                    t!("{command}: outcome unknown. The page was reloaded before the reply (§8).", command)
                }
            },
        ),
    }
}

/// Returns the state of a command whose client retries, and a status message for it.
pub fn journey_status(
    Journey { command, since, end, .. }: &Journey,
    observed: Observed,
) -> (CommandState, String) {
    match end {
        Some((_, JourneyEnd::GaveUp(why))) => {
            (CommandState::Unknown, format!("{command}: {}", gave_up(*why)))
        }
        Some((at, JourneyEnd::Answered(answer))) => answered(command, answer, observed, at.since(*since)),
        None => waiting(command, observed, t!("The client may try again.")),
    }
}

/// Returns the state of a read that was sent directly to a server, and a status message for it.
pub fn read_status(read: &ClientRead) -> (CommandState, String) {
    let state = match read.result {
        ReadResult::Pending => CommandState::Waiting,
        ReadResult::Answered { .. } => CommandState::Done,
        ReadResult::Lost { .. } => CommandState::Failed,
    };
    (state, read_so_far(read))
}

/// Returns the status of a command without a reply. `outlook` follows the news that its attempt is lost.
fn waiting(command: &str, observed: Observed, outlook: &str) -> (CommandState, String) {
    let message = match observed {
        Observed::InLog(server, index) => {
            t!(
                "{command}: in {server}'s log at index {index}, waiting for a majority.",
                command,
                server,
                index
            )
        }
        Observed::Superseded(index) => t!(
            "{command}: this attempt is lost, because another entry is committed at index {index}. {outlook}",
            command,
            index,
            outlook
        ),
        Observed::Executed(_) | Observed::Nothing => t!("{command}: the client waits for a reply.", command),
    };
    (CommandState::Waiting, message)
}

fn answered(command: &str, answer: &Answer, observed: Observed, time: Micros) -> (CommandState, String) {
    let (answer, time) = (reply(answer), milliseconds(time.0));
    let message = match observed {
        Observed::Executed(index) => {
            t!("{command}: {answer} (committed at index {index} after {time})", command, answer, index, time)
        }
        _ => t!("{command}: {answer} (after {time})", command, answer, time),
    };
    (CommandState::Done, message)
}

/// Formats a reply of the key-value store.
pub fn reply(answer: &Answer) -> String {
    match answer {
        Answer::Ok => t!("ok").to_string(),
        Answer::Value(value) => value.clone(),
        Answer::NotFound => t!("no such key").to_string(),
        Answer::Differs { found } => t!("not changed: the value is {found}", found),
        Answer::NotANumber { found } => t!("not changed: {found} is not a number", found),
        Answer::Overflow => t!("not changed: {largest} is the largest number", largest = i64::MAX),
        Answer::Stale { newest } => t!("not executed: its client has already sent #{newest} (§8)", newest),
        Answer::Invalid(error) => command_error(error),
    }
}

/// Describes why a text is not a valid command.
fn command_error(error: &ParseError) -> String {
    let argument = |argument: &Argument| match argument {
        Argument::Key => t!("a key"),
        Argument::Value => t!("a value"),
        Argument::Old => t!("the expected value"),
        Argument::New => t!("the new value"),
    };
    match error {
        ParseError::Empty => t!("the command is empty").to_string(),
        ParseError::NotText => t!("the entry is not text").to_string(),
        ParseError::UnknownVerb { found } => t!("“{found}” is not a client command", found),
        ParseError::Tag(BadTag { column, .. }) => {
            t!("column {column}: write a client's name and number like c1#3 (§8)", column)
        }
        ParseError::Missing { verb, argument: missing } => {
            t!("“{verb}” needs {missing}", verb = verb.name(), missing = argument(missing))
        }
        ParseError::Extra { verb, found, column } => t!(
            "“{verb}” does not accept “{found}” (column {column}); put double quotes around a value with spaces",
            verb = verb.name(),
            found,
            column
        ),
        ParseError::OpenQuote { column } => {
            t!("the quote at column {column} is not closed", column)
        }
        ParseError::MisplacedQuote { column } => {
            t!("a space is missing next to the quote at column {column}", column)
        }
    }
}

/// Returns the status of a command that was not proposed because there is no leader.
pub fn no_leader(command: &str) -> (CommandState, String) {
    (
        CommandState::Failed,
        t!("{command}: not proposed, there is no leader. Try again after the election.", command),
    )
}

/// Returns the status of a command that a server rejected.
pub fn not_taken(command: &str, error: &ActionError) -> (CommandState, String) {
    let why = match error {
        ActionError::NotLeader { server, leader: Some(leader) } => {
            t!("{server} is not the leader, {leader} is (§8).", server, leader)
        }
        ActionError::NotLeader { server, leader: None } => {
            t!("{server} is not the leader and does not know one.", server)
        }
        other => refused(other),
    };
    (CommandState::Failed, t!("{command}: not accepted. {why}", command, why))
}

/// Returns the status of input that is not a valid command.
pub fn no_command(error: &ParseError) -> (CommandState, String) {
    (
        CommandState::Failed,
        t!(
            "Not proposed: {error}. Try set x 5, get x, del x, incr x or cas x 5 6.",
            error = command_error(error)
        ),
    )
}

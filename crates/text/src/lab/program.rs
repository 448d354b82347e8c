//! Describes why a program under test gave no answer, or an invalid one.

use super::shorten;
use crate::Label;
use crate::common::units::grouped;
use raftglass_lab::{AnswerError, MAX_MESSAGES, NoAnswer, ProgramFailure, ProgramFault, ValueKind};

pub(super) fn program_failure(ProgramFailure { server, fault, .. }: &ProgramFailure) -> String {
    match fault {
        ProgramFault::Silence(reason) => match reason {
            NoAnswer::NotStarted(why) => not_started(why),
            NoAnswer::Slow(seconds) => t!(
                "{server} gave no answer within {seconds} seconds. Does it flush standard output after each line?",
                server,
                seconds
            ),
            NoAnswer::Stuck(seconds) => t!(
                "{server} gave no answer within {seconds} seconds. It answered earlier events, so check for an endless loop",
                server,
                seconds
            ),
            NoAnswer::HalfALine(_, seconds) => {
                t!("{server} did not end its answer with a newline within {seconds} seconds", server, seconds)
            }
            NoAnswer::Unasked(_) => t!(
                "{server} printed more than one line for an event. Print debug output to standard error",
                server
            ),
            NoAnswer::Ended(how) => t!("the program of {server} ended ({how})", server, how),
            NoAnswer::Memory(megabytes) => {
                t!("{server} used more than {megabytes} MiB of memory", server, megabytes)
            }
            NoAnswer::Length(megabytes) => {
                t!("an answer from {server} exceeds {megabytes} MiB", server, megabytes)
            }
            NoAnswer::Patience(seconds) | NoAnswer::LateStart(seconds) => {
                t!("the test timed out after {seconds} seconds of real time", seconds)
            }
        },
        ProgramFault::Mistake(_, error) => answer_error(&server.to_string(), error),
    }
}

fn answer_error(server: &str, error: &AnswerError) -> String {
    match error {
        AnswerError::NoObject => {
            t!("the answer from {server} is not a JSON object. Print debug output to standard error", server)
        }
        AnswerError::More => t!("{server} answered with more than one object on a line", server),
        AnswerError::UnknownField(field) => {
            t!("the answer from {server} has an unknown field “{field}”", server, field = shorten(field))
        }
        AnswerError::Lacks(place, field) => {
            t!("in the answer from {server}, “{place}” is missing the field “{field}”", server, place, field)
        }
        AnswerError::Not(field, kind) => {
            let kind = match kind {
                ValueKind::Number => t!("a non-negative integer"),
                ValueKind::Index => t!("a positive integer: the first entry has index 1"),
                ValueKind::Millis => t!("a number of milliseconds"),
                ValueKind::YesOrNo => t!("true or false"),
                ValueKind::Text => t!("a string"),
                ValueKind::Object => t!("an object"),
                ValueKind::List => t!("an array"),
            };
            t!("in the answer from {server}, “{field}” must be {kind}", server, field, kind)
        }
        AnswerError::NoServer(to) => {
            t!("{server} sent a message to server {to}, which is not one of its peers", server, to)
        }
        AnswerError::TooManyMessages(messages) => t!(
            "{server} sent {messages} messages in one answer; the limit is {most}",
            server,
            messages = grouped(*messages as u64),
            most = grouped(MAX_MESSAGES as u64)
        ),
        AnswerError::NoReply => t!("{server} received a request, but its answer has no “reply”", server),
        AnswerError::ReplyToNobody => {
            t!("the answer from {server} has a “reply”, but the event is not a request", server)
        }
        AnswerError::NoIndex => t!(
            "{server} is the leader and received a command, but its answer has no “index” (the command's log index)",
            server
        ),
        AnswerError::NotReceived(command) => t!(
            "{server} applied “{command}”, which did not reach it in an event or from its disk",
            server,
            command = shorten(command)
        ),
    }
}

/// Returns the error for a program under test that cannot be started. `why` is the operating system's
/// message.
pub fn not_started(why: &str) -> String {
    t!("cannot start the program: {why}", why)
}

/// Advice for a program that cannot be started because too many files are open.
pub const RAISE_FILE_LIMIT: Label = label!("Raise the limit of open files (ulimit -n).");

/// Advice for a program that was given together with its arguments as one word.
pub const REMOVE_QUOTES: Label = label!("Remove the quotes around the program and its arguments.");

/// Returns advice for a file that cannot be started by its name alone. `command` would start it.
pub fn start_with(command: &str) -> String {
    t!("Try: raftglass lab -- {command}", command)
}

/// Returns the line about the file with a run's debug output.
pub fn server_log(log: &str) -> String {
    t!("standard error of all servers is in {log}", log)
}

pub fn replay_server(command: &str) -> String {
    t!("to replay one server: {command}", command)
}

/// Warning about a file that has the name of one of the lab's outputs.
pub const FILE_KEPT: Label =
    label!("left unchanged, because the lab did not write it. Rename it, so that the next run can be saved");

/// Returns the line in the log of a run for the start of a process whose input is saved in `file`.
pub fn input_is_in(file: &str) -> String {
    t!("new process, with its input in {file}", file)
}

/// The line in the log of a run for the start of a process whose input is not saved.
pub const NEW_PROCESS: Label = label!("new process");
/// The line in the log of a run that replaces output beyond the size limit.
pub const OUTPUT_OMITTED: Label = label!("earlier output omitted: too long");

/// Returns the note for an input file that exceeded the size limit.
pub fn input_incomplete(file: &str) -> String {
    t!("{file} is incomplete: the input was too long", file)
}

//! Formats clap's errors in the current language, because its own messages are always English.

use super::error_formatting::escape_control;
use super::{completions, definitions, suggestions};
use clap::error::{ContextKind, ContextValue, Error, ErrorKind};
use raftglass_text::learn::{exam_solver, exams};
use raftglass_text::panels::rules;
use raftglass_text::share::picture;
use raftglass_text::{cli as text, lab};

/// Returns the message for an error in the arguments of the subcommand `command`, which is empty if there is none.
pub(super) fn message(error: &Error, command: &str) -> String {
    let get = |kind| context(error, kind).unwrap_or_default();
    let argument = get(ContextKind::InvalidArg);
    // Clap describes an option together with its value: `--runs <N>`.
    let (option, value_name) = argument.split_once(' ').unwrap_or((&argument, ""));
    let message = match (error.kind(), suggestion(error)) {
        (ErrorKind::InvalidSubcommand, similar) => {
            unknown_command(&get(ContextKind::InvalidSubcommand), similar)
        }
        (ErrorKind::UnknownArgument, Some(similar)) => text::misspelled_option(&argument, &similar),
        (ErrorKind::UnknownArgument, None) => unknown_argument(&argument, command),
        (ErrorKind::InvalidValue, _) if command == "completions" => {
            suggestions::misspelled(&get(ContextKind::InvalidValue), &completions::SHELLS)
                .unwrap_or_else(|| text::NO_SHELL.to_string())
        }
        (ErrorKind::InvalidValue, _) => missing_value(option, value_name, command),
        (ErrorKind::TooManyValues, _) => text::takes_no_value(option),
        _ => text::invalid_arguments(&invocation(command)),
    };
    escape_control(&message)
}

/// Returns the message for the unknown subcommand `word`. Clap suggests nothing for swapped letters in a short name,
/// so this also looks for typos.
pub(super) fn unknown_command(word: &str, similar: Option<String>) -> String {
    let similar = match word {
        "test" | "tests" => Some("lab".to_owned()),
        _ => similar.or_else(|| suggestions::similar(word, &definitions::names())),
    };
    similar.map_or_else(|| text::no_command(word), |similar| text::misspelled_command(word, &similar))
}

/// Returns the command or option that is most similar to a misspelled one.
fn suggestion(error: &Error) -> Option<String> {
    context(error, ContextKind::SuggestedSubcommand).or_else(|| context(error, ContextKind::SuggestedArg))
}

fn context(error: &Error, kind: ContextKind) -> Option<String> {
    match error.get(kind)? {
        // Suggestions are sorted by increasing similarity.
        ContextValue::Strings(values) => values.last().cloned(),
        value => Some(value.to_string()),
    }
}

/// Returns the message for an option that `command` does not have, or for one positional argument too many.
pub(super) fn unknown_argument(word: &str, command: &str) -> String {
    match (command, word.len() > 1 && word.starts_with('-')) {
        ("run" | "check" | "picture", true) => text::no_option(word),
        (_, true) => text::unknown_option(word, &invocation(command)),
        ("serve", false) => text::too_much(word),
        ("picture", false) => picture::ONE_SCRIPT.to_string(),
        (_, false) => text::unexpected_argument(word, &invocation(command)),
    }
}

fn missing_value(option: &str, value_name: &str, command: &str) -> String {
    match (option, value_name) {
        (_, "<N>") => rules::no_number(option),
        (_, "<TIME>") => picture::no_time(option),
        ("--new", _) => lab::NO_LANGUAGE.to_string(),
        ("--replay", _) => lab::NO_SCHEDULE.to_string(),
        ("--off", _) => rules::names_no_rule(),
        ("--ask", _) => rules::NO_QUESTION.to_string(),
        ("--trace", _) => exams::NO_TRACE.to_string(),
        ("--solve", _) => exam_solver::NO_FILE.to_string(),
        ("--output", _) if command == "exam" => exams::NO_FILE.to_string(),
        _ => picture::no_value(option),
    }
}

fn invocation(command: &str) -> String {
    format!("raftglass {command}").trim_end().to_owned()
}

//! Printing and parsing of a whole record (a run's setup and actions).

use super::line_error::LineError;
use super::reader::is_fence;
use crate::script::corrections::pasted::strip_paste_artifacts;
use crate::script::{parse_line, parse_setup, print_line, print_setup};
use raftglass_input::is_space;
use raftglass_sim::Record;
use std::fmt;

/// Formats a record: the setup line and one line per action, each terminated by a newline.
#[must_use]
pub fn print(record: &Record) -> String {
    let mut text = print_setup(record.setup());
    text.push('\n');
    for placed in record.actions().iter() {
        text.push_str(&print_line(placed));
        text.push('\n');
    }
    text
}

/// Parses a record: a setup line, then one line per action with its position. Empty lines, `//` comments and
/// Markdown fences are ignored.
///
/// # Errors
/// Returns a [`ScriptError`] for the first invalid line.
pub fn parse(text: &str) -> Result<Record, ScriptError> {
    let text = strip_paste_artifacts(text);
    let mut lines = text.lines().enumerate().filter(|(_, line)| has_content(line));
    let (first, setup) = lines.next().unwrap_or((0, ""));
    let setup = parse_setup(setup).map_err(|error| ScriptError::at(first, error))?;
    let actions =
        lines.map(|(number, line)| parse_line(line).map_err(|error| ScriptError::at(number, error)));
    Ok(Record::new(setup, actions.collect::<Result<_, _>>()?))
}

fn has_content(line: &str) -> bool {
    let trimmed = line.trim_start_matches(is_space);
    !trimmed.is_empty() && !trimmed.starts_with("//") && !is_fence(trimmed)
}

/// A syntax error in a script or a recorded run, with its line number.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ScriptError {
    /// One-based line number.
    pub line: usize,
    /// The error within that line.
    pub error: LineError,
}

impl ScriptError {
    fn at(number: usize, error: LineError) -> ScriptError {
        ScriptError { line: number + 1, error }
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, {}", self.line, self.error)
    }
}

impl std::error::Error for ScriptError {}

//! Parses the kinds of exam questions on the command line. Each error is a message for the user.

use super::suggestions::misspelled;
use raftglass_practice::{QuestionFilter, QuestionKind};
use raftglass_text::learn::exams;

/// Returns the names of the kinds of generated questions.
pub(super) fn names() -> Vec<&'static str> {
    QuestionKind::ALL.iter().map(|kind| kind.name()).collect()
}

/// Parses a comma-separated list of kinds, such as `elected,committed`.
pub(super) fn parse_kinds(list: &str) -> Result<Vec<QuestionKind>, String> {
    let unknown = |name| misspelled(name, &names()).unwrap_or_else(|| exams::no_kind(name));
    list.split(',')
        .map(str::trim)
        .map(|name| QuestionKind::named(name).ok_or_else(|| unknown(name)))
        .collect()
}

/// Parses a selection of practice questions, such as `elected*5`.
pub(super) fn parse_filter(filter: &str) -> Result<QuestionFilter, String> {
    let kind = filter.split(['-', '*']).next().unwrap_or(filter).trim().to_ascii_lowercase();
    filter.parse().map_err(|error| misspelled(&kind, &names()).unwrap_or_else(|| exams::unwanted(&error)))
}

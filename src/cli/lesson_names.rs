//! Handles the names of built-in lessons and challenges on the command line.

use super::error_formatting::{fail_at, read_error_message};
use super::host::{Host, MAX_SCRIPT_BYTES, ReadError};
use super::outcome::Outcome;
use super::suggestions::similar;
use raftglass_text::Label;
use raftglass_text::cli as text;
use raftglass_text::learn::challenges::{self, CHALLENGES, ChallengeCard};
use raftglass_text::learn::lessons::{self, LESSONS, Lesson};

/// A built-in lesson or challenge.
#[derive(Clone, Copy)]
pub(super) enum BuiltIn {
    Lesson(&'static Lesson),
    Challenge(&'static ChallengeCard),
}

impl BuiltIn {
    /// Returns the lesson or challenge that `target` names.
    pub(super) fn named(target: &str) -> Option<BuiltIn> {
        let name = strip_kind_prefix(target);
        // A lesson and a challenge may have the same name.
        let lesson = Lesson::named(name).filter(|_| !target.starts_with("challenge="));
        lesson.map(BuiltIn::Lesson).or_else(|| ChallengeCard::named(name).map(BuiltIn::Challenge))
    }

    /// Returns the lesson or challenge that `target` names, unless a file has that name.
    pub(super) fn unless_file(target: &str, host: &mut dyn Host) -> Option<BuiltIn> {
        BuiltIn::named(target)
            .filter(|_| matches!(host.read(target), Err(ReadError::Missing | ReadError::Folder)))
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            BuiltIn::Lesson(lesson) => lesson.name,
            BuiltIn::Challenge(card) => card.name,
        }
    }

    pub(super) fn title(self) -> Label {
        match self {
            BuiltIn::Lesson(lesson) => lesson.title,
            BuiltIn::Challenge(card) => card.title,
        }
    }

    /// Returns the English script, or `None` if the build lacked its file.
    pub(super) fn source(self) -> Option<&'static str> {
        let folder = if matches!(self, BuiltIn::Lesson(_)) { "lessons" } else { "challenges" };
        crate::lessons::source(&format!("{folder}/{}", self.name()))
    }
}

/// Returns each name of a lesson or challenge once.
pub(super) fn all() -> Vec<&'static str> {
    let challenges = CHALLENGES.iter().map(|card| card.name).filter(|name| Lesson::named(name).is_none());
    LESSONS.iter().map(|lesson| lesson.name).chain(challenges).collect()
}

/// Strips the URL-style prefix from `lesson=figure-7` or `challenge=figure-7`. A bare name is returned
/// unchanged.
fn strip_kind_prefix(target: &str) -> &str {
    target.strip_prefix("lesson=").or_else(|| target.strip_prefix("challenge=")).unwrap_or(target)
}

/// Prints the error for a lesson name or script file `target` that cannot be read. If it looks like a name
/// rather than a path, lists the valid names.
pub(super) fn report_unreadable(target: &str, error: &ReadError, host: &mut dyn Host) -> Outcome {
    let is_name = !target.contains(['.', '/', '\\']);
    if *error != ReadError::Missing || !is_name {
        return fail_at(target, &read_error_message(error, text::too_long(MAX_SCRIPT_BYTES)), host);
    }
    let message = match similar(strip_kind_prefix(target), &all()) {
        Some(similar) => text::misspelled_lesson(&similar),
        None => text::NO_SUCH_NAME.to_string(),
    };
    let outcome = fail_at(target, &message, host);
    host.print_error(&lessons::names());
    host.print_error(&challenges::names());
    outcome
}

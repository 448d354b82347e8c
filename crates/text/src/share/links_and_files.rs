//! The dialog “Share”, and why a link, a file or a result code cannot be opened.

use crate::common::errors::{replay_error, script_error};
use crate::common::units::{grouped, seconds, truncated};
use crate::{Label, cli};
use raftglass_node::store::StorageError;
use raftglass_practice::student_result::Uncheckable;
use raftglass_run::share::{
    Agreement, MAX_ACTIONS, MAX_BRANCHES, MAX_EVENTS, MAX_FILE_BYTES, MAX_LINK_BYTES, ShareError,
};
use raftglass_script::script::ScriptError;
use raftglass_sim::ENGINE;
use raftglass_trace::MAX_TRACE_LINES;

/// Explains why a student's result code (proof of a score) cannot be verified.
pub fn result_error(why: &Uncheckable) -> String {
    match why {
        Uncheckable::Other => cli::OTHER_SCRIPT.to_string(),
        Uncheckable::OtherLesson(name) => cli::other_lesson(name),
        Uncheckable::OtherKey(_) => super::grading::OTHER_KEY.to_string(),
        Uncheckable::Script(None) => cli::NO_MARK.to_string(),
        Uncheckable::Script(Some(error)) => share_error(error),
        Uncheckable::Code(ShareError::Newer { .. } | ShareError::NewerEngine { .. }) => {
            cli::NEWER_CODE.to_string()
        }
        Uncheckable::Code(_) => cli::DAMAGED_CODE.to_string(),
    }
}

/// Explains why a shared link or file cannot be opened.
pub fn share_error(error: &ShareError) -> String {
    match error {
        ShareError::NotALink => {
            t!("This link is incomplete. Copy the whole link, or ask for the run as a file.").to_owned()
        }
        ShareError::NotRead => t!("This file could not be read.").to_owned(),
        ShareError::NotText => {
            t!("This file is not plain text, or its encoding is not UTF-8. Save it as plain text in UTF-8.")
                .to_owned()
        }
        ShareError::OldEncoding { line } => t!(
            "This file is not in UTF-8, and line {line} cannot be decoded reliably. Save the file as \
             UTF-8 in your editor.",
            line
        ),
        ShareError::Empty => t!("This file is empty.").to_owned(),
        ShareError::OnlyComments => {
            t!("There is no script in this file: every line is empty or a comment.").to_owned()
        }
        ShareError::Newer { version } => t!(
            "This run comes from a newer version of Raftglass (format {version}). Reload the page, or ask \
             its host for an update.",
            version
        ),
        ShareError::NewerEngine { engine } => t!(
            "This run needs engine {engine}, and this page has engine {own}. Reload the page, or ask its \
             host for an update.",
            engine,
            own = ENGINE
        ),
        ShareError::CutShort { found, expected } => t!(
            "The end of this link is missing ({found} of {expected} bytes). Copy the whole link, or ask for the run as a file.",
            found,
            expected
        ),
        ShareError::Damaged => {
            t!("This link is damaged. Copy it again, or ask for the run as a file.").to_owned()
        }
        ShareError::TooLarge => t!(
            "This run is too large. The limits are {megabytes} MiB of text, {characters} characters in a link, {branches} branches, and {events} events and {actions} actions across all branches.",
            megabytes = MAX_FILE_BYTES >> 20,
            characters = grouped(MAX_LINK_BYTES as u64),
            branches = grouped(MAX_BRANCHES as u64),
            events = grouped(MAX_EVENTS),
            actions = grouped(MAX_ACTIONS as u64)
        ),
        ShareError::UnknownScript { id } => {
            t!("This run begins with the script “{id}”, which this page does not have.", id)
        }
        ShareError::OtherScript { id } => t!(
            "This run begins with the script “{id}”, which is different on this page. Ask for the run as a \
             file.",
            id
        ),
        ShareError::Line(error) => t!("Its actions cannot be read: {error}.", error = script_error(error)),
        ShareError::Script(errors) => script_errors(errors),
        ShareError::Note { line, found } => {
            t!("Line {line} is not valid in a saved run: “{found}”.", line, found = truncated(found, 60))
        }
        ShareError::NoSetup => {
            t!("The cluster settings are missing: expected a line that begins with “raftglass”.").to_owned()
        }
        ShareError::Impossible(error) => {
            t!("This run cannot be replayed: {error}.", error = replay_error(error))
        }
        ShareError::Failed(failure) => t!(
            "The script failed at line {line}: {why}",
            line = failure.line,
            why = crate::panels::scripts::failure(failure)
        ),
    }
}

/// Returns the error for a run that is too large for the JavaScript API, which replays at most `max_events`
/// events.
#[doc(hidden)]
pub fn too_large_for_api(max_events: u64) -> String {
    t!(
        "This run is too large. The JavaScript API opens up to {megabytes} MiB of text, {characters} characters in a link, {branches} branches and {events} events.",
        megabytes = MAX_FILE_BYTES >> 20,
        characters = grouped(MAX_LINK_BYTES as u64),
        branches = grouped(MAX_BRANCHES as u64),
        events = grouped(max_events)
    )
}

/// Returns the error for a script or saved run that the web app does not open because of its length.
#[doc(hidden)]
pub fn script_too_long() -> String {
    t!(
        "This script is too long. The web app opens scripts and saved runs of up to {lines} lines and {megabytes} MiB.",
        lines = grouped(MAX_TRACE_LINES as u64),
        megabytes = MAX_FILE_BYTES >> 20
    )
}

fn script_errors(errors: &[ScriptError]) -> String {
    match errors {
        [] => t!("This is neither a saved run nor a script.").to_owned(),
        [error] => t!("This is neither a saved run nor a script: {error}.", error = script_error(error)),
        [first, rest @ ..] => t!(
            "This is neither a saved run nor a script: {first}; and {more} more lines with errors.",
            first,
            more = rest.len()
        ),
    }
}

/// States whether the replay of a shared run matches the original, and where it first differs.
pub fn share_agreement(agreement: &Agreement) -> String {
    match agreement {
        Agreement::Same => t!("Its replay gives the same digest.").to_owned(),
        Agreement::NotStated => {
            t!("It has no digest, so there is nothing to compare its replay with.").to_owned()
        }
        Agreement::Other { engine, same_until, other_from, stopped } => {
            let cause = engine.map_or_else(
                || t!("It was changed after it was shared").to_owned(),
                |engine| {
                    t!(
                        "It was made with engine {engine}, and this page has engine {own}",
                        engine,
                        own = ENGINE
                    )
                },
            );
            let (from, to) = (seconds(same_until.at.0), seconds(other_from.at.0));
            let end = stopped.map_or_else(String::new, |why| t!(" Its replay stops there ({why}).", why));
            t!(
                "{by}: the result first differs between {from} and {to} (events {first} to {last}).{end}",
                by = cause,
                from,
                to,
                first = grouped(same_until.events),
                last = grouped(other_from.events),
                end
            )
        }
    }
}

// The dialog for sharing a run.

pub const SHARE_TITLE: Label = label!("Share this run");
pub const GATHERING: Label = label!("Preparing the link…");
pub const LINK: Label = label!("Link");
pub const TASK_LINK_ABOUT: Label =
    label!("The link opens this task at its start, without your answers or actions.");
pub const SHARE_ATTEMPT: Label = label!("Link to my own run instead");
pub const COPY_LINK: Label = label!("Copy link");
pub const COPIED_LINK: Label = label!("Copied");
/// Confirmation for screen readers that the link to the run was copied.
pub const LINK_IS_COPIED: Label = label!("Link copied.");
pub const COPY_BY_HAND: Label =
    label!("This browser blocks clipboard access. The link is selected: press Ctrl+C, or ⌘C.");
pub const DELETE_BRANCHES: Label = label!("To share it, delete branches that you do not need.");
pub const FILE: Label = label!("File");
pub const FILE_ABOUT: Label = label!(
    "A text file can be edited. To open a run, a script or a trace, choose it here or drop it on the page."
);
pub const SAVE_FILE: Label = label!("Save to file");
pub const COPY_FILE: Label = label!("Copy the text");
pub const FILE_IS_COPIED: Label = label!("Text copied.");
pub const OPEN_FILE: Label = label!("Open file…");
pub const DROP_HERE: Label = label!("Drop the file to open it");
/// Returns the notice that only the file `name` of several was opened.
pub fn one_file(name: &str) -> String {
    t!("Only one file can be opened at a time. Opening {name}.", name)
}

pub const ARRIVING: Label = label!("Opening the shared run…");
pub const ARRIVING_FILE: Label = label!("Opening the file…");
pub const STOP: Label = label!("Stop");
pub const KEEP: Label = label!("Save it");
pub const KEEP_ABOUT: Label = label!("Save this run in this browser");

/// States up to which virtual time, `end` in microseconds, a link shares the run.
pub fn shares(end: u64) -> String {
    t!("Anyone with the link sees this run up to {end}.", end = seconds(end))
}

pub fn link_length(characters: usize, long: bool) -> String {
    let length = t!("{characters} characters", characters = grouped(characters as u64));
    if long {
        t!("{length}. Many programs cut off links this long: send the file instead.", length)
    } else {
        t!("{length}. The link holds the whole run; nothing is stored on a server.", length)
    }
}

/// Returns the hint for a text file whose download may have been blocked.
pub fn text_not_saved(name: &str) -> String {
    t!(
        "{name} not downloaded? The embedding page may block downloads. Copy the text into a file instead.",
        name
    )
}

/// Returns the hint for a zip file of texts whose download may have been blocked.
pub fn archive_not_saved(name: &str) -> String {
    t!(
        "{name} not downloaded? The embedding page may block downloads. Copy each text into a file with its name instead.",
        name
    )
}

/// Returns the hint for a picture whose download may have been blocked.
pub fn picture_not_saved(name: &str) -> String {
    t!(
        "{name} not downloaded? The embedding page may block downloads. Right-click or long-press the \
         picture to save or copy it.",
        name
    )
}

pub fn file_name(seed: u64) -> String {
    format!("raftglass-seed-{seed}.raft")
}

/// Returns the notice for a run that was opened from a shared link or file, with a warning if its replay
/// differs from the original.
pub fn arrived(agreement: &Agreement) -> String {
    match agreement {
        Agreement::Same | Agreement::NotStated => t!("This is a shared run. It is not saved yet.").to_owned(),
        Agreement::Other { .. } => t!(
            "This is a shared run. It is not saved yet. {agreement}",
            agreement = share_agreement(agreement)
        ),
    }
}

/// Explains why a shared run could not be saved in the browser.
pub fn not_kept(error: &StorageError) -> String {
    match error {
        StorageError::Full => t!("The run was not saved: this browser’s storage is full.").to_owned(),
        _ => t!("The run was not saved: browser storage is blocked.").to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_sim::{Micros, Place, ReplayError};

    #[test]
    fn replay_mismatch_names_its_position() {
        let place = |at, events| Place { at: Micros(at), events };
        let stopped = Some(ReplayError::Misplaced { number: 3, place: place(9, 9) });
        let (same_until, other_from) = (place(1_250_000, 1_000), place(1_500_000, 1_200));
        let other = Agreement::Other { engine: Some(0), same_until, other_from, stopped };
        let sentence = share_agreement(&other);
        assert!(sentence.starts_with("It was made with engine 0, "), "{sentence}");
        assert!(sentence.contains("first differs between 1.250 s and 1.500 s"), "{sentence}");
        assert!(sentence.contains(" Its replay stops there (action 4: "), "{sentence}");
        let changed = Agreement::Other { engine: None, same_until, other_from, stopped: None };
        assert!(share_agreement(&changed).starts_with("It was changed after it was shared: "));
    }

    #[test]
    fn long_lines_are_truncated() {
        let sentence = share_error(&ShareError::Note { line: 7, found: "x".repeat(1_000) });
        assert!(sentence.len() < 150, "{sentence}");
    }
}

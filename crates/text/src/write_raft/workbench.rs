//! Texts of the page of *Write Raft*: its tabs, saving the program, and its versions.

use super::results::{AGREEMENT, ELECTIONS, PERSISTENCE, SAFETY};
use crate::Label;
use raftglass_node::store::StorageError;
use raftglass_run::program::{FileError, MAX_PROGRAM_BYTES, Reason, SaveError, Version};

// The sentences name this limit.
const _: () = assert!(MAX_PROGRAM_BYTES == 200_000);

pub const PROGRAM: Label = label!("Program");
pub const FIGURE_2: Label = label!("Figure 2");
pub const PROTOCOL: Label = label!("Protocol");
/// The tab with the earlier versions of the program.
pub const VERSIONS: Label = label!("History");

pub const SAVED: Label = label!("Saved");
pub const NOT_SAVED: Label = label!("Not saved");
pub const VERSIONS_NOT_SAVED: Label = label!(
    "The browser's storage is full. Your program is saved, but some earlier versions last only while this tab is open."
);
pub const CONFLICT: Label = label!("Another tab has a different program. Both are kept.");
pub const USE_OTHER: Label = label!("Use the other one");

pub const STARTED_OVER: Label = label!("You have started over.");
pub const OPENED: Label = label!("The file has replaced your program.");
pub const CHANGED_ELSEWHERE: Label = label!("Another tab has replaced a part of your program.");
pub const WAS_EMPTY: Label = label!("You left the editor empty.");
pub const BRING_BACK: Label = label!("Restore my program");
pub const NO_STARTER: Label =
    label!("The starter program could not be loaded. Check your connection, and press “Start over”.");
pub const FILE_NOT_READ: Label = label!("The file was not opened: it could not be read.");

pub const NO_VERSIONS: Label = label!("There are no earlier versions yet.");
pub const RESTORE: Label = label!("Restore");
pub const RESTORE_ABOUT: Label =
    label!("Click on a version to read it. Restoring it keeps your current program, too.");
pub const VERSIONS_ABOUT: Label = label!(
    "A version is kept every 5 minutes, and before much text is deleted or replaced. Old ones are thinned out. All stay only in this browser: save a file, too."
);

/// Explains why the program is not saved.
pub fn save_error(error: &SaveError) -> Label {
    match error {
        SaveError::TooLarge => label!("Your program is not saved: it is larger than 200 kB."),
        SaveError::Storage(StorageError::Full) => label!(
            "Your program is not saved: the browser's storage is full. Save it as a file, or delete old runs under “New run”."
        ),
        SaveError::Storage(_) => label!(
            "Your program is not saved: this page may not use the browser's storage. Save it as a file before you leave."
        ),
    }
}

/// Explains why a file was not opened.
pub fn file_error(error: FileError) -> Label {
    match error {
        FileError::TooLarge => label!("The file was not opened: it is larger than 200 kB."),
        FileError::NotText => label!("The file was not opened: it is not text in UTF-8."),
        FileError::Empty => label!("The file was not opened: it is empty."),
    }
}

/// Adds to the description of a version the number of tests that it has passed.
pub fn with_passed(version: &str, passed: u32) -> String {
    t!("{version}, tests passed: {passed}", version, passed)
}

/// Describes a version: why it was kept, and its size.
pub fn version(version: &Version) -> String {
    let why = match version.reason {
        Reason::Editing => label!("While you were writing").to_string(),
        Reason::Deletion => label!("Before a deletion").to_string(),
        Reason::StartOver => label!("Before starting over").to_string(),
        Reason::OpenFile => label!("Before opening a file").to_string(),
        Reason::Restore => label!("Before restoring a version").to_string(),
        Reason::OtherTab => label!("From another tab or visit").to_string(),
        Reason::Example => label!("Before opening a script").to_string(),
        Reason::Passed(part) => {
            let part = [ELECTIONS, AGREEMENT, PERSISTENCE].get(usize::from(part)).copied().unwrap_or(SAFETY);
            t!("First to pass “{part}”", part)
        }
    };
    match version.text.lines().count() {
        1 => t!("{why}, 1 line", why),
        lines => t!("{why}, {lines} lines", why, lines),
    }
}

//! Texts of the launch page of a SCORM package, and of a page whose host has hidden the exits.

use crate::Label;

/// Notice in a package that was made with `--first-result`.
pub const FIRST_COUNTS: Label = label!("Only your first answers count.");
/// Label in front of the score in percent. A learning platform may confirm a score without storing it.
pub const SENT: Label = label!("Sent result:");
/// Error for a script line that would start a new run.
pub const RUN_IS_FIXED: Label = label!("You cannot start another run on this page.");
/// Error for `raftglass scorm --first-result` with a challenge.
pub const NO_FIRST_RESULT: Label =
    label!("A challenge has only one result, solved. Leave out --first-result.");

//! The headings that say what is in memory and what is on disk, and the states that they show.

use crate::Label;
use crate::common::servers::LIST_SEPARATOR;

pub const IN_MEMORY: Label = label!("In memory");
/// Followed by a filled cell.
pub const ERASED: Label = label!("crashes erase role, value, commit marks");
pub const OUTDATED: Label = label!("outdated");

pub const ON_DISK: Label = label!("On disk");
pub const SURVIVES: Label = label!("survives crashes");
pub const SURVIVES_RELOAD: Label = label!("survives crashes and page reloads");
pub const TERM: Label = label!("term");
pub const VOTE: Label = label!("vote");
pub const UNSAVED: Label = label!("unsaved");
pub const TERM_IS_COPY: Label = label!("also on disk");

pub const DAMAGED: Label = label!("damaged");
pub const FULL: Label = label!("disk full");
pub const FAILING: Label = label!("failing disk");
pub const SLOW: Label = label!("slow disk");

pub fn list(states: &[&str]) -> String {
    states.join(LIST_SEPARATOR.as_str())
}

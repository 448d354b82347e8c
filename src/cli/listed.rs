//! The lessons and challenges of the page, as the command line names them.

use super::host::{LONGEST_SCRIPT, Unread};
use super::messages::unread;
use raftglass_text::cli as words;
use raftglass_text::{challenges, lessons};

/// The name in `lesson=figure-7` or `challenge=figure-7`, as addresses have it, or by itself.
pub(super) fn name_in(what: &str) -> &str {
    what.strip_prefix("lesson=").or_else(|| what.strip_prefix("challenge=")).unwrap_or(what)
}

/// Why nothing is there that is called so: no file, and if a name was meant, which names there are.
pub(super) fn not_found(what: &str, why: &Unread) -> Vec<String> {
    let is_name = !what.contains(['.', '/', '\\']);
    if *why != Unread::Missing || !is_name {
        return vec![format!("{what}: error: {}", unread(why, words::too_long(LONGEST_SCRIPT)))];
    }
    vec![format!("{what}: error: {}", words::NO_SUCH_NAME), lessons::names(), challenges::names()]
}

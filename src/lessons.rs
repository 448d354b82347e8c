//! The lessons and challenges of the page, for programs that have no page: by the names that addresses have for them.

#![allow(
    clippy::result_large_err,
    reason = "`Uncheckable` is a released type, so its variants cannot be boxed"
)]

use raftglass_run::result_code::{Reached, Uncheckable, check_named};
use raftglass_script::script::Script;

include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// What a code says that was given for the lesson or challenge of this name; `None` if there is none.
///
/// # Errors
/// [`Uncheckable`].
#[must_use]
pub fn check(name: &str, code: &str) -> Option<Result<Reached, Uncheckable>> {
    // A lesson and a challenge may have the same name: one takes answers, the other a run.
    let checked = scripts(name).map(|script| check_named(Some(name), &script, code));
    checked.reduce(|lesson, challenge| lesson.or(challenge))
}

/// Whether there is a lesson or challenge of this name.
#[must_use]
pub fn has(name: &str) -> bool {
    scripts(name).next().is_some()
}

fn scripts(name: &str) -> impl Iterator<Item = Script> {
    let paths = [format!("lessons/{name}"), format!("challenges/{name}")];
    let texts = paths.into_iter().filter_map(|path| LESSONS.iter().find(|(known, _)| *known == path));
    texts.filter_map(|(_, text)| Script::parse(text).ok())
}

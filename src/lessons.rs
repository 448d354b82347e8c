//! The built-in lessons and challenges, by their URL names, for the CLI and the JavaScript API.

use raftglass_practice::student_result::{Reached, Uncheckable, check_named};
use raftglass_script::script::Script;

include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// Verifies a student's result code for the built-in lesson or challenge `name`, and returns the score.
/// Returns `None` if there is none of that name.
///
/// # Errors
/// Returns [`Uncheckable`] if the code is damaged or belongs to another script.
#[must_use]
pub fn check(name: &str, code: &str) -> Option<Result<Reached, Uncheckable>> {
    // A lesson and a challenge may have the same name. A lesson's code holds answers, a challenge's code a
    // run.
    let mut checked = None;
    for script in scripts(name) {
        if !matches!(checked, Some(Ok(_))) {
            checked = Some(check_named(Some(name), &script, code));
        }
    }
    checked
}

/// Returns whether there is a built-in lesson or challenge named `name`.
#[must_use]
pub fn has(name: &str) -> bool {
    scripts(name).next().is_some()
}

pub(crate) fn scripts(name: &str) -> impl Iterator<Item = Script> {
    let paths = [format!("lessons/{name}"), format!("challenges/{name}")];
    paths.into_iter().filter_map(|path| script(&path))
}

/// Returns the built-in script with a path such as `lessons/figure-8`.
pub(crate) fn script(path: &str) -> Option<Script> {
    Script::parse(source(path)?).ok()
}

/// Returns the text of the built-in script with this path.
pub(crate) fn source(path: &str) -> Option<&'static str> {
    LESSONS.iter().find(|(known, _)| *known == path).map(|(_, text)| *text)
}

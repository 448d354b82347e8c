//! Keeps the saved runs of different courses apart, although their elements have the same `id`.
//!
//! The first course uses the `id` itself, as plain iframes and earlier releases do, and marks the run as its own.
//! Every other course gets a run with its hash as a suffix.

use super::host_settings;
use crate::page::common::browser::{is_stored, run_note, set_run_note};
use raftglass_run::RunId;
use std::cell::Cell;

/// The metadata key of the course that owns a run.
const OWNER_KEY: &str = "course";

thread_local! {
    /// Whether [`leave_if_unowned`] has decided against the plain `id`.
    static USES_SUFFIX: Cell<bool> = const { Cell::new(false) };
}

/// Returns the name under which this page's course saves the run with this `id`.
pub fn run_id(id: &RunId) -> RunId {
    let suffixed = || {
        let course = host_settings::get("course")?;
        let mut name = id.to_string();
        name.truncate(RunId::MAX_LENGTH.saturating_sub(course.len() + 1));
        let suffixed = RunId::new(&format!("{name}-{course}"))?;
        let is_taken = USES_SUFFIX.get() || run_note(id, OWNER_KEY).is_some_and(|owner| owner != course);
        (is_taken || is_stored(&suffixed)).then_some(suffixed)
    };
    suffixed().unwrap_or_else(|| id.clone())
}

/// Marks a saved run as this course's, unless it has an owner.
pub fn claim(run: &RunId) {
    if let (Some(course), None) = (host_settings::get("course"), run_note(run, OWNER_KEY)) {
        set_run_note(run, OWNER_KEY, &course);
    }
}

/// Leaves a run of an earlier release unchanged, because it may be another course's.
pub fn leave_if_unowned(run: &RunId) {
    USES_SUFFIX.set(run_note(run, OWNER_KEY).is_none());
}

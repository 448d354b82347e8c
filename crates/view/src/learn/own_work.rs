//! Decides whether the stored run of a task holds the user's own work, which is never deleted without asking.

use super::platform::Platform;
use super::script_origin::{action_count, has_user_actions};
use super::task::TaskNote;
use raftglass_run::RunId;

/// Returns whether the user has answered, read on or acted in a stored run, apart from its branches. Watching a
/// solution does not count, and neither do a script's actions.
pub fn has_own_work(platform: &impl Platform, run: &RunId) -> bool {
    let task = platform.task_of(run);
    match task {
        Some(ref task) if task.answers() > 0 => true,
        // A lesson's prompts ask for actions, which the record does not tell from the script's.
        Some(TaskNote::Lesson(mark)) if mark.step > 1 => true,
        Some(TaskNote::OwnLesson(step, _)) if step > 1 => true,
        // Releases up to 0.9.1 did not count the actions of built-in scripts. In these tasks, the user's start a branch.
        Some(TaskNote::Lesson(_) | TaskNote::Solution(..) | TaskNote::Questions(..))
            if action_count(platform, run).is_none() =>
        {
            false
        }
        _ => has_user_actions(platform, run),
    }
}

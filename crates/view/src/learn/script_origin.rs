//! Remembers which script a stored run came from, so that a reload reopens the run unless the script has changed.

use super::platform::Platform;
use raftglass_embed::ScriptSource;
use raftglass_practice::student_result::name_of_file;
use raftglass_run::{RunId, Saved, script_hash};
use raftglass_script::script::Script;
use raftglass_sim::Action;
use std::rc::Rc;

/// The metadata key of the hash of the run's script: a custom task's, or the one in the URL.
const SCRIPT_HASH_KEY: &str = "script-hash";
/// The metadata key of the URL from which the run's script was fetched.
const SCRIPT_URL_KEY: &str = "script-url";
/// The metadata key of the number of actions that the script had applied before the user's first one.
const SCRIPT_ACTIONS_KEY: &str = "script-actions";
/// The metadata key of the index of the line that the script has reached. After its end, that is its number of lines.
const SCRIPT_LINE_KEY: &str = "script-line";

fn url_script(platform: &impl Platform) -> Option<Rc<Script>> {
    platform.visit().url_script.borrow().clone()
}

fn fetched_url(platform: &impl Platform) -> Option<String> {
    match platform.options().script? {
        ScriptSource::Url(url) => Some(url),
        ScriptSource::Text(_) => None,
    }
}

/// Stores that a run comes from `script`.
pub fn save(platform: &impl Platform, run: &RunId, script: &Script) {
    platform.set_note(run, SCRIPT_HASH_KEY, &script_hash(script));
    if let (Some(url), Some(_)) = (fetched_url(platform), url_script_of(platform, run)) {
        platform.set_note(run, SCRIPT_URL_KEY, &url);
    }
}

/// Stores that a run comes from `script`, if that is the one in the URL. A run of any other script is reopened
/// whatever the URL names.
pub fn save_if_in_url(platform: &impl Platform, run: &RunId, script: &Script) {
    if is_in_url(platform, script) {
        save(platform, run, script);
    }
}

/// Returns whether `script` is the one that was loaded from the URL.
pub fn is_in_url(platform: &impl Platform, script: &Script) -> bool {
    url_script(platform).is_some_and(|in_url| script_hash(&in_url) == script_hash(script))
}

/// Returns the URL's script if a run came from it.
pub fn url_script_of(platform: &impl Platform, run: &RunId) -> Option<Rc<Script>> {
    url_script(platform).filter(|script| platform.note(run, SCRIPT_HASH_KEY) == Some(script_hash(script)))
}

/// Returns whether a run came from a script that differs from the one in the URL.
pub fn is_outdated(platform: &impl Platform, run: &RunId) -> bool {
    platform.note(run, SCRIPT_HASH_KEY).is_some() && url_script_of(platform, run).is_none()
}

/// Returns whether a run came from the file that the URL names, and that file has been edited since.
pub fn was_edited(platform: &impl Platform, run: &RunId) -> bool {
    is_outdated(platform, run)
        && fetched_url(platform).is_some_and(|url| platform.note(run, SCRIPT_URL_KEY) == Some(url))
}

/// Stores that the first `count` actions of a run are its script's, if its origin or a task is stored.
pub fn save_action_count(platform: &impl Platform, run: &RunId, count: usize) {
    if platform.note(run, SCRIPT_HASH_KEY).is_some()
        || run.is_of_task()
        || platform.stored_task(run).is_some()
    {
        platform.set_note(run, SCRIPT_ACTIONS_KEY, &count.to_string());
    }
}

/// Returns the number that [`save_action_count`] has stored.
pub fn action_count(platform: &impl Platform, run: &RunId) -> Option<usize> {
    platform.note(run, SCRIPT_ACTIONS_KEY)?.parse().ok()
}

/// Returns the name of the file that a run's script came from, without its extension.
pub fn file_name(platform: &impl Platform, run: &RunId) -> Option<String> {
    name_of_file(&platform.note(run, SCRIPT_URL_KEY)?).map(str::to_owned)
}

/// Returns whether a stored run may have an action of the user. The restarts of reloads do not count.
pub fn has_user_actions(platform: &impl Platform, run: &RunId) -> bool {
    let scripted = action_count(platform, run).unwrap_or(0);
    let actions = platform.storage_of(run).and_then(|storage| Saved::read_actions(&storage, run));
    actions
        .is_none_or(|actions| actions.iter().skip(scripted).any(|placed| placed.action != Action::ReloadAll))
}

/// Stores the line that a run's script has reached, if its origin is stored.
pub fn save_line(platform: &impl Platform, run: &RunId, line: usize) {
    if platform.note(run, SCRIPT_HASH_KEY).is_some() {
        platform.set_note(run, SCRIPT_LINE_KEY, &line.to_string());
    }
}

/// Returns the line that a run's script has reached. Releases up to 0.6.0 did not store it.
pub fn line(platform: &impl Platform, run: &RunId) -> Option<usize> {
    platform.note(run, SCRIPT_LINE_KEY)?.parse().ok()
}

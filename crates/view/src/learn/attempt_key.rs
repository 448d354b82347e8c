//! Remembers the key with which a custom lesson's questions were answered. An attempt stores only the positions of its
//! answers, which mean other answers once the author has reordered them.

use super::platform::Platform;
use super::resumption::StoredTask;
use super::task::TaskNote;
use raftglass_practice::student_result::fingerprint;
use raftglass_run::RunId;
use raftglass_script::script::{QuizQuestion, Script};
use std::slice;

/// The metadata key of the fingerprints of the lesson's questions, separated by dots.
const FINGERPRINTS_KEY: &str = "key-fingerprints";

fn fingerprints(key: &[QuizQuestion]) -> Vec<String> {
    key.iter().map(slice::from_ref).map(fingerprint).collect()
}

/// Returns the indexes of the answered questions, if `note` is a position in a custom lesson.
fn answered(note: &TaskNote) -> Vec<usize> {
    let TaskNote::OwnLesson(_, answers) = note else { return Vec::new() };
    (0..answers.len()).filter(|question| answers[*question] > 0).collect()
}

/// Stores the key that belongs to the answers in `note`. A note without answers needs none, so that opening a lesson
/// does not have to run it.
pub(super) fn save(
    platform: &impl Platform,
    run: &RunId,
    note: &TaskNote,
    key: impl FnOnce() -> Option<Vec<QuizQuestion>>,
) {
    if !answered(note).is_empty()
        && let Some(key) = key()
    {
        platform.set_note(run, FINGERPRINTS_KEY, &fingerprints(&key).join("."));
    }
}

/// Returns whether `script` has another key for a question that is answered in `attempt`. That is unknown for an
/// attempt of a release up to 0.9.1, and for a script that fails.
pub(super) fn has_changed(platform: &impl Platform, attempt: &StoredTask, script: &Script) -> bool {
    let Some(stored) = platform.note(&attempt.run, FINGERPRINTS_KEY) else { return false };
    let Ok(key) = script.answer_key() else { return false };
    let stored: Vec<String> = stored.split('.').map(str::to_owned).collect();
    let current = fingerprints(&key);
    // An added or removed question may have moved the answered ones, even if their positions have the same keys.
    let has_moved = stored.len() != current.len();
    answered(&attempt.note)
        .into_iter()
        .any(|question| has_moved || stored.get(question) != current.get(question))
}

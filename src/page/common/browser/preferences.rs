//! The user's preferences and course progress in localStorage, which are independent of any run.

use super::{WebStorage, failed_writes};
use crate::page::common::message::notice::Notice;
use raftglass_node::store::Storage as _;
use raftglass_text::{self as text, Label};
use std::cell::RefCell;
use std::sync::Arc;

/// A value that the storage has rejected. It applies in this tab until it can be written.
struct Unsaved {
    name: String,
    value: Arc<str>,
    /// The stored value that it was to replace. If another tab changes that, the other tab's value applies.
    replaces: Option<Arc<str>>,
    consequence: Label,
}

thread_local! {
    static UNSAVED: RefCell<Vec<Unsaved>> = const { RefCell::new(Vec::new()) };
}

fn key(name: &str) -> String {
    format!("raftglass/preference/{name}")
}

fn stored(name: &str) -> Option<Arc<str>> {
    WebStorage::local().ok()?.get(&key(name))
}

/// Returns a preference, or `None` if it was never set.
#[must_use]
pub fn preference(name: &str) -> Option<Arc<str>> {
    let stored = stored(name);
    let applies = |unsaved: &&Unsaved| unsaved.name == name && unsaved.replaces == stored;
    UNSAVED.with_borrow(|all| all.iter().find(applies).map(|unsaved| unsaved.value.clone())).or(stored)
}

/// Returns `false` if a preference has a value that the storage has rejected.
pub fn is_preference_saved(name: &str) -> bool {
    preference(name) == stored(name)
}

/// Stores a setting, or reports that it was not saved.
pub fn set_preference(name: &str, value: &str) {
    store(name, value.into(), text::SETTINGS_NOT_SAVED);
}

/// Stores a part of the course progress, or reports that it was not saved. [`preference`] reads it.
pub fn save_progress(name: &str, value: &str) {
    store(name, value.into(), text::PROGRESS_NOT_SAVED);
}

fn store(name: &str, value: Arc<str>, consequence: Label) {
    let result = WebStorage::local().and_then(|mut storage| storage.set(&key(name), &value));
    UNSAVED.with_borrow_mut(|all| {
        all.retain(|unsaved| unsaved.name != name);
        if result.is_err() {
            all.push(Unsaved { name: name.to_owned(), value, replaces: stored(name), consequence });
        }
    });
    failed_writes::check(result, consequence);
}

/// Writes the values that the storage has rejected. `dismiss` first receives the notice about each of them, and
/// those that fail again are reported again.
pub fn retry_preferences(mut dismiss: impl FnMut(Notice)) {
    for Unsaved { name, value, replaces, consequence } in UNSAVED.take() {
        if stored(&name) == replaces {
            dismiss(Notice::StorageFull(consequence));
            store(&name, value, consequence);
        }
    }
}

//! The user's preferences in localStorage, which are independent of any run.

use super::WebStorage;
use raftglass_node::store::Storage as _;
use std::sync::Arc;

fn key(name: &str) -> String {
    format!("raftglass/preference/{name}")
}

/// Returns a stored preference, or `None` if it was never set or the storage is blocked.
#[must_use]
pub fn preference(name: &str) -> Option<Arc<str>> {
    WebStorage::local().ok()?.get(&key(name))
}

/// Stores a preference. Does nothing if the storage is blocked or full.
pub fn set_preference(name: &str, value: &str) {
    if let Ok(mut storage) = WebStorage::local() {
        storage.set(&key(name), &value.into()).ok();
    }
}

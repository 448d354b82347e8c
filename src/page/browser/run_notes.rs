//! Metadata of stored runs: when each was last open, and its learning task.

use super::wait;
use super::web_storage::{Area, WebStorage};
use js_sys::{Date, Object, Reflect};
use raftglass_node::store::Storage as _;
use raftglass_run::RunId;
use wasm_bindgen::JsValue;

/// Stores a value beside a run, in the run's storage.
pub fn set_run_note(run: &RunId, key: &str, what: &str) {
    if let Some(mut storage) = storage_of(run) {
        // In a storage that is full, the run is there without it.
        let _ = storage.set(&run.note_key(key), &what.into());
    }
}

#[must_use]
pub fn run_note(run: &RunId, key: &str) -> Option<String> {
    Some(storage_of(run)?.get(&run.note_key(key))?.to_string())
}

fn storage_of(run: &RunId) -> Option<WebStorage> {
    let storages = [Area::Local, Area::Session].into_iter().filter_map(|area| WebStorage::open(area).ok());
    storages.into_iter().find(|storage| storage.get(&run.header_key()).is_some())
}

const USED: &str = "used";

/// Sets the run's last-used time to now.
pub fn note_use(run: &RunId) {
    set_run_note(run, USED, &wait::now().to_string());
}

/// When a run was open last, in milliseconds since 1970, if that is known.
#[must_use]
pub fn used_last(run: &RunId) -> Option<f64> {
    run_note(run, USED)?.parse().ok()
}

/// Formats a date and time for a locale.
#[must_use]
pub fn moment(milliseconds: f64, language: &str) -> String {
    let style = Object::new();
    for (part, length) in [("dateStyle", "medium"), ("timeStyle", "short")] {
        // Without it, the browser writes them as it likes.
        let _ = Reflect::set(&style, &part.into(), &length.into());
    }
    Date::new(&JsValue::from_f64(milliseconds)).to_locale_string(language, &style).into()
}

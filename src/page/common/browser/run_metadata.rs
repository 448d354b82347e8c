//! Metadata of stored runs: when each was last open, and its lesson, challenge or exam question.

use super::failed_writes;
use super::web_storage::{Area, WebStorage};
use crate::page::common::dom::clock::unix_ms;
use crate::page::common::dom::js;
use js_sys::Date;
use raftglass_node::store::Storage as _;
use raftglass_run::{Header, RunId, run_names};
use raftglass_text as text;
use wasm_bindgen::JsValue;

/// Stores a metadata value for a run, in the storage that holds the run.
pub fn set_run_note(run: &RunId, key: &str, value: &str) {
    if let Some(mut storage) = storage_of(run) {
        failed_writes::check(storage.set(&run.note_key(key), &value.into()), text::RUN_DETAILS_NOT_SAVED);
    }
}

/// Returns a metadata value that [`set_run_note`] has stored for a run.
#[must_use]
pub fn run_note(run: &RunId, key: &str) -> Option<String> {
    Some(storage_of(run)?.get(&run.note_key(key))?.to_string())
}

/// Returns whether a run with this ID is saved in this browser.
pub fn is_stored(run: &RunId) -> bool {
    storage_of(run).is_some()
}

/// Like [`is_stored`], but also true for a run that has lost its header.
pub fn run_exists(run: &RunId) -> bool {
    is_stored(run) || WebStorage::local().is_ok_and(|storage| run_names(&storage).contains(run))
}

/// Returns the storage that holds a run.
pub fn storage_of(run: &RunId) -> Option<WebStorage> {
    let storages = [Area::Local, Area::Session].into_iter().filter_map(|area| WebStorage::open(area).ok());
    storages.into_iter().find(|storage| storage.get(&run.header_key()).is_some())
}

pub(super) const LAST_USED_KEY: &str = "used";

/// Sets the run's last-used time to now.
pub fn record_use(run: &RunId) {
    set_run_note(run, LAST_USED_KEY, &unix_ms().to_string());
}

/// Returns the time at which a run was last open, in milliseconds since the Unix epoch, if known.
#[must_use]
pub fn last_used(run: &RunId) -> Option<f64> {
    // Rust's parser of floats would add 13 kB to the download.
    Some(js_sys::parse_float(&run_note(run, LAST_USED_KEY)?)).filter(|time| !time.is_nan())
}

/// Formats a time in milliseconds since the Unix epoch as a date and time. `language` is a language tag such
/// as `en`.
#[must_use]
pub fn format_date_time(milliseconds: f64, language: &str) -> String {
    let style = js::object(&[("dateStyle", "medium".into()), ("timeStyle", "short".into())]);
    Date::new(&JsValue::from_f64(milliseconds)).to_locale_string(language, &style).into()
}

/// Returns the header of a stored run, if it is readable.
pub fn run_header(storage: &WebStorage, run: &RunId) -> Option<Header> {
    Header::parse(&storage.get(&run.header_key())?).ok()
}

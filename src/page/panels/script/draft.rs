//! The script editor's draft, whichever run is open. Each tab has its own in `sessionStorage`, and a new tab begins with
//! the latest one, from `localStorage`.

use crate::page::common::browser::{Area, WebStorage, failed_writes};
use crate::page::common::dom::url;
use raftglass_node::store::Storage as _;
use raftglass_text::panels::scripts::DRAFT_NOT_SAVED;
use std::cell::RefCell;

const KEY: &str = "raftglass/draft";

thread_local! {
    static TEXT: RefCell<String> =
        RefCell::new(stored().unwrap_or_default());
    static PREVIOUS: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Returns the draft. The first call loads it from storage.
pub fn text() -> String {
    TEXT.with_borrow(String::clone)
}

pub fn set(text: String) {
    for area in areas() {
        let result = WebStorage::open(*area).and_then(|mut storage| storage.set(KEY, &text.as_str().into()));
        failed_writes::check(result, DRAFT_NOT_SAVED);
    }
    TEXT.set(text);
}

/// Replaces the editor's draft, and keeps the old text as [`previous`].
pub fn replace(new: String) {
    let old = text();
    if old != new && !old.trim().is_empty() {
        PREVIOUS.set(Some(old));
    }
    set(new);
}

/// Returns the draft that was last replaced by an example or by the run's actions, if any.
pub fn previous() -> Option<String> {
    PREVIOUS.with_borrow(Option::clone)
}

fn stored() -> Option<String> {
    areas().iter().find_map(|area| Some(WebStorage::open(*area).ok()?.get(KEY)?.to_string()))
}

/// Returns the storages of the draft. A figure neither shows nor replaces the script that the user has written in the
/// full page.
fn areas() -> &'static [Area] {
    if url::is_figure() { &[Area::Session] } else { &[Area::Session, Area::Local] }
}

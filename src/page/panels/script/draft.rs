//! The script editor's draft. It lasts as long as the browser tab (`sessionStorage`), whichever run is open.

use std::cell::RefCell;
use web_sys::Storage;

const KEY: &str = "raftglass/draft";

thread_local! {
    static TEXT: RefCell<String> =
        RefCell::new(storage().and_then(|storage| storage.get_item(KEY).ok()?).unwrap_or_default());
    static PREVIOUS: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Returns the draft. The first call loads it from `sessionStorage`.
pub fn text() -> String {
    TEXT.with_borrow(String::clone)
}

pub fn set(text: String) {
    // Without storage, a reload starts with an empty editor.
    if let Some(storage) = storage() {
        storage.set_item(KEY, &text).ok();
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

fn storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

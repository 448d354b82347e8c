//! The browser history entry of an open trace, so that *Back* returns to the cluster.

use crate::page::common::dom::url::history;
use wasm_bindgen::JsValue;

/// The browser history entry that was added for the trace viewer.
pub struct HistoryEntry {
    /// `history.state`, which names the open run.
    state: JsValue,
}

impl HistoryEntry {
    /// Adds an entry to the browser's history. Returns `None` in an iframe, whose history is that of the host
    /// page.
    pub fn push() -> Option<HistoryEntry> {
        let state = history()?.state().ok()?;
        history()?.push_state(&state, "").ok()?;
        Some(HistoryEntry { state })
    }

    /// Returns the current history entry, for a trace that is restored after a reload.
    pub fn current() -> Option<HistoryEntry> {
        Some(HistoryEntry { state: history()?.state().ok()? })
    }

    /// Navigates back. Returns `false` if another run was opened since and has taken over the entry.
    pub fn go_back(self) -> bool {
        let history = history().filter(|history| history.state().is_ok_and(|state| state == self.state));
        history.is_some_and(|history| history.back().is_ok())
    }
}

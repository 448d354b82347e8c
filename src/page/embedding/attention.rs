//! Tracks whether a figure may grow: it is off screen, or the reader has pressed something in it since it appeared.

use std::cell::{Cell, RefCell};
use yew::Callback;

thread_local! {
    static MAY_GROW: Cell<bool> = const { Cell::new(false) };
    static LISTENER: RefCell<Option<Callback<()>>> = const { RefCell::new(None) };
}

pub fn may_grow() -> bool {
    MAY_GROW.get()
}

pub fn set_may_grow(may_grow: bool) {
    MAY_GROW.set(may_grow);
    if let Some(listener) = LISTENER.with_borrow(Option::clone) {
        listener.emit(());
    }
}

/// Replaces the callback that [`set_may_grow`] calls.
pub fn on_change(listener: Callback<()>) {
    LISTENER.set(Some(listener));
}

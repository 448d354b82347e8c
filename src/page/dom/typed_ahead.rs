//! Type-ahead: buffers keys until the command palette has its input field.
//! Without it they would act as keyboard shortcuts.

use super::key_press::KeyPress;
use std::cell::RefCell;
use web_sys::Event;

thread_local! {
    static TYPED: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Starts buffering.
pub fn begin() {
    TYPED.set(Some(String::new()));
}

/// Returns whether the key was buffered.
pub fn keep(event: &Event, press: &KeyPress) -> bool {
    TYPED.with_borrow_mut(|typed| {
        let Some(line) = typed else { return false };
        match press.typed.as_str() {
            // The browser's, such as those that reload.
            _ if press.control => return false,
            "Escape" => *typed = None,
            "Backspace" => drop(line.pop()),
            // It would press the button that has the focus.
            "Enter" => {}
            key if key.chars().count() == 1 => line.push_str(key),
            _ => return false,
        }
        event.prevent_default();
        true
    })
}

/// Ends buffering, and returns the text.
pub fn take() -> String {
    TYPED.take().unwrap_or_default()
}

//! Type-ahead: buffers keys until the command palette has its input field.
//! Without it they would act as keyboard shortcuts.

use super::key_press::KeyPress;
use std::cell::RefCell;
use web_sys::Event;

thread_local! {
    static BUFFER: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Starts buffering typed keys for the command palette, whose input field is not rendered yet.
pub fn begin() {
    BUFFER.set(Some(String::new()));
}

/// Adds a key press to the buffer if buffering is active. Returns whether the key was consumed.
pub fn push(event: &Event, press: &KeyPress) -> bool {
    BUFFER.with_borrow_mut(|buffer| {
        let Some(line) = buffer else { return false };
        match press.typed.as_str() {
            // Leave shortcuts such as reload to the browser.
            _ if press.control => return false,
            "Escape" => *buffer = None,
            "Backspace" => drop(line.pop()),
            // Enter would activate the focused button.
            "Enter" => {}
            key if key.chars().count() == 1 => line.push_str(key),
            _ => return false,
        }
        event.prevent_default();
        true
    })
}

/// Stops buffering keys for the command palette, and returns the text typed so far.
pub fn take() -> String {
    BUFFER.take().unwrap_or_default()
}

//! Keyboard events, normalized for layouts, input methods (IME) and macOS.

use js_sys::{JsString, Reflect};
use raftglass_view::common::keys::normalized_key;
use std::cell::RefCell;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, Event, KeyboardEvent};

/// The `keyCode` of a key that an input method has consumed. It is set even if `isComposing` is false: in
/// Safari, the Enter that ends a composition arrives after `compositionend`.
const IME_KEY_CODE: u32 = 229;
const ENTER_KEY_CODE: u32 = 13;

/// The selector for elements that accept text input.
const FIELD_SELECTOR: &str = "input:not([type=range]), select, textarea, [contenteditable]";

/// A `keydown` event, normalized across keyboard layouts and platforms.
pub struct KeyPress {
    /// The normalized key: a lowercase letter, a digit, a symbol, or a name such as `Enter`.
    pub key: String,
    /// The event's original `key` value: the typed character, which may be uppercase, or the key's name.
    pub typed: String,
    /// Whether Control is held, or Command on a Mac.
    pub control: bool,
    pub shift: bool,
    pub repeat: bool,
}

impl KeyPress {
    /// Parses a `keydown` event. Returns `None` for an event without a key (as sent by autofill), for a key
    /// that an input method has consumed, and for shortcuts with Alt, which belong to the browser.
    pub fn from_event(event: &Event) -> Option<KeyPress> {
        let event = event.dyn_ref::<KeyboardEvent>()?;
        let property = |name: &str| Reflect::get(event, &name.into()).ok()?.as_string();
        // On-screen keyboards compose each word, and mark their Enter as composing too. A composition whose
        // field was removed with its dialog consumes no keys.
        let is_composing = event.is_composing()
            && !(event.key_code() == ENTER_KEY_CODE && runs_on("Android"))
            && target(event).is_some_and(|element| is_field(&element));
        if is_composing || event.key_code() == IME_KEY_CODE {
            return None;
        }
        let alt = event.alt_key() || event.get_modifier_state("AltGraph");
        let shift = event.shift_key();
        let typed = property("key")?;
        let key = normalized_key(&typed, &property("code").unwrap_or_default(), shift, alt)?;
        // On a Mac, letters with Control edit a field's text.
        let edits_text =
            event.ctrl_key() && key.len() == 1 && target(event).is_some_and(|element| is_field(&element));
        if edits_text && runs_on("Mac OS X") {
            return None;
        }
        // Some browsers report AltGr as Control and Alt.
        let control = (event.ctrl_key() || event.meta_key()) && !alt;
        Some(KeyPress { key, typed, control, shift, repeat: event.repeat() })
    }

    /// Parses a `keydown` event. Returns `None` if Control or Command is held, and for all events that
    /// [`KeyPress::from_event`] rejects.
    pub fn without_control(event: &Event) -> Option<KeyPress> {
        KeyPress::from_event(event).filter(|press| !press.control)
    }
}

/// Returns whether the user agent string contains `system`.
fn runs_on(system: &str) -> bool {
    let agent = web_sys::window().and_then(|window| window.navigator().user_agent().ok());
    agent.is_some_and(|agent| JsString::from(agent).includes(system, 0))
}

/// Returns an event's target element, also inside a shadow tree, where browser extensions put their fields.
pub fn target(event: &Event) -> Option<Element> {
    event.composed_path().get(0).dyn_into().ok()
}

/// Returns whether the element or an ancestor matches `selector`.
pub fn is_in(element: &Element, selector: &str) -> bool {
    element.closest(selector).ok().flatten().is_some()
}

/// Returns whether an element accepts text input, so that keys must not act as shortcuts.
pub fn is_field(element: &Element) -> bool {
    is_in(element, FIELD_SELECTOR)
}

thread_local! {
    /// The element that a pointer pressed last, and the element that had the focus then. Cleared once the
    /// keyboard has used or moved the focus.
    static POINTER_TARGETS: RefCell<[Option<Element>; 2]> = const { RefCell::new([None, None]) };
}

/// Remembers the element under a `pointerdown`, to distinguish focus by pointer from focus by keyboard.
/// `None` forgets it when the keyboard is used instead.
pub fn set_pointer_target(target: Option<Element>) {
    let focused = target.as_ref().and_then(|element| element.owner_document()?.active_element());
    let pressed = target.and_then(|element| element.closest("button, summary, [tabindex]").ok()?);
    POINTER_TARGETS.set([pressed, focused]);
}

/// Returns whether the focused element was reached by keyboard, so that keys should activate it. A clicked
/// button keeps the focus too, but the next key is then meant as a shortcut.
pub fn has_keyboard_focus(focused: &Element) -> bool {
    POINTER_TARGETS.with_borrow(|targets| !targets.iter().flatten().any(|element| element == focused))
}

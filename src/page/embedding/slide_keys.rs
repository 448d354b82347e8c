//! The keys of a remote control in a slide. The iframe sends them to the element, which treats them like keys that
//! were pressed outside of it: see `www/embedding/slides.js`.

use crate::page::common::browser::host_settings;
use crate::page::common::dom::key_press::{KeyPress, has_keyboard_focus, is_field, is_in, target};
use crate::page::common::screen::Screen;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use web_sys::{Event, Window};

const KEYS: [&str; 9] =
    ["PageDown", "PageUp", "ArrowRight", "ArrowLeft", "ArrowDown", "ArrowUp", "Escape", "b", "."];

/// Returns the key with this name, if it controls slides.
pub fn named(name: &str) -> Option<&'static str> {
    KEYS.into_iter().find(|key| *key == name)
}

/// Returns the key of a `keydown` event if it is meant for the slides, and not for a control in the iframe.
pub fn of_event(event: &Event) -> Option<&'static str> {
    let key = named(&KeyPress::without_control(event)?.key).filter(|_| host_settings::is_in_slide())?;
    let target = target(event)?;
    let is_needed = match key {
        _ if is_in(&target, "dialog[open], .menu, textarea, [contenteditable]") => true,
        "PageDown" | "PageUp" => false,
        _ if is_field(&target) => true,
        "Escape" => Screen::current().has_card,
        _ => is_in(&target, "input, [role=slider], .logs") && has_keyboard_focus(&target),
    };
    (!is_needed).then_some(key)
}

/// Passes these keys to `forward`, before the page's own shortcuts see them.
pub fn listen(window: &Window, forward: impl Fn(&'static str) + 'static) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(window, "keydown", options, move |event| {
        if let Some(key) = of_event(event) {
            event.prevent_default();
            event.stop_propagation();
            forward(key);
        }
    })
}

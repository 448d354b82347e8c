//! Lets Space scroll the page around a playable figure. Chromium does not pass that key on from an iframe.

use crate::page::common::browser::host_settings;
use crate::page::common::dom::key_press::{self, KeyPress, is_in};
use crate::page::common::screen::Screen;
use gloo_events::{EventListener, EventListenerOptions};
use web_sys::Window;

/// Calls `scroll` with `down` or `up` for each Space that no control needs.
pub fn listen(window: &Window, scroll: impl Fn(&str) + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(window, "keydown", options, move |event| {
        let Some(press) = KeyPress::without_control(event) else { return };
        if press.key != " " || !host_settings::is_in_element() || host_settings::is_in_slide() {
            return;
        }
        let is_in_control = key_press::target(event)
            .is_some_and(|target| is_in(&target, "button, summary, input, select, textarea, dialog"));
        if !is_in_control && Screen::current().has_only_buttons() {
            event.prevent_default();
            scroll(if press.shift { "up" } else { "down" });
        }
    })
}

//! The global listener for keyboard shortcuts. It leaves a key to a focused field or control that needs it.

use crate::page::common::browser::host_settings;
use crate::page::common::dom::key_buffer;
use crate::page::common::dom::key_press::{self, KeyPress, has_keyboard_focus, is_field, is_in};
use crate::page::common::message::Msg;
use crate::page::stage::action_bar;
use gloo_events::{EventListener, EventListenerOptions};
use raftglass_view::common::keys::{Command, command, command_with_control, command_with_shift};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, Event, HtmlElement, HtmlInputElement, Window};
use yew::Callback;

/// Registers the listeners that emit a command for each shortcut. While `shortcuts_enabled` is off, only
/// shortcuts with Control work, and `?`, whose dialog enables the others again.
pub fn listen(window: &Window, on: Callback<Msg>, shortcuts_enabled: Rc<Cell<bool>>) -> [EventListener; 2] {
    let options = EventListenerOptions::enable_prevent_default();
    let key_down = EventListener::new_with_options(window, "keydown", options, move |event| {
        let Some(press) = KeyPress::from_event(event) else { return };
        let Some(command) = command_of(event, &press) else { return };
        if shortcuts_enabled.get() || press.control || command == Command::Help {
            event.prevent_default();
            if press.repeat && !command.steps() {
                return;
            }
            // The next letter belongs in the input field, and a busy page may receive it before handling the
            // message.
            match command {
                Command::CommandLine => action_bar::focus_command(),
                Command::Palette => key_buffer::begin(),
                _ => {}
            }
            on.emit(Msg::Key(command));
        }
    });
    let pointer_down = EventListener::new(window, "pointerdown", |event| {
        key_buffer::take();
        key_press::set_pointer_target(key_press::target(event));
    });
    [key_down, pointer_down]
}

/// Returns the command for a key press, unless a dialog, field or focused control needs the key.
fn command_of(event: &Event, press: &KeyPress) -> Option<Command> {
    // A dialog that was just closed may keep the focus until the next frame.
    let target = key_press::target(event).filter(|target| !is_in(target, "dialog:not([open])"));
    let within = |selector: &str| target.as_ref().is_some_and(|target| is_in(target, selector));
    if press.key == "Enter" && press.repeat && within("button:not(.step), summary") {
        // The browser would activate the button repeatedly.
        event.prevent_default();
    }
    if event.default_prevented() || press.key == "Tab" {
        key_press::set_pointer_target(None);
        return None;
    }
    // A dialog or *Write Raft* gets all keys, even when it has lost the focus. *Write Raft* has the search, too.
    let is_search = press.control && command_with_control(&press.key) == Some(Command::Palette);
    let covered = exists("dialog[open]") || !is_search && exists(".page.behind");
    if covered && press.key == "Escape" {
        key_buffer::take();
        return None;
    }
    // The palette accepts letters before its input field is rendered.
    if key_buffer::push(event, press) || covered {
        return None;
    }
    let command = match (press.control, press.shift) {
        (false, false) => command(&press.key),
        (false, true) => command_with_shift(&press.key),
        (true, false) => command_with_control(&press.key),
        (true, true) => command_with_control(&press.key.to_ascii_uppercase()),
    }?;
    let field = target.as_ref().filter(|target| is_field(target));
    if let Some(field) = field.filter(|_| command != Command::Palette) {
        if command == Command::Deselect {
            blur(field);
        }
        return None;
    }
    let is_consumed = match press.key.as_str() {
        // A playable figure is part of a text, which the reader scrolls.
        " " if exists(".playable:not(.with-panels)") && !host_settings::is_in_slide() => true,
        " " => within("button, summary") && target.as_ref().is_some_and(has_keyboard_focus),
        "ArrowLeft" | "ArrowRight" => within("input, .log-scroller"),
        "Enter" => within("body *"),
        _ => false,
    };
    (!is_consumed).then_some(command)
}

/// Removes the focus from a field on Escape, so that shortcuts work again. A search field with text keeps the
/// focus, because the browser clears it first.
fn blur(field: &Element) {
    let input = field.dyn_ref::<HtmlInputElement>();
    if input.is_some_and(|field| field.type_() == "search" && !field.value().is_empty()) {
        return;
    }
    if let Some(field) = field.dyn_ref::<HtmlElement>() {
        field.blur().ok();
    }
}

/// Returns whether any element matches `selector`.
fn exists(selector: &str) -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document.is_some_and(|document| matches!(document.query_selector(selector), Ok(Some(_))))
}

//! The global listener for keyboard shortcuts. It leaves a key to a focused field or control that needs it.

use crate::page::common::browser::host_settings;
use crate::page::common::dom::key_buffer;
use crate::page::common::dom::key_press::{self, KeyPress, has_keyboard_focus, is_field, is_in};
use crate::page::common::message::Msg;
use crate::page::common::screen::Screen;
use crate::page::common::widgets::dialog;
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
    let target = target.as_ref();
    if press.key == "Enter" && press.repeat && is_within(target, "button:not(.step), summary") {
        // The browser would activate the button repeatedly.
        event.prevent_default();
    }
    // Tab and the keys that a control has handled show that the user works with the keyboard, not the pointer.
    if event.default_prevented() || press.key == "Tab" {
        key_press::set_pointer_target(None);
        return None;
    }

    // The palette accepts letters before its input field is rendered. Escape closes it, and discards them.
    let is_covered = is_cluster_covered(press);
    if is_covered && press.key == "Escape" {
        key_buffer::take();
        return None;
    }
    let is_buffered = key_buffer::push(event, press);
    if is_buffered || is_covered {
        return None;
    }

    let command = shortcut(press)?;
    // A field gets every key except the one that opens the search.
    if let Some(field) = target
        && is_field(field)
        && command != Command::Palette
    {
        if command == Command::Deselect {
            blur(field);
        }
        return None;
    }
    if has_own_meaning(&press.key, target) { None } else { Some(command) }
}

/// Returns whether a dialog or *Write Raft* gets a key, which they do even when they have lost the focus.
fn is_cluster_covered(press: &KeyPress) -> bool {
    if dialog::is_open() {
        return true;
    }
    // *Write Raft* has the search, too.
    let is_search = press.control && command_with_control(&press.key) == Some(Command::Palette);
    !is_search && Screen::current().is_covered
}

/// Returns the command that a key has, whatever has the focus.
fn shortcut(press: &KeyPress) -> Option<Command> {
    match (press.control, press.shift) {
        (false, false) => command(&press.key),
        (false, true) => command_with_shift(&press.key),
        (true, false) => command_with_control(&press.key),
        (true, true) => command_with_control(&press.key.to_ascii_uppercase()),
    }
}

/// Returns whether the browser needs a key to scroll, or to operate the `focused` control.
fn has_own_meaning(key: &str, focused: Option<&Element>) -> bool {
    match key {
        // A playable figure is part of a text, which the reader scrolls.
        " " if Screen::current().has_only_buttons() && !host_settings::is_in_slide() => true,
        // A button that was clicked keeps the focus, but Space should then play or pause, and not press it again.
        " " => is_within(focused, "button, summary") && focused.is_some_and(has_keyboard_focus),
        "ArrowLeft" | "ArrowRight" => is_within(focused, "input, .log-scroller"),
        // Enter belongs to any element that has the focus.
        "Enter" => is_within(focused, "body *"),
        _ => false,
    }
}

fn is_within(target: Option<&Element>, selector: &str) -> bool {
    target.is_some_and(|target| is_in(target, selector))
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

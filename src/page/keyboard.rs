//! The global listener for keyboard shortcuts. It leaves a key to a focused field or control that needs it.

use super::command_line;
use crate::page::dom::key_press::{self, KeyPress, is_field, is_in, is_worked_by_keys};
use crate::page::dom::typed_ahead;
use crate::page::message::Msg;
use gloo_events::{EventListener, EventListenerOptions};
use raftglass_view::kit::keys::{Command, command, command_with_control, command_with_shift};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, Event, HtmlElement, HtmlInputElement, Window};
use yew::Callback;

/// Emits the command of each shortcut. While `keys_on` is off, only those with Control work, and `?`, whose dialog turns
/// it on again.
pub fn listen(window: &Window, on: Callback<Msg>, keys_on: Rc<Cell<bool>>) -> [EventListener; 2] {
    let options = EventListenerOptions::enable_prevent_default();
    let key_down = EventListener::new_with_options(window, "keydown", options, move |event| {
        let Some(press) = KeyPress::of(event) else { return };
        let Some(command) = command_of(event, &press) else { return };
        if keys_on.get() || press.control || command == Command::Help {
            event.prevent_default();
            if press.repeat && !command.steps() {
                return;
            }
            // The next letter belongs in the input, and a busy page may handle the message only after it.
            match command {
                Command::CommandLine => command_line::focus(),
                Command::Palette => typed_ahead::begin(),
                _ => {}
            }
            on.emit(Msg::Key(command));
        }
    });
    let pointer_down = EventListener::new(window, "pointerdown", |event| {
        typed_ahead::take();
        key_press::remember_pointed(key_press::target(event));
    });
    [key_down, pointer_down]
}

/// The command of a key, if nothing else on the page has a use for it.
fn command_of(event: &Event, press: &KeyPress) -> Option<Command> {
    // A dialog that was just closed may keep the focus until the next frame.
    let target = key_press::target(event).filter(|target| !is_in(target, "dialog:not([open])"));
    let within = |selector: &str| target.as_ref().is_some_and(|target| is_in(target, selector));
    if press.key == "Enter" && press.repeat && within("button:not(.step), summary") {
        // A browser would press the button again and again.
        event.prevent_default();
    }
    if event.default_prevented() || press.key == "Tab" {
        key_press::remember_pointed(None);
        return None;
    }
    let dialog = dialog_open();
    if dialog && press.key == "Escape" {
        typed_ahead::take();
        return None;
    }
    // The palette takes letters before its input is rendered.
    if typed_ahead::keep(event, press) || dialog {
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
    let taken = match press.key.as_str() {
        " " => within("button, summary") && target.as_ref().is_some_and(is_worked_by_keys),
        "ArrowLeft" | "ArrowRight" => within("input, .log-scroller"),
        "Enter" => within("body *"),
        _ => false,
    };
    (!taken).then_some(command)
}

/// Escape leaves a field, so that shortcuts work again. The browser empties a search field first.
fn blur(field: &Element) {
    let searching = field.dyn_ref::<HtmlInputElement>();
    if searching.is_some_and(|field| field.type_() == "search" && !field.value().is_empty()) {
        return;
    }
    if let Some(field) = field.dyn_ref::<HtmlElement>() {
        field.blur().ok();
    }
}

/// An open dialog takes all keys, also when it has lost the focus.
fn dialog_open() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document.is_some_and(|document| matches!(document.query_selector("dialog[open]"), Ok(Some(_))))
}

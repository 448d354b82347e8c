//! The keys of all tasks: digits choose an answer, and Enter presses the primary button.
//!
//! Keys press the card's rendered buttons, so they have the same effect as a click in every kind of task.

use crate::page::common::dom::key_press::{KeyPress, is_in, target};
use crate::page::common::message::Msg;
use raftglass_view::common::keys::Command;
use std::cell::Cell;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement, window};
use yew::{Callback, KeyboardEvent};

/// The selector of the card's primary button, if it can be pressed.
const PRIMARY_BUTTON: &str = ".lesson-go .main:enabled";

thread_local! {
    /// Whether Enter was pressed while the primary button was disabled, since the last render.
    static ENTER_IS_PENDING: Cell<bool> = const { Cell::new(false) };
}

/// The keys that a task's card needs, apart from Enter for an enabled primary button.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CardKeys {
    None,
    /// A lesson's question takes the digits.
    Digits,
    /// A card that hides the cluster takes all keys.
    All,
    /// Like `All`, for an exam question whose primary button is enabled by choosing an answer.
    AllBeforeAnswer,
}

impl CardKeys {
    pub fn hides_cluster(self) -> bool {
        matches!(self, CardKeys::All | CardKeys::AllBeforeAnswer)
    }
}

/// Returns the first element that matches `selector`.
pub fn find(selector: &str) -> Option<HtmlElement> {
    window()?.document()?.query_selector(selector).ok()??.dyn_into().ok()
}

/// Applies a shortcut to the open card. Returns `false` if the shortcut is meant for the cluster.
pub fn handle_key(command: Command, keys: CardKeys) -> bool {
    match command {
        Command::Continue if press(PRIMARY_BUTTON) => true,
        // On a busy page, the choice that enables the button may not be rendered yet.
        Command::Continue if keys == CardKeys::AllBeforeAnswer => {
            ENTER_IS_PENDING.set(true);
            true
        }
        Command::SelectServer(digit) if keys != CardKeys::None => {
            press(&format!(".choices > li:nth-child({digit}) > button"));
            true
        }
        Command::Present | Command::Deselect => false,
        _ => keys.hides_cluster(),
    }
}

/// Presses the primary button if Enter came just before the render that has enabled it.
pub fn after_render() {
    if ENTER_IS_PENDING.take() {
        press(PRIMARY_BUTTON);
    }
}

/// Clicks the first element that matches `selector`. Returns `false` if there is none.
fn press(selector: &str) -> bool {
    let Some(button) = find(selector) else { return false };
    button.click();
    true
}

/// Returns the card's key handler, which sends Enter to [`handle_key`] unless a focused control needs it.
pub fn on_keydown(on: &Callback<Msg>) -> Callback<KeyboardEvent> {
    let on = on.clone();
    Callback::from(move |event: KeyboardEvent| {
        // The options of an exam question are toggled with the space bar, like checkboxes.
        let needs_enter =
            |element: Element| is_in(&element, "button, a, summary") && !is_in(&element, ".asks .choices");
        let press = KeyPress::without_control(&event).filter(|press| press.key == "Enter" && !press.repeat);
        if press.is_some() && !target(&event).is_some_and(needs_enter) {
            event.prevent_default();
            on.emit(Msg::Command(Command::Continue));
        }
    })
}

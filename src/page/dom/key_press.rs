//! Keyboard events, normalized for layouts, input methods (IME) and macOS.

use js_sys::{JsString, Reflect};
use raftglass_view::kit::keys::normalized_key;
use std::cell::RefCell;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, Event, KeyboardEvent};

/// What an input method takes has this `keyCode`, also where the browser says that no word is being composed: in
/// Safari the Enter that ends one comes after its end.
const TAKEN: u32 = 229;
const ENTER: u32 = 13;

/// Elements that take what is typed.
const FIELDS: &str = "input:not([type=range]), select, textarea, [contenteditable]";

pub struct KeyPress {
    /// What is meant: a small letter, a digit, a sign, or a name like `Enter`.
    pub key: String,
    /// What the keyboard has typed, capital letters too, or the key's name.
    pub typed: String,
    /// Whether Control is held, or Command on a Mac.
    pub control: bool,
    pub shift: bool,
    pub repeat: bool,
}

impl KeyPress {
    /// What a `keydown` says; `None` for one without a key, as browsers and their extensions send them when they fill
    /// in a form, for what an input method takes, and for keys with Alt, which are the browser's.
    pub fn of(event: &Event) -> Option<KeyPress> {
        let event = event.dyn_ref::<KeyboardEvent>()?;
        let word = |name: &str| Reflect::get(event, &name.into()).ok()?.as_string();
        // Keyboards on a screen compose each word, and say so of their Enter, too. A word whose field has gone, with its
        // dialog, takes no keys.
        let composes = event.is_composing()
            && !(event.key_code() == ENTER && runs_on("Android"))
            && target(event).is_some_and(|at| is_field(&at));
        if composes || event.key_code() == TAKEN {
            return None;
        }
        let alt = event.alt_key() || event.get_modifier_state("AltGraph");
        let shift = event.shift_key();
        let typed = word("key")?;
        let key = normalized_key(&typed, &word("code").unwrap_or_default(), shift, alt)?;
        // On a Mac, letters with Control edit a field's text.
        let edits = event.ctrl_key() && key.len() == 1 && target(event).is_some_and(|at| is_field(&at));
        if edits && runs_on("Mac OS X") {
            return None;
        }
        // Some browsers say AltGr as Control and Alt.
        let control = (event.ctrl_key() || event.meta_key()) && !alt;
        Some(KeyPress { key, typed, control, shift, repeat: event.repeat() })
    }

    /// The same, without Control.
    pub fn plain(event: &Event) -> Option<KeyPress> {
        KeyPress::of(event).filter(|press| !press.control)
    }
}

fn runs_on(system: &str) -> bool {
    let agent = web_sys::window().and_then(|window| window.navigator().user_agent().ok());
    agent.is_some_and(|agent| JsString::from(agent).includes(system, 0))
}

/// The element that an event is about, also where an extension of the browser keeps its fields in a shadow tree.
pub fn target(event: &Event) -> Option<Element> {
    event.composed_path().get(0).dyn_into().ok()
}

/// Whether the element or an ancestor matches.
pub fn is_in(element: &Element, selector: &str) -> bool {
    element.closest(selector).ok().flatten().is_some()
}

/// Whether an element takes what is typed, so that no key does anything else.
pub fn is_field(element: &Element) -> bool {
    is_in(element, FIELDS)
}

thread_local! {
    /// What a pointer has pressed last, and what had the focus then and may have kept it; nothing once a key has worked on
    /// the focus or moved it.
    static POINTED: RefCell<[Option<Element>; 2]> = const { RefCell::new([None, None]) };
}

/// A pointer comes down, or the keyboard is used instead.
pub fn remember_pointed(at: Option<Element>) {
    let focused = at.as_ref().and_then(|element| element.owner_document()?.active_element());
    let pressed = at.and_then(|element| element.closest("button, summary, [tabindex]").ok()?);
    POINTED.set([pressed, focused]);
}

/// Whether keys press what has the focus: a button that Tab has led to. One that was clicked keeps the focus, too, but
/// who clicks looks at the cluster, and what is pressed next is meant for the cluster.
pub fn is_worked_by_keys(focused: &Element) -> bool {
    POINTED.with_borrow(|pointed| !pointed.iter().flatten().any(|element| element == focused))
}

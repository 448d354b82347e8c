//! Scrolling with the mouse wheel: timeline and diagram.
//!
//! Most of the time a wheel scrolls the page, and with it whatever happens to come under the pointer. So it is left to the
//! page where that could scroll: to the page around a frame until somebody has clicked into the frame, and to a page that
//! is higher than its window until the thing itself has the focus. With Ctrl it is always meant.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast as _;
use web_sys::{Document, Element, WheelEvent};

/// What a notch of the wheel is in pixels, about.
const NOTCH: f64 = 100.0;

pub struct WheelTurn {
    /// To the right, in notches.
    pub across: f64,
    /// Towards the hand, in notches.
    pub along: f64,
    /// Where the pointer is, in pixels from the thing's left edge.
    pub x: f64,
    /// Whether Ctrl means something else than the wheel alone.
    pub ctrl: bool,
    pub shift: bool,
}

impl WheelTurn {
    /// In pixels to the right, as a page is scrolled.
    pub fn pixels(&self) -> f64 {
        (self.across + if self.shift { self.along } else { 0.0 }) * NOTCH
    }
}

/// Calls back for each wheel event that is not left to the page.
pub fn listen(over: &Element, tell: impl Fn(&WheelTurn) + 'static) -> EventListener {
    let thing = over.clone();
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(over, "wheel", options, move |event| {
        let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
        let free = is_free(&thing).unwrap_or(true);
        let ctrl = event.ctrl_key() || event.meta_key();
        if !(free || ctrl) {
            return;
        }
        // Neither scrolls the browser now, nor does it make the page larger.
        event.prevent_default();
        let lines = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 / NOTCH } else { 1.0 / 3.0 };
        tell(&WheelTurn {
            across: event.delta_x() * lines,
            along: event.delta_y() * lines,
            x: f64::from(event.client_x()) - thing.get_bounding_client_rect().left(),
            ctrl: ctrl && free,
            shift: event.shift_key(),
        });
    })
}

/// Whether the wheel has nothing else to do over this thing than to turn it.
fn is_free(thing: &Element) -> Option<bool> {
    let document = thing.owner_document()?;
    let window = document.default_view()?;
    let framed = window.parent().ok()?.is_some_and(|parent| parent != window);
    if framed && !document.has_focus().unwrap_or_default() {
        return Some(false);
    }
    let focused = document.active_element().is_some_and(|focused| thing.contains(Some(&focused)));
    Some(focused || !scrolls(&document))
}

fn scrolls(document: &Document) -> bool {
    document.document_element().is_some_and(|page| page.scroll_height() > page.client_height())
}

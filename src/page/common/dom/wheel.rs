//! Mouse wheel handling for the timeline and the diagram.
//!
//! Wheel events are left to the page whenever the page could scroll: to the host page until the user has
//! clicked into the iframe, and to a page taller than its window until the element has the focus. With Ctrl,
//! the element always gets them.

use super::query::host_has_focus;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast as _;
use web_sys::{Document, Element, WheelEvent};

/// Approximate size of one wheel notch, in pixels.
const PIXELS_PER_NOTCH: f64 = 100.0;

/// A wheel event, with its deltas in notches.
pub struct WheelInput {
    /// The horizontal delta in notches, positive to the right.
    pub delta_x: f64,
    /// The vertical delta in notches, positive downwards.
    pub delta_y: f64,
    /// The pointer's position, in pixels from the element's left edge.
    pub x: f64,
    /// Whether Ctrl acts as a modifier. This is `false` if Ctrl was needed just to keep the page from
    /// scrolling.
    pub ctrl: bool,
    pub shift: bool,
}

impl WheelInput {
    /// Returns the horizontal scroll distance in pixels. With Shift, the vertical delta counts as horizontal.
    pub fn horizontal_pixels(&self) -> f64 {
        (self.delta_x + if self.shift { self.delta_y } else { 0.0 }) * PIXELS_PER_NOTCH
    }
}

/// Calls `on_wheel` for each wheel event over `element` that is not left to the page.
pub fn listen(element: &Element, on_wheel: impl Fn(&WheelInput) + 'static) -> EventListener {
    let target = element.clone();
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(element, "wheel", options, move |event| {
        let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
        let captured = captures_wheel(&target).unwrap_or(true);
        let ctrl = event.ctrl_key() || event.meta_key();
        if !(captured || ctrl) {
            return;
        }
        // Keep the browser from scrolling or zooming the page.
        event.prevent_default();
        let notches_per_unit = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL {
            1.0 / PIXELS_PER_NOTCH
        } else {
            1.0 / 3.0
        };
        on_wheel(&WheelInput {
            delta_x: event.delta_x() * notches_per_unit,
            delta_y: event.delta_y() * notches_per_unit,
            x: f64::from(event.client_x()) - target.get_bounding_client_rect().left(),
            ctrl: ctrl && captured,
            shift: event.shift_key(),
        });
    })
}

/// Returns whether `element` gets wheel events without Ctrl: it has the focus or the page cannot scroll, and
/// the page is not an unfocused iframe.
fn captures_wheel(element: &Element) -> Option<bool> {
    let document = element.owner_document()?;
    if host_has_focus() {
        return Some(false);
    }
    let focused = document.active_element().is_some_and(|focused| element.contains(Some(&focused)));
    Some(focused || !can_scroll(&document))
}

fn can_scroll(document: &Document) -> bool {
    document.document_element().is_some_and(|page| page.scroll_height() > page.client_height())
}

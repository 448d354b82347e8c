//! Leaves swipes over a figure to its host page, until the reader taps the figure outside of its task's card.
//! The figure is passive again once it loses the focus or is scrolled out of view. Vertical swipes always scroll.

use super::attention;
use crate::page::common::dom::key_press::target;
use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Array;
use wasm_bindgen::JsCast as _;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, PointerEvent, Window};

/// The root element's attribute with which `www/styles/embedding/figure.css` lets the browser scroll.
const PASSIVE: &str = "data-passive";

/// Makes the figure passive, and adds listeners that live as long as the page.
pub fn listen(window: &Window) -> Option<()> {
    let root = window.document()?.document_element()?;
    set_passive(&root, true);
    let capture = EventListenerOptions::run_in_capture_phase();
    // A swipe ends with `pointercancel` instead. Safari sends no `click` for a tap on plain text.
    for name in ["pointerup", "contextmenu"] {
        let root = root.clone();
        EventListener::new_with_options(window, name, capture, move |event| {
            let card = target(event).and_then(|target| target.closest(".lesson-card").ok()?);
            if card.is_none() {
                set_passive(&root, false);
            }
        })
        .forget();
    }
    // The timeline would seek before the browser has recognized the swipe.
    for name in ["pointerdown", "pointermove"] {
        let root = root.clone();
        EventListener::new_with_options(window, name, capture, move |event| {
            let is_mouse = event.dyn_ref().is_none_or(|event: &PointerEvent| event.pointer_type() == "mouse");
            if !is_mouse && root.has_attribute(PASSIVE) {
                event.stop_propagation();
            }
        })
        .forget();
    }
    for name in ["click", "keydown", "touchend"] {
        EventListener::new_with_options(window, name, capture, |_| attention::set_may_grow(true)).forget();
    }
    let blurred_root = root.clone();
    EventListener::new(window, "blur", move |_| set_passive(&blurred_root, true)).forget();
    let on_visibility = Closure::<dyn FnMut(Array)>::new(|entries: Array| {
        let last = entries.pop().unchecked_into::<IntersectionObserverEntry>();
        attention::set_may_grow(!last.is_intersecting());
        if !last.is_intersecting() {
            set_passive(&last.target(), true);
        }
    });
    IntersectionObserver::new(on_visibility.as_ref().unchecked_ref()).ok()?.observe(&root);
    on_visibility.forget();
    Some(())
}

fn set_passive(root: &Element, is_passive: bool) {
    root.toggle_attribute_with_force(PASSIVE, is_passive).ok();
}

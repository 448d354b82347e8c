//! Keeps the second half of a double click or double tap from pressing a button that the first half has revealed.
//!
//! *Answer* turns into *Next question*, and *Partition the network* into its repair. A button that stays the same,
//! such as *Step*, gets every click, and so does the switch between *Play* and *Pause*.

use super::key_press::target;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, MouseEvent, PointerEvent, window};

/// Maximum time between the clicks of a double tap, in milliseconds. Browsers count a mouse's clicks in `detail`,
/// but not all count taps. A later tap may be a reaction to the new button.
const DOUBLE_TAP_MS: f64 = 300.0;

/// A click that the page has received.
struct Click {
    event: MouseEvent,
    /// The [`Identity`] that the clicked button had then; `None` if there was no button.
    button: Option<Identity>,
}

/// Registers the listeners that discard such clicks before any control receives them.
pub fn guard() -> Option<[EventListener; 2]> {
    let window = window()?;
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let is_touch = Rc::new(Cell::new(false));
    let was_touch = Rc::clone(&is_touch);
    let pointer_down = EventListener::new_with_options(&window, "pointerdown", options, move |event| {
        is_touch.set(event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch"));
    });
    let mut previous: Option<Click> = None;
    let click = EventListener::new_with_options(&window, "click", options, move |event| {
        // A click that a key has caused has the count 0.
        let Some(event) = event.dyn_ref::<MouseEvent>().filter(|event| event.detail() > 0) else { return };
        let button = target(event).and_then(|target| target.closest("button").ok()?);
        if let Some((first, button)) = previous.as_ref().zip(button.as_ref())
            && first.is_repeated_by(event, was_touch.get())
            && first.has_revealed(button)
        {
            event.prevent_default();
            event.stop_propagation();
            // A third click is meant for the new button.
            previous = None;
            return;
        }
        previous = Some(Click { event: event.clone(), button: button.as_ref().map(Identity::of) });
    });
    Some([pointer_down, click])
}

impl Click {
    fn is_repeated_by(&self, next: &MouseEvent, is_touch: bool) -> bool {
        next.detail() > 1 || is_touch && next.time_stamp() - self.event.time_stamp() < DOUBLE_TAP_MS
    }

    /// Returns whether `button` has taken the place of what was clicked, rather than being its neighbour.
    fn has_revealed(&self, button: &Element) -> bool {
        let bounds = button.get_bounding_client_rect();
        let (x, y) = (f64::from(self.event.client_x()), f64::from(self.event.client_y()));
        self.button != Some(Identity::of(button))
            && (bounds.left()..bounds.right()).contains(&x)
            && (bounds.top()..bounds.bottom()).contains(&y)
    }
}

/// Tells buttons apart, whatever their labels say.
#[derive(PartialEq)]
enum Identity {
    /// The attribute `data-action`. A button needs it if yew reuses its element for another action.
    Action(String),
    Element(Element),
}

impl Identity {
    fn of(button: &Element) -> Identity {
        button
            .get_attribute("data-action")
            .map_or_else(|| Identity::Element(button.clone()), Identity::Action)
    }
}

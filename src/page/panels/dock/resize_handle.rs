//! The splitter at the edge of a dock (a panel area), which resizes it by dragging or with keys.

use super::sizes;
use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::query::find;
use crate::page::common::message::Msg;
use crate::page::common::widgets::memoized_component::{Part, on_event, part};
use raftglass_embed::{Dock, Layout};
use raftglass_text as text;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::{Callback, Event, Html, KeyboardEvent, MouseEvent, PointerEvent, html};

/// CSS pixels by which each press of an arrow key resizes a dock (a panel area). `SHIFT_STEP` applies with
/// Shift.
const STEP: i32 = 16;
const SHIFT_STEP: i32 = 64;
/// Minimum pointer movement, in pixels, that counts as a drag rather than a click.
const DRAG_THRESHOLD: i32 = 3;

#[derive(PartialEq)]
struct ResizeHandle {
    layout: Layout,
    dock: Dock,
    on: Callback<Msg>,
}

pub fn resize_handle(layout: Layout, dock: Dock, on: &Callback<Msg>) -> Html {
    part(ResizeHandle { layout, dock, on: on.clone() })
}

#[derive(Clone, Copy)]
struct Drag {
    start_pointer: i32,
    start_size: i32,
    /// The dock's new size in CSS pixels; `None` until the pointer has passed the drag threshold.
    size: Option<i32>,
}

impl Part for ResizeHandle {
    fn view(&self) -> Html {
        let ResizeHandle { layout, dock, ref on } = *self;
        let (name, orientation) = match dock {
            Dock::Side => (text::DOCK_WIDTH, "vertical"),
            Dock::Bottom => (text::DOCK_HEIGHT, "horizontal"),
        };
        let resized = move |size: Option<i32>| {
            Msg::SetLayout(layout.sized(dock, size.and_then(|size| u16::try_from(size).ok())))
        };
        let drag = Rc::new(Cell::new(None));
        let (started, moved) = (drag.clone(), drag.clone());
        let onpointerdown = move |event: PointerEvent| {
            let Some(edge) = HandleElements::from_event(&event, dock).filter(|_| event.button() == 0) else {
                return;
            };
            edge.grip.set_pointer_capture(event.pointer_id()).ok();
            started.set(Some(Drag {
                start_pointer: edge.pointer(&event),
                start_size: edge.size(),
                size: None,
            }));
        };
        let onpointermove = move |event: PointerEvent| {
            let (Some(drag), Some(edge)) = (moved.get(), HandleElements::from_event(&event, dock)) else {
                return;
            };
            let delta = drag.start_pointer - edge.pointer(&event);
            if drag.size.is_some() || delta.abs() >= DRAG_THRESHOLD {
                moved.set(Some(Drag { size: Some(edge.resize(drag.start_size + delta)), ..drag }));
            }
        };
        let release = on_event(on, move |_: PointerEvent| Some(resized(Some(drag.take()?.size?))));
        let onkeydown = on_event(on, move |event: KeyboardEvent| {
            HandleElements::from_event(&event, dock)?.size_after_key(&event).map(resized)
        });
        html! {
            // Inert until `update_aria_values` has run, since the browser may inspect the element before
            // that.
            <div class="grip" inert=true role="separator" tabindex="0" aria-orientation={orientation} aria-label={name}
                title={text::DOCK_SIZE_ABOUT} {onpointerdown} {onpointermove} onpointerup={release.clone()}
                onpointercancel={release} {onkeydown} ondblclick={on.reform(move |_: MouseEvent| resized(None))} />
        }
    }
}

/// The DOM elements of a resize handle and of the dock (panel area) that it resizes.
struct HandleElements {
    dock: Dock,
    grip: HtmlElement,
    aside: HtmlElement,
    page: HtmlElement,
}

impl HandleElements {
    fn from_event(event: &Event, dock: Dock) -> Option<HandleElements> {
        HandleElements::from_grip(event.target()?.dyn_into().ok()?, dock)
    }

    fn from_grip(grip: HtmlElement, dock: Dock) -> Option<HandleElements> {
        let ancestor = |selector: &str| grip.closest(selector).ok().flatten()?.dyn_into::<HtmlElement>().ok();
        Some(HandleElements { dock, aside: ancestor(".dock")?, page: ancestor(".page")?, grip })
    }

    /// Returns the pointer's coordinate on the axis of resizing.
    fn pointer(&self, event: &PointerEvent) -> i32 {
        if self.dock == Dock::Side { event.client_x() } else { event.client_y() }
    }

    /// Returns the dock's size after a key press: `Some(None)` for the default size, and `None` for a key
    /// that does not resize.
    fn size_after_key(&self, event: &KeyboardEvent) -> Option<Option<i32>> {
        let press = KeyPress::without_control(event)?;
        let step = if press.shift { SHIFT_STEP } else { STEP };
        let (min, max) = self.bounds();
        let size = match (press.key.as_str(), self.dock) {
            // The edge moves in the direction of the arrow.
            ("ArrowLeft", Dock::Side) | ("ArrowUp", Dock::Bottom) => Some(self.size() + step),
            ("ArrowRight", Dock::Side) | ("ArrowDown", Dock::Bottom) => Some(self.size() - step),
            ("Home", _) => Some(min),
            ("End", _) => Some(max),
            ("Enter", _) => None,
            _ => return None,
        };
        // This keeps the global shortcuts from handling the key.
        event.prevent_default();
        Some(size.map(|size| size.clamp(min, max)))
    }

    /// Returns the dock's width or height, in CSS pixels.
    fn size(&self) -> i32 {
        if self.dock == Dock::Side { self.aside.offset_width() } else { self.aside.offset_height() }
    }

    /// Returns the minimum and maximum size of the dock that leave the cluster legible, in CSS pixels.
    fn bounds(&self) -> (i32, i32) {
        let min = i32::from(self.dock.smallest());
        let available = match self.dock {
            Dock::Side => self.page.client_width() - MIN_STAGE.0,
            Dock::Bottom => {
                find(".page > main").map_or(0, |main| main.client_height()) + self.size() - MIN_STAGE.1
            }
        };
        (min, available.clamp(min, i32::from(self.dock.largest())))
    }

    /// Resizes the dock in the DOM. Returns the new size in CSS pixels, clamped to the bounds.
    fn resize(&self, size: i32) -> i32 {
        let (min, max) = self.bounds();
        let size = size.clamp(min, max);
        sizes::set(&self.page, self.dock, u16::try_from(size).ok());
        self.set_aria_values(size, (min, max));
        size
    }

    fn set_aria_values(&self, size: i32, (min, max): (i32, i32)) {
        let set = |name: &str, value: i32| self.grip.set_attribute(name, &value.to_string()).ok();
        set("aria-valuemin", min);
        set("aria-valuemax", max);
        set("aria-valuenow", size);
        self.grip.remove_attribute("inert").ok();
    }
}

/// The minimum width and height of the stage in CSS pixels, as in the style sheet.
const MIN_STAGE: (i32, i32) = (440, 160);

/// Sets the ARIA values (current, minimum and maximum size) of both resize handles.
pub fn update_aria_values(page: &Element) {
    for (dock, selector) in [(Dock::Side, ".side > .grip"), (Dock::Bottom, ".bottom > .grip")] {
        let grip = page.query_selector(selector).ok().flatten().and_then(|grip| grip.dyn_into().ok());
        if let Some(edge) = grip.and_then(|grip| HandleElements::from_grip(grip, dock)) {
            edge.set_aria_values(edge.size(), edge.bounds());
        }
    }
}

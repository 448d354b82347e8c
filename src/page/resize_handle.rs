//! The splitter at a dock's edge, which resizes it by dragging or with keys.

use super::dock_sizes;
use crate::page::dom::key_press::KeyPress;
use crate::page::message::Msg;
use crate::page::widgets::part::{Part, on_event, part};
use raftglass_embed::{Dock, Layout};
use raftglass_text as text;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::{Callback, Event, Html, KeyboardEvent, MouseEvent, PointerEvent, html};

/// CSS pixels for each press of an arrow key, without and with Shift.
const STEP: i32 = 16;
const SHIFT_STEP: i32 = 64;
/// A pointer that has moved fewer pixels has only clicked.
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
    /// `None` until the pointer has passed the threshold.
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
            Msg::Arrange(layout.sized(dock, size.and_then(|size| u16::try_from(size).ok())))
        };
        let drag = Rc::new(Cell::new(None));
        let (started, moved) = (drag.clone(), drag.clone());
        let onpointerdown = move |event: PointerEvent| {
            let Some(edge) = Edge::of(&event, dock).filter(|_| event.button() == 0) else { return };
            edge.grip.set_pointer_capture(event.pointer_id()).ok();
            started.set(Some(Drag {
                start_pointer: edge.pointer(&event),
                start_size: edge.size(),
                size: None,
            }));
        };
        let onpointermove = move |event: PointerEvent| {
            let (Some(drag), Some(edge)) = (moved.get(), Edge::of(&event, dock)) else { return };
            let by = drag.start_pointer - edge.pointer(&event);
            if drag.size.is_some() || by.abs() >= DRAG_THRESHOLD {
                moved.set(Some(Drag { size: Some(edge.resize(drag.start_size + by)), ..drag }));
            }
        };
        let release = on_event(on, move |_: PointerEvent| Some(resized(Some(drag.take()?.size?))));
        let onkeydown = on_event(on, move |event: KeyboardEvent| {
            Edge::of(&event, dock)?.size_after_key(&event).map(resized)
        });
        html! {
            // Inert until `measure` has set its ARIA values: the browser may run in between.
            <div class="grip" inert=true role="separator" tabindex="0" aria-orientation={orientation} aria-label={name}
                title={text::DOCK_SIZE_ABOUT} {onpointerdown} {onpointermove} onpointerup={release.clone()}
                onpointercancel={release} {onkeydown} ondblclick={on.reform(move |_: MouseEvent| resized(None))} />
        }
    }
}

/// The DOM elements of a handle and its dock.
struct Edge {
    dock: Dock,
    grip: HtmlElement,
    aside: HtmlElement,
    page: HtmlElement,
}

impl Edge {
    fn of(event: &Event, dock: Dock) -> Option<Edge> {
        Edge::around(event.target()?.dyn_into().ok()?, dock)
    }

    fn around(grip: HtmlElement, dock: Dock) -> Option<Edge> {
        let above = |what: &str| grip.closest(what).ok().flatten()?.dyn_into::<HtmlElement>().ok();
        Some(Edge { dock, aside: above(".dock")?, page: above(".page")?, grip })
    }

    /// The pointer's coordinate on the axis of resizing.
    fn pointer(&self, event: &PointerEvent) -> i32 {
        if self.dock == Dock::Side { event.client_x() } else { event.client_y() }
    }

    /// `Some(None)` for the default size; `None` for a key that does not resize.
    fn size_after_key(&self, event: &KeyboardEvent) -> Option<Option<i32>> {
        let press = KeyPress::plain(event)?;
        let step = if press.shift { SHIFT_STEP } else { STEP };
        let (smallest, largest) = self.bounds();
        let size = match (press.key.as_str(), self.dock) {
            // The edge goes where the arrow points.
            ("ArrowLeft", Dock::Side) | ("ArrowUp", Dock::Bottom) => Some(self.size() + step),
            ("ArrowRight", Dock::Side) | ("ArrowDown", Dock::Bottom) => Some(self.size() - step),
            ("Home", _) => Some(smallest),
            ("End", _) => Some(largest),
            ("Enter", _) => None,
            _ => return None,
        };
        // The global shortcuts then leave this key alone.
        event.prevent_default();
        Some(size.map(|size| size.clamp(smallest, largest)))
    }

    /// The dock's width or height, in CSS pixels.
    fn size(&self) -> i32 {
        if self.dock == Dock::Side { self.aside.offset_width() } else { self.aside.offset_height() }
    }

    /// The smallest and largest size that leave the cluster legible.
    fn bounds(&self) -> (i32, i32) {
        let smallest = i32::from(self.dock.smallest());
        let room = match self.dock {
            Dock::Side => self.page.client_width() - MIN_STAGE.0,
            Dock::Bottom => self.aside.parent_element().map_or(0, |main| main.client_height()) - MIN_STAGE.1,
        };
        (smallest, room.clamp(smallest, i32::from(self.dock.largest())))
    }

    /// Returns the size, clamped to the bounds.
    fn resize(&self, size: i32) -> i32 {
        let (smallest, largest) = self.bounds();
        let size = size.clamp(smallest, largest);
        dock_sizes::set(&self.page, self.dock, u16::try_from(size).ok());
        self.set_aria_values(size, (smallest, largest));
        size
    }

    fn set_aria_values(&self, size: i32, (smallest, largest): (i32, i32)) {
        let set = |name: &str, value: i32| self.grip.set_attribute(name, &value.to_string()).ok();
        set("aria-valuemin", smallest);
        set("aria-valuemax", largest);
        set("aria-valuenow", size);
        self.grip.remove_attribute("inert").ok();
    }
}

/// The stage's least width and height, as in the style sheet.
const MIN_STAGE: (i32, i32) = (440, 160);

/// Sets the ARIA values of both handles.
pub fn measure(page: &Element) {
    for (dock, place) in [(Dock::Side, ".side > .grip"), (Dock::Bottom, ".bottom > .grip")] {
        let grip = page.query_selector(place).ok().flatten().and_then(|grip| grip.dyn_into().ok());
        if let Some(edge) = grip.and_then(|grip| Edge::around(grip, dock)) {
            edge.set_aria_values(edge.size(), edge.bounds());
        }
    }
}

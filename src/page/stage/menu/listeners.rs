//! The event listeners that open a context menu: right click, long press, Shift+F10 and the menu key.

use crate::page::common::dom::key_press::{KeyPress, is_in, target};
use crate::page::common::dom::measure::viewport_bounds;
use crate::page::common::dom::query::{find, focused};
use crate::page::common::message::tools::{MenuAnchor, MenuMsg};
use crate::page::common::message::{Msg, Selection};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use raftglass_view::stage::menu_placement::Area;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, Event, MouseEvent, PointerEvent};
use yew::Callback;

const LONG_PRESS_MS: u32 = 500;

/// Maximum finger movement during a long press, in CSS pixels.
const MOVE_TOLERANCE: i32 = 10;

/// The side of the square that a link's menu opens beside, in CSS pixels.
const LINK_ANCHOR_SIZE: f64 = 24.0;

/// A long press in progress: the finger's x and y in the viewport, and the timer that opens the menu.
#[derive(Default)]
struct LongPress(RefCell<Option<(i32, i32, Timeout)>>);

pub fn listen(on: &Callback<Msg>) -> Option<[EventListener; 6]> {
    let window = web_sys::window()?;
    let press = Rc::new(LongPress::default());
    let listener = |name: &'static str, handle: fn(&Event, &Callback<Msg>, &LongPress)| {
        let (on, press) = (on.clone(), press.clone());
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&window, name, options, move |event| handle(event, &on, &press))
    };
    Some([
        listener("contextmenu", |event, on, _| open_by_pointer(event, on)),
        listener("keydown", |event, on, _| open_by_key(event, on)),
        listener("pointerdown", |event, on, press| press.begin(event, on)),
        listener("pointermove", |event, _, press| press.cancel_if_moved(event)),
        listener("pointerup", |_, _, press| press.cancel()),
        listener("pointercancel", |_, _, press| press.cancel()),
    ])
}

impl LongPress {
    fn begin(&self, event: &Event, on: &Callback<Msg>) {
        self.cancel();
        let Some(pointer) =
            event.dyn_ref::<PointerEvent>().filter(|pointer| pointer.pointer_type() == "touch")
        else {
            return;
        };
        let Some(anchor) = event_anchor(event, Some(pointer)) else { return };
        let on = on.clone();
        let open = Timeout::new(LONG_PRESS_MS, move || on.emit(MenuMsg::Open(anchor).into()));
        self.0.replace(Some((pointer.client_x(), pointer.client_y(), open)));
    }

    fn cancel_if_moved(&self, event: &Event) {
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return };
        let distance = |(x, y, _): &(i32, i32, Timeout)| {
            (pointer.client_x() - x).abs().max((pointer.client_y() - y).abs())
        };
        if self.0.borrow().as_ref().map(distance) > Some(MOVE_TOLERANCE) {
            self.cancel();
        }
    }

    fn cancel(&self) {
        self.0.take();
    }
}

fn event_anchor(event: &Event, pointer: Option<&MouseEvent>) -> Option<MenuAnchor> {
    let target = target(event).filter(|target| !is_in(target, "dialog, .menu, .workbench"))?;
    let (subject, element) = super::subject::from_element(&target)?;
    let at = pointer.map(|pointer| (f64::from(pointer.client_x()), f64::from(pointer.client_y())));
    Some(element_anchor(subject, element, at))
}

pub fn selection_anchor(selection: Selection) -> Option<MenuAnchor> {
    Some(element_anchor(selection, find(&selection.selector()?)?, None))
}

/// Returns the position beside which the context menu of `element` opens. A link is a long diagonal line, so
/// its menu opens at the pointer position `at`, or else at its middle.
fn element_anchor(subject: Selection, element: Element, at: Option<(f64, f64)>) -> MenuAnchor {
    let bounds = viewport_bounds(&element);
    let area = if matches!(subject, Selection::Link(..)) {
        let middle = (bounds.x + bounds.width / 2.0, bounds.y + bounds.height / 2.0);
        let (x, y) = at.unwrap_or(middle);
        Area {
            x: x - LINK_ANCHOR_SIZE / 2.0,
            y: y - LINK_ANCHOR_SIZE / 2.0,
            width: LINK_ANCHOR_SIZE,
            height: LINK_ANCHOR_SIZE,
        }
    } else {
        bounds
    };
    let focusable = element.has_attribute("tabindex").then_some(element);
    MenuAnchor { subject, area, opener: focusable.or_else(focused) }
}

fn open_by_pointer(event: &Event, on: &Callback<Msg>) {
    let pointer = event.dyn_ref::<MouseEvent>();
    // With Shift held, let the browser show its own menu.
    if pointer.is_some_and(MouseEvent::shift_key) {
        return;
    }
    if target(event).is_some_and(|target| is_in(&target, ".menu")) {
        event.prevent_default();
    }
    if let Some(anchor) = event_anchor(event, pointer) {
        event.prevent_default();
        on.emit(MenuMsg::Open(anchor).into());
    }
}

fn open_by_key(event: &Event, on: &Callback<Msg>) {
    let Some(press) = KeyPress::without_control(event).filter(|press| !press.repeat) else { return };
    if !(press.key == "ContextMenu" || press.key == "F10" && press.shift) {
        return;
    }
    if let Some(anchor) = event_anchor(event, None) {
        event.prevent_default();
        on.emit(MenuMsg::Open(anchor).into());
    } else if target(event)
        .is_some_and(|target| !is_in(&target, "dialog, .menu, .workbench, input, textarea"))
    {
        event.prevent_default();
        on.emit(MenuMsg::OpenAtSelection.into());
    }
}

/// Closes the open menu on a press outside of it.
pub fn listen_outside(on: &Callback<Msg>) -> Option<EventListener> {
    let (window, on) = (web_sys::window()?, on.clone());
    Some(EventListener::new(&window, "pointerdown", move |event| {
        if target(event).is_none_or(|target| !is_in(&target, ".menu")) {
            on.emit(MenuMsg::Close.into());
        }
    }))
}

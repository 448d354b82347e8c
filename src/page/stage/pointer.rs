//! Pointer input on the stage: a click selects a message, and a drag draws a partition or moves a server to
//! another group.

use crate::page::common::dom::key_press::{is_in, target};
use crate::page::common::dom::measure::{viewport_bounds, zoom};
use crate::page::common::message::timeline::Gesture;
use crate::page::common::message::{MESSAGE_ID, Msg, Selection};
use crate::page::common::widgets::memoized_component::on_event;
use raftglass_sim::MessageId;
use raftglass_view::stage::geometry::{Point, Ring};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::{Callback, MouseEvent, PointerEvent};

/// Distance that the pointer has to move before a press is a drag and no longer a click, in CSS pixels.
const DRAG_THRESHOLD: f64 = 12.0;

thread_local! {
    /// The pointer and the position of a press that may become a drag. The handlers cannot keep it, because
    /// each render replaces them.
    static PRESS: Cell<Option<(i32, Point)>> = const { Cell::new(None) };
}

/// Returns a handler that selects the clicked message.
pub fn on_message_click(on: &Callback<Msg>) -> Callback<MouseEvent> {
    on_event(on, |event: MouseEvent| {
        // With Shift held, the click ends the drawing of a line.
        let target = target(&event).filter(|_| !event.shift_key())?;
        let id = target.closest(&format!("[{MESSAGE_ID}]")).ok()??.get_attribute(MESSAGE_ID)?;
        Some(Msg::Select(Selection::Message(MessageId(id.parse().ok()?))))
    })
}

/// Returns a handler that notes a press. With Shift, the drag starts at once, and
/// draws a line even from a server. The handlers are on the whole stage, because a line may begin on a
/// message in flight.
pub fn on_pointer_down(ring: &Rc<Ring>, on: &Callback<Msg>) -> Callback<PointerEvent> {
    let ring = ring.clone();
    on_event(on, move |event: PointerEvent| {
        PRESS.set(None);
        let is_free = event.button() == 0 && event.is_primary() && !is_in(&target(&event)?, "button");
        let stage = stage_of(&event).filter(|_| is_free)?;
        let at = position(&stage, &event);
        if !event.shift_key() {
            PRESS.set(Some((event.pointer_id(), at)));
            return None;
        }
        // The drag continues outside the stage, and after the pressed element is gone.
        stage.set_pointer_capture(event.pointer_id()).ok();
        event.prevent_default();
        Some(Gesture::Begin(ring.clone(), at, false))
    })
}

/// Returns a handler that continues a drag, or starts one once the pressed pointer has moved far enough.
pub fn on_pointer_move(ring: &Rc<Ring>, on: &Callback<Msg>) -> Callback<PointerEvent> {
    let (ring, on_begin) = (ring.clone(), on.clone());
    on_event(on, move |event: PointerEvent| {
        let stage = stage_of(&event).filter(|_| event.buttons() & 1 == 1)?;
        let at = position(&stage, &event);
        if !stage.has_pointer_capture(event.pointer_id()) {
            let (_, start) = PRESS.get().filter(|(pointer, start)| {
                *pointer == event.pointer_id() && (at.x - start.x).hypot(at.y - start.y) >= DRAG_THRESHOLD
            })?;
            PRESS.set(None);
            stage.set_pointer_capture(event.pointer_id()).ok()?;
            on_begin.emit(Gesture::Begin(ring.clone(), start, true).into());
        }
        Some(Gesture::Move(at))
    })
}

pub fn on_pointer_end(msg: Gesture, on: &Callback<Msg>) -> Callback<PointerEvent> {
    on_event(on, move |event: PointerEvent| {
        PRESS.set(None);
        stage_of(&event)?.has_pointer_capture(event.pointer_id()).then(|| msg.clone())
    })
}

fn stage_of(event: &PointerEvent) -> Option<Element> {
    target(event)?.closest(".stage").ok()?
}

fn position(stage: &Element, event: &PointerEvent) -> Point {
    let bounds = viewport_bounds(stage);
    let zoom = zoom(stage);
    Point {
        x: (f64::from(event.client_x()) - bounds.x) / zoom,
        y: (f64::from(event.client_y()) - bounds.y) / zoom,
    }
}

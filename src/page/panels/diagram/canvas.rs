//! The diagram's canvas: the elements that the painter draws into, and their input handling (click, drag,
//! pinch, wheel, keys).

use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::wheel::WheelInput;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::DiagramMsg;
use crate::page::common::widgets::memoized_component::{Part, on_event};
use raftglass_text::panels::diagram as text;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::{Callback, Html, KeyboardEvent, NodeRef, PointerEvent, html};

/// References to the elements that the painter changes directly, bypassing yew.
#[derive(Clone, PartialEq, Default)]
pub struct NodeRefs {
    /// Container that receives pointer and key events and clips the picture.
    pub field: NodeRef,
    /// The `<svg>`, which is translated to scroll.
    pub picture: NodeRef,
    pub content: NodeRef,
    pub highlight: NodeRef,
    /// The line of the current time, and the shade over the future.
    pub now_marker: NodeRef,
    pub caption: NodeRef,
    /// Container of the lane labels and `field`. The painter sets its height to that of the drawing.
    pub container: NodeRef,
}

#[derive(PartialEq)]
pub struct Canvas {
    pub refs: NodeRefs,
    pub on: Callback<Msg>,
}

impl Part for Canvas {
    fn view(&self) -> Html {
        let Canvas { refs, on } = self;
        let pointers = Rc::new(Pointers::default());
        let listen = |handle: fn(&Pointers, &PointerEvent) -> Option<DiagramMsg>| {
            let pointers = pointers.clone();
            on_event(on, move |event: PointerEvent| handle(&pointers, &event))
        };
        let focus = |focused: bool| on.reform(move |_| DiagramMsg::Focus(focused).into());
        html! {
            <div class="dg-field" ref={refs.field.clone()} role="group" tabindex="0" aria-label={text::DIAGRAM}
                aria-description={text::KEYS}
                onpointerdown={listen(Pointers::on_down)} onpointermove={listen(Pointers::on_move)}
                onpointerup={listen(Pointers::on_up)} onpointercancel={listen(Pointers::on_cancel)}
                onpointerleave={listen(|_, _| Some(DiagramMsg::Hover(None)))} onkeydown={on_event(on, on_key)}
                onfocus={focus(true)} onblur={focus(false)}>
                <svg class="dg-picture" ref={refs.picture.clone()} role="img" aria-label={text::DIAGRAM}>
                    <g ref={refs.content.clone()}></g>
                    <path class="dg-pointed" ref={refs.highlight.clone()} d="" />
                </svg>
                <div class="dg-present" ref={refs.now_marker.clone()}></div>
            </div>
        }
    }
}

/// Maximum pointer movement that still counts as a click, in CSS pixels.
const CLICK_SLOP: f64 = 4.0;

/// The pointers (fingers or the mouse) that are currently pressed.
#[derive(Default)]
struct Pointers {
    /// Id, x and y of each pressed pointer.
    down: RefCell<Vec<(i32, f64, f64)>>,
    /// Distance moved since the first pointer was pressed, in CSS pixels.
    moved: Cell<f64>,
}

impl Pointers {
    /// Returns the distance between the first two pressed pointers and the x of their midpoint, in CSS
    /// pixels. Returns `None` if fewer are pressed.
    fn pinch_span(&self) -> Option<(f64, f64)> {
        match self.down.borrow().as_slice() {
            [(_, x, y), (_, other_x, other_y), ..] => {
                Some(((x - other_x).hypot(y - other_y).max(1.0), (x + other_x) / 2.0))
            }
            _ => None,
        }
    }

    /// Records a pointer's new position and returns its change in x, or `None` if the pointer is not pressed.
    fn move_to(&self, id: i32, x: f64, y: f64) -> Option<f64> {
        let mut down = self.down.borrow_mut();
        let pointer = down.iter_mut().find(|(other, ..)| *other == id)?;
        let (dx, dy) = (x - pointer.1, y - pointer.2);
        (pointer.1, pointer.2) = (x, y);
        self.moved.set(self.moved.get() + dx.hypot(dy));
        Some(dx)
    }

    fn release(&self, event: &PointerEvent) {
        self.down.borrow_mut().retain(|(id, ..)| *id != event.pointer_id());
    }

    fn on_down(&self, event: &PointerEvent) -> Option<DiagramMsg> {
        let (field, x, y) = position(event).filter(|_| event.button() == 0)?;
        // Fails if the pointer is gone already; then there is no drag.
        field.set_pointer_capture(event.pointer_id()).ok();
        if self.down.borrow().is_empty() {
            self.moved.set(0.0);
        }
        self.release(event);
        self.down.borrow_mut().push((event.pointer_id(), x, y));
        None
    }

    /// Handles a pointer move: two pressed pointers zoom, one drags, and an unpressed pointer hovers.
    fn on_move(&self, event: &PointerEvent) -> Option<DiagramMsg> {
        let (_, x, y) = position(event)?;
        let before = self.pinch_span();
        match (self.move_to(event.pointer_id(), x, y), before, self.pinch_span()) {
            (Some(_), Some((old_distance, _)), Some((new_distance, middle))) => {
                Some(zoom(old_distance / new_distance, middle))
            }
            (Some(dx), ..) => (self.moved.get() > CLICK_SLOP && dx != 0.0).then_some(DiagramMsg::Drag(-dx)),
            // Needs no throttling: browsers send one move per frame at most.
            (None, ..) => Some(DiagramMsg::Hover(Some((x, y)))),
        }
    }

    /// Handles a pointer release, which is a click if it was the only pointer and has barely moved.
    fn on_up(&self, event: &PointerEvent) -> Option<DiagramMsg> {
        let only_pointer = self.down.borrow().len() == 1;
        self.release(event);
        let (_, x, y) = position(event)?;
        (only_pointer && self.moved.get() <= CLICK_SLOP).then_some(DiagramMsg::Click(x, y))
    }

    fn on_cancel(&self, event: &PointerEvent) -> Option<DiagramMsg> {
        self.release(event);
        Some(DiagramMsg::Hover(None))
    }
}

/// Returns the diagram's container (`.dg-field`) and the event's x and y in it, in CSS pixels.
/// `current_target` cannot be used, because yew listens at the root of the page.
fn position(event: &PointerEvent) -> Option<(HtmlElement, f64, f64)> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let field: HtmlElement = target.closest(".dg-field").ok()??.dyn_into().ok()?;
    let bounds = field.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()) - bounds.left(), f64::from(event.client_y()) - bounds.top());
    Some((field, x, y))
}

fn on_key(event: KeyboardEvent) -> Option<DiagramMsg> {
    let press = KeyPress::without_control(&event)?;
    let percent = if press.shift { 80 } else { 15 };
    let msg = match press.key.as_str() {
        "ArrowRight" => DiagramMsg::Pan(percent),
        "ArrowLeft" => DiagramMsg::Pan(-percent),
        "ArrowUp" => DiagramMsg::MoveSelection { forward: false },
        "ArrowDown" => DiagramMsg::MoveSelection { forward: true },
        "Enter" => DiagramMsg::GoToSelection,
        "Escape" => DiagramMsg::ClearSelection,
        "+" | "=" => DiagramMsg::Zoom { percent: 80, x: None },
        "-" | "_" => DiagramMsg::Zoom { percent: 125, x: None },
        "0" => DiagramMsg::Fit,
        "Home" => DiagramMsg::GoToStart,
        "End" => DiagramMsg::GoToPresent,
        _ => return None,
    };
    // The page's shortcuts then ignore the key.
    event.prevent_default();
    Some(msg)
}

/// Maps a wheel event to a pan (horizontal, or with Shift held) or a zoom.
pub fn on_wheel(wheel: &WheelInput) -> DiagramMsg {
    if wheel.shift || wheel.delta_x.abs() > wheel.delta_y.abs() {
        return DiagramMsg::Drag(wheel.horizontal_pixels());
    }
    zoom(1.25_f64.powf(wheel.delta_y), wheel.x)
}

fn zoom(factor: f64, x: f64) -> DiagramMsg {
    DiagramMsg::Zoom { percent: (100.0 * factor).round().clamp(50.0, 200.0) as u64, x: Some(x) }
}

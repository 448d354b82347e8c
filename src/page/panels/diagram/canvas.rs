//! The elements that the painter draws into, and their input: click, drag, pinch, wheel and keys.

use crate::page::dom::key_press::KeyPress;
use crate::page::dom::wheel::WheelTurn;
use crate::page::message::Msg;
use crate::page::message::panels::DiagramMsg;
use crate::page::widgets::part::{Part, on_event};
use raftglass_text::diagram as text;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::{Callback, Html, KeyboardEvent, NodeRef, PointerEvent, html};

/// The elements that the painter changes directly, without yew.
#[derive(Clone, PartialEq, Default)]
pub struct NodeRefs {
    /// Takes pointer and key events, and clips the picture.
    pub field: NodeRef,
    /// The `<svg>`, which is translated to scroll.
    pub picture: NodeRef,
    pub content: NodeRef,
    pub highlight: NodeRef,
    /// The line of the current time, and the shade over the future.
    pub present: NodeRef,
    pub caption: NodeRef,
    /// Contains the lane labels and the field; gets the drawing's height.
    pub inside: NodeRef,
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
                onpointerleave={listen(|_, _| Some(DiagramMsg::Point(None)))} onkeydown={on_event(on, on_key)}
                onfocus={focus(true)} onblur={focus(false)}>
                <svg class="dg-picture" ref={refs.picture.clone()} role="img" aria-label={text::DIAGRAM}>
                    <g ref={refs.content.clone()}></g>
                    <path class="dg-pointed" ref={refs.highlight.clone()} d="" />
                </svg>
                <div class="dg-present" ref={refs.present.clone()}></div>
            </div>
        }
    }
}

/// How far a pointer may move and still have clicked, in CSS pixels.
const CLICK_SLOP: f64 = 4.0;

/// The pointers that are down: fingers, or the mouse.
#[derive(Default)]
struct Pointers {
    /// The id, x and y of each.
    down: RefCell<Vec<(i32, f64, f64)>>,
    /// The distance moved since the first one went down.
    moved: Cell<f64>,
}

impl Pointers {
    /// How far apart the first two are, and the middle between them.
    fn spread(&self) -> Option<(f64, f64)> {
        match self.down.borrow().as_slice() {
            [(_, x, y), (_, other_x, other_y), ..] => {
                Some(((x - other_x).hypot(y - other_y).max(1.0), (x + other_x) / 2.0))
            }
            _ => None,
        }
    }

    /// Records a pointer's new position and returns its change in x; `None` if it is not down.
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

    /// Two pointers pinch, one drags, one that is not down hovers.
    fn on_move(&self, event: &PointerEvent) -> Option<DiagramMsg> {
        let (_, x, y) = position(event)?;
        let before = self.spread();
        match (self.move_to(event.pointer_id(), x, y), before, self.spread()) {
            (Some(_), Some((wide, _)), Some((wider, middle))) => Some(zoom(wide / wider, middle)),
            (Some(dx), ..) => (self.moved.get() > CLICK_SLOP && dx != 0.0).then_some(DiagramMsg::Drag(-dx)),
            // Needs no throttling: browsers send one move per frame at most.
            (None, ..) => Some(DiagramMsg::Point(Some((x, y)))),
        }
    }

    /// A single pointer that has not moved has clicked.
    fn on_up(&self, event: &PointerEvent) -> Option<DiagramMsg> {
        let alone = self.down.borrow().len() == 1;
        self.release(event);
        let (_, x, y) = position(event)?;
        (alone && self.moved.get() <= CLICK_SLOP).then_some(DiagramMsg::Press(x, y))
    }

    fn on_cancel(&self, event: &PointerEvent) -> Option<DiagramMsg> {
        self.release(event);
        Some(DiagramMsg::Point(None))
    }
}

/// The field, and the event's position in it. `current_target` is no use: yew listens at the root of the page.
fn position(event: &PointerEvent) -> Option<(HtmlElement, f64, f64)> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let field: HtmlElement = target.closest(".dg-field").ok()??.dyn_into().ok()?;
    let edge = field.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()) - edge.left(), f64::from(event.client_y()) - edge.top());
    Some((field, x, y))
}

fn on_key(event: KeyboardEvent) -> Option<DiagramMsg> {
    let press = KeyPress::plain(&event)?;
    let percent = if press.shift { 80 } else { 15 };
    let msg = match press.key.as_str() {
        "ArrowRight" => DiagramMsg::Pan(percent),
        "ArrowLeft" => DiagramMsg::Pan(-percent),
        "ArrowUp" => DiagramMsg::Walk { onward: false },
        "ArrowDown" => DiagramMsg::Walk { onward: true },
        "Enter" => DiagramMsg::Enter,
        "Escape" => DiagramMsg::Leave,
        "+" | "=" => DiagramMsg::Zoom { percent: 80, x: None },
        "-" | "_" => DiagramMsg::Zoom { percent: 125, x: None },
        "0" => DiagramMsg::Fit,
        "Home" => DiagramMsg::Beginning,
        "End" => DiagramMsg::Present,
        _ => return None,
    };
    // The page's shortcuts then ignore the key.
    event.prevent_default();
    Some(msg)
}

pub fn on_wheel(turn: &WheelTurn) -> DiagramMsg {
    if turn.shift || turn.across.abs() > turn.along.abs() {
        return DiagramMsg::Drag(turn.pixels());
    }
    zoom(1.25_f64.powf(turn.along), turn.x)
}

fn zoom(factor: f64, x: f64) -> DiagramMsg {
    DiagramMsg::Zoom { percent: (100.0 * factor).round().clamp(50.0, 200.0) as u64, x: Some(x) }
}

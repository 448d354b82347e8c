//! Per-frame DOM updates outside yew: the playhead, the veil ahead of it, the slider's ARIA values, the dialog's focus.

use super::PastAccess;
use super::drawing::Drawing;
use crate::page::context::RunState;
use crate::page::dom::measure::SizeObserver;
use crate::page::dom::wheel::{self, WheelTurn};
use crate::page::message::timeline::TimelineMsg;
use gloo_events::EventListener;
use raftglass_text::timeline as text;
use raftglass_view::kit::views;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlDialogElement, HtmlElement};
use yew::NodeRef;

/// The values of `data-tl`: the playhead, the veil ahead of it, and the cover of the band beyond the branch's end.
pub const PLAYHEAD: &str = "playhead";
pub const AHEAD: &str = "ahead";
pub const UNLIVED: &str = "unlived";

#[derive(Default)]
pub struct Painter {
    pub strip: NodeRef,
    pub dialog: NodeRef,
    elements: Option<StripElements>,
    /// As last drawn: the x of the playhead and of the branch's end, and whether it is the past.
    drawn: Option<(i64, i64, bool)>,
    /// `aria-valuenow` and `aria-valuemax` as last set, in milliseconds.
    pub aria_values: Option<(u64, u64)>,
}

struct StripElements {
    strip: Element,
    page: Option<Element>,
    moving: [Element; 3],
    _measured: Option<SizeObserver>,
    _wheel: EventListener,
}

impl Painter {
    pub fn paint(&mut self, run: &RunState, access: &PastAccess, drawing: &Drawing) {
        self.show_dialog();
        self.find(run);
        let Some(elements) = &self.elements else { return };
        let (now, end, past) = (run.session.now(), access.head(run.session).now(), run.session.is_past());
        // Whole pixels: a smaller step is invisible, but would repaint the strip.
        let pixels = |at| drawing.window.x(at, f64::from(drawing.width)).clamp(-20.0, 1e6).round() as i64;
        let drawn = (pixels(now), pixels(end), past);
        if self.drawn.replace(drawn) != Some(drawn) {
            elements.draw(drawn);
        }
        let millis = (now.0 / 1_000, end.0 / 1_000);
        let second = |millis: &(u64, u64)| millis.0 / 1_000;
        let due = !run.playback.playing || self.aria_values.as_ref().map(second) != Some(second(&millis));
        if due && self.aria_values.replace(millis) != Some(millis) {
            let term = views::latest_term(run.session.world());
            elements.set_aria_values(millis, &text::place(now, end, term, past));
        }
    }

    fn find(&mut self, run: &RunState) {
        let strip = self.strip.cast::<Element>();
        let same = |elements: &StripElements| strip.as_ref() == Some(&elements.strip);
        if self.elements.as_ref().is_some_and(same) {
            return;
        }
        (self.elements, self.drawn, self.aria_values) = (None, None, None);
        let Some(strip) = strip else { return };
        let find = |name: &str| strip.query_selector(&format!("[data-tl={name}]")).ok().flatten();
        let (Some(playhead), Some(ahead), Some(unlived)) = (find(PLAYHEAD), find(AHEAD), find(UNLIVED))
        else {
            return;
        };
        let on_resize = run.on.reform(|(width, _)| TimelineMsg::Resize(width).into());
        let on = run.on.clone();
        self.elements = Some(StripElements {
            page: strip.closest(".page").ok().flatten(),
            moving: [playhead, ahead, unlived],
            _measured: SizeObserver::new(&strip, on_resize),
            _wheel: wheel::listen(&strip, move |turn| on.emit(wheel_msg(turn).into())),
            strip,
        });
    }

    fn show_dialog(&self) {
        let dialog = self.dialog.get().and_then(|node| node.dyn_into::<HtmlDialogElement>().ok());
        let Some(dialog) = dialog else { return };
        if !dialog.open() {
            dialog.show_modal().ok();
        }
        // The pressed button may be gone or disabled now: move the focus to what replaced it.
        let focused = dialog.owner_document().and_then(|document| document.active_element());
        let lost = |focused: Element| {
            !dialog.contains(Some(&focused)) || focused.matches(":disabled").unwrap_or_default()
        };
        if focused.is_none_or(lost) {
            let next =
                dialog.query_selector(".tl-actions input, [role=alert] button:last-child").ok().flatten();
            match next.and_then(|next| next.dyn_into::<HtmlElement>().ok()) {
                Some(next) => next.focus().ok(),
                None => dialog.focus().ok(),
            };
        }
    }
}

impl StripElements {
    fn draw(&self, (now, end, past): (i64, i64, bool)) {
        let [playhead, ahead, unlived] = &self.moving;
        let veiled = if past { (end - now).max(0) } else { 0 };
        playhead.set_attribute("transform", &format!("translate({now} 0)")).ok();
        unlived.set_attribute("x", &end.to_string()).ok();
        ahead.set_attribute("x", &now.to_string()).ok();
        ahead.set_attribute("width", &veiled.to_string()).ok();
        if let Some(page) = &self.page {
            let done =
                if past { page.set_attribute("data-past", "") } else { page.remove_attribute("data-past") };
            done.ok();
        }
    }

    fn set_aria_values(&self, (now, end): (u64, u64), words: &str) {
        self.strip.set_attribute("aria-valuemax", &end.to_string()).ok();
        self.strip.set_attribute("aria-valuenow", &now.to_string()).ok();
        self.strip.set_attribute("aria-valuetext", words).ok();
    }
}

/// The wheel seeks; with Ctrl it zooms.
fn wheel_msg(turn: &WheelTurn) -> TimelineMsg {
    let turned = turn.across + turn.along;
    if turn.ctrl {
        TimelineMsg::Zoom { percent: if turned > 0.0 { 125 } else { 80 }, x: Some(turn.x) }
    } else {
        TimelineMsg::Wheel(turned)
    }
}

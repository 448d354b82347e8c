//! Per-frame DOM updates of the timeline that bypass yew: the playhead, the shading ahead of it, the slider's
//! ARIA values, and the dialog's focus.

use super::PastAccess;
use super::drawing::Drawing;
use crate::page::common::dom::measure::SizeObserver;
use crate::page::common::dom::query::{focused, set_style};
use crate::page::common::dom::wheel::{self, WheelInput};
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::run_state::RunState;
use gloo_events::EventListener;
use raftglass_raft::Term;
use raftglass_text::timeline as text;
use raftglass_view::common::views;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlDialogElement, HtmlElement};
use yew::NodeRef;

/// Attribute that marks the branches dialog as opened by the page.
const SHOWN_ATTRIBUTE: &str = "data-shown";

/// Value of the `data-tl` attribute that identifies the timeline's playhead element.
pub const PLAYHEAD: &str = "playhead";
/// Value of the `data-tl` attribute that identifies the shading between the playhead and the end of the
/// branch.
pub const AHEAD: &str = "ahead";
/// Value of the `data-tl` attribute that identifies the rectangle covering the band of terms beyond the end
/// of the branch.
pub const BEYOND_END: &str = "unlived";

#[derive(Default)]
pub struct Painter {
    pub strip: NodeRef,
    pub dialog: NodeRef,
    elements: Option<StripElements>,
    /// Last drawn x of the playhead and of the branch's end, in CSS pixels, and whether the past was shown.
    drawn: Option<(i64, i64, bool)>,
    /// `aria-valuenow` and `aria-valuemax` as last set, in milliseconds of virtual time, and the term in
    /// `aria-valuetext`.
    pub aria_values: Option<((u64, u64), Term)>,
}

struct StripElements {
    strip: Element,
    page: Option<Element>,
    moving: [Element; 3],
    _size_observer: Option<SizeObserver>,
    _wheel: EventListener,
}

impl Painter {
    pub fn paint(&mut self, run: &RunState, access: &PastAccess, drawing: &Drawing) {
        self.show_dialog();
        self.attach(run);
        let Some(elements) = &self.elements else { return };
        let (now, end, past) = (run.session.now(), access.head(run.session).now(), run.session.is_past());
        // Whole pixels keep the edges sharp.
        let pixels = |at| drawing.window.x(at, f64::from(drawing.width)).clamp(-20.0, 1e6).round() as i64;
        let drawn = (pixels(now), pixels(end), past);
        if self.drawn.replace(drawn) != Some(drawn) {
            elements.draw(drawn);
        }
        let millis = (now.0 / 1_000, end.0 / 1_000);
        let term = views::latest_term(run.session.world());
        let second = self.aria_values.map(|((position, _), _)| position / 1_000);
        let due = !run.playback.playing || second != Some(millis.0 / 1_000);
        if due && self.aria_values.replace((millis, term)) != Some((millis, term)) {
            elements.set_aria_values(millis, &text::place(now, end, term, past));
        }
    }

    /// Looks up the seek bar's elements and attaches their listeners, if yew has replaced them.
    fn attach(&mut self, run: &RunState) {
        let strip = self.strip.cast::<Element>();
        let same = |elements: &StripElements| strip.as_ref() == Some(&elements.strip);
        if self.elements.as_ref().is_some_and(same) {
            return;
        }
        (self.elements, self.drawn, self.aria_values) = (None, None, None);
        let Some(strip) = strip else { return };
        let find = |name: &str| strip.query_selector(&format!("[data-tl={name}]")).ok().flatten();
        let (Some(playhead), Some(ahead), Some(beyond_end)) = (find(PLAYHEAD), find(AHEAD), find(BEYOND_END))
        else {
            return;
        };
        let on_resize = run.on.reform(|(width, _)| TimelineMsg::Resize(width).into());
        let on = run.on.clone();
        self.elements = Some(StripElements {
            page: strip.closest(".page").ok().flatten(),
            moving: [playhead, ahead, beyond_end],
            _size_observer: SizeObserver::new(&strip, on_resize),
            _wheel: wheel::listen(&strip, move |wheel_turn| on.emit(wheel_msg(wheel_turn).into())),
            strip,
        });
    }

    /// Opens the branches dialog once it is rendered, and keeps the focus inside it.
    fn show_dialog(&self) {
        let Some(dialog) = self.dialog.cast::<HtmlDialogElement>() else { return };
        // The browser reports Escape a frame late, so a closed dialog must not be opened again.
        if !dialog.has_attribute(SHOWN_ATTRIBUTE) {
            dialog.set_attribute(SHOWN_ATTRIBUTE, "").ok();
            dialog.show_modal().ok();
        }
        if !dialog.open() {
            return;
        }
        // The pressed button may be gone or disabled now: move the focus to what replaced it.
        let lost = |focused: Element| {
            !dialog.contains(Some(&focused)) || focused.matches(":disabled").unwrap_or_default()
        };
        if focused().is_none_or(lost) {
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
        let [playhead, ahead, beyond_end] = &self.moving;
        for (layer, x) in [(playhead, now), (beyond_end, end)] {
            set_style(layer, "transform", &format!("translate({x}px)"));
        }
        if past {
            ahead.set_attribute("x", &now.to_string()).ok();
            ahead.set_attribute("width", &(end - now).max(0).to_string()).ok();
        } else {
            ahead.remove_attribute("width").ok();
        }
        if let Some(page) = &self.page {
            page.toggle_attribute_with_force("data-past", past).ok();
        }
    }

    fn set_aria_values(&self, (now, end): (u64, u64), value_text: &str) {
        self.strip.set_attribute("aria-valuemax", &end.to_string()).ok();
        self.strip.set_attribute("aria-valuenow", &now.to_string()).ok();
        self.strip.set_attribute("aria-valuetext", value_text).ok();
    }
}

/// Maps a wheel event to a seek, or to a zoom if Ctrl is held.
fn wheel_msg(wheel_turn: &WheelInput) -> TimelineMsg {
    let notches = wheel_turn.delta_x + wheel_turn.delta_y;
    if wheel_turn.ctrl {
        TimelineMsg::Zoom { percent: if notches > 0.0 { 125 } else { 80 }, x: Some(wheel_turn.x) }
    } else {
        TimelineMsg::Wheel(notches)
    }
}

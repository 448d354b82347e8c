//! Automatic height of an embedded frame: requests the preferred height from hosts that support resizing.
//!
//! The base height depends on the frame's width and on its panels. If a task's text needs more, the frame grows, but
//! only while that moves nothing unexpectedly. It does not shrink again until its base height or width changes.

use super::channel::Channel;
use crate::page::common::dom::js::object;
use crate::page::common::dom::measure::{SCENE, SCENE_FRAME, SizeObserver, scene_overflow};
use crate::page::common::dom::query::{find, set_style};
use crate::page::common::screen::Screen;
use crate::page::embedding::attention;
use raftglass_embed::{Dock, Panel};
use serde::Serialize;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Window;
use yew::Callback;

/// Minimum iframe width at which the side dock is beside the stage, in CSS pixels. Must match
/// `www/styles/app/layout.css`.
const WIDE_LAYOUT_MIN_WIDTH: f64 = 720.0;

/// Minimum height at which a narrow frame shows its docks, in CSS pixels. Must match
/// `www/styles/embedding/figure.css`.
const NARROW_PANELS_MIN_HEIGHT: f64 = 800.0;

/// The height that a dock below the stage adds, in CSS pixels.
const DOCK_HEIGHT: f64 = 240.0;

/// Maximum number of buttons that a playable figure shows at its base height.
const MAX_BUTTONS_IN_SIGHT: usize = 3;

/// The height that the header and a short text with its buttons need beside the log view, in CSS pixels.
const MIN_TEXT_HEIGHT: u32 = 176;

/// Returns the height of a figure of this width, in CSS pixels. Must match `www/embedding/fit.js`.
fn figure_height(width: f64, is_playable: bool) -> f64 {
    if width < 590.0 && !is_playable { 700.0 } else { (width * 0.46).clamp(580.0, 1_200.0).round() }
}

#[derive(Default)]
pub struct AutoHeight {
    observers: Vec<SizeObserver>,
    /// The number of a playable figure's buttons; shared with the observers.
    buttons: Rc<Cell<usize>>,
}

thread_local! {
    /// The width and base height for which the last height was requested. It outlasts the open run.
    static BASE_SIZE: Cell<(f64, u32)> = const { Cell::new((0.0, 0)) };
}

#[derive(Serialize)]
struct Size {
    height: u32,
}

impl AutoHeight {
    /// Observes the size of the stage, and requests a new iframe height from the host page
    /// whenever the preferred one changes. Does nothing until the cluster is rendered. `buttons` is the number
    /// of a playable figure's buttons.
    pub fn watch(&mut self, channel: &Rc<Channel>, buttons: usize) {
        self.buttons.set(buttons);
        if !self.observers.is_empty() {
            return;
        }
        let Some(window) = web_sys::window() else { return };
        let (channel, buttons) = (channel.clone(), self.buttons.clone());
        let update = Callback::from(move |()| request_height(&channel, &window, buttons.get()));
        let observe = |selector| SizeObserver::new(&find(selector)?, update.reform(|_| ()));
        self.observers = [SCENE, SCENE_FRAME, ".figure-bar"].into_iter().filter_map(observe).collect();
        attention::on_change(update);
    }
}

/// Requests a new iframe height from the host page, unless it is unchanged.
fn request_height(channel: &Channel, window: &Window, buttons: usize) {
    let Some(width) = window.inner_width().ok().and_then(|width| width.as_f64()) else { return };
    let is_narrow = width < WIDE_LAYOUT_MIN_WIDTH;
    let screen = Screen::current();
    let front = |dock| screen.panels?.front(dock);
    let (bottom, side) = (front(Dock::Bottom), front(Dock::Side));
    // The logs are on the stage, so a dock with them in front is closed.
    let below =
        u8::from(bottom.is_some_and(|panel| panel != Panel::Logs)) + u8::from(is_narrow && side.is_some());
    let mut requested = figure_height(width, screen.has_only_buttons()) + DOCK_HEIGHT * f64::from(below);
    if is_narrow && (bottom.is_some() || side.is_some()) {
        requested = requested.max(NARROW_PANELS_MIN_HEIGHT);
    }
    // The cast is safe after clamping: no frame is that high.
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    let base = requested.clamp(0.0, 10_000.0) as u32;
    let Some(page) = find("#app .page") else { return };
    let mut requested = channel.height.get().unwrap_or(base);
    if BASE_SIZE.replace((width, base)) != (width, base) {
        requested = base;
        set_style(&page, "--base-height", "");
        page.remove_attribute("data-grown").ok();
    } else {
        // A host with a fixed height has ignored the last request.
        let height = window.inner_height().ok().and_then(|height| height.as_f64()).unwrap_or_default();
        let is_resizable = (height - f64::from(requested)).abs() <= 1.0;
        let needed = if screen.has_only_buttons() {
            page.scroll_height().unsigned_abs()
        } else {
            base + scene_overflow()
        };
        // A figure with many buttons or rows cannot wait for a press, because a button would be out of view.
        let has_many_rows =
            find(".board").is_some_and(|table| table.client_height().unsigned_abs() + MIN_TEXT_HEIGHT > base);
        let may_grow = attention::may_grow() || buttons > MAX_BUTTONS_IN_SIGHT || has_many_rows;
        let must_grow = needed > requested + 1 && is_resizable;
        page.toggle_attribute_with_force("data-will-grow", must_grow && !may_grow).ok();
        if must_grow && may_grow {
            requested = needed;
            set_style(&page, "--base-height", &format!("{base}px"));
            page.set_attribute("data-grown", if width > f64::from(base) { "wide" } else { "upright" }).ok();
        }
    }
    if channel.height.replace(Some(requested)) != Some(requested) {
        send_height(channel);
    }
}

/// Sends the host page the last requested iframe height, if there is one.
pub fn send_height(channel: &Channel) {
    if let (Some(height), Some(window)) = (channel.height.get(), web_sys::window()) {
        channel.emit("resize", &Size { height });
        send_to_other_hosts(channel, &window, height);
    }
}

/// Sends the resize messages of Embedly and Canvas, for hosts without `embed.js`.
fn send_to_other_hosts(channel: &Channel, window: &Window, height: u32) {
    let url = window.location().href().unwrap_or_default();
    let embedly =
        object(&[("src", url.into()), ("context", "iframe.resize".into()), ("height", height.into())]);
    if let Ok(text) = js_sys::JSON::stringify(&embedly) {
        channel.post(&text);
    }
    channel.post(&object(&[("subject", "lti.frameResize".into()), ("height", height.into())]));
}

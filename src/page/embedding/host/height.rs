//! Automatic height of an embedded frame: requests the preferred height from hosts that support resizing.
//!
//! The base height depends on the frame's width and on its panels. If a task's text needs more, the frame grows, but
//! only while that moves nothing unexpectedly. It does not shrink again until its base height or width changes.

use super::channel::{Channel, object};
use crate::page::common::dom::measure::{SCENE, SCENE_FRAME, SizeObserver, scene_overflow};
use crate::page::common::dom::query::{find, set_style};
use crate::page::embedding::attention;
use serde::Serialize;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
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

/// Returns the height of a figure of this width, in CSS pixels. Must match `www/embedding/fit.js`.
fn figure_height(width: f64, is_playable: bool) -> f64 {
    if width < 590.0 && !is_playable { 700.0 } else { (width * 0.46).clamp(580.0, 1_200.0).round() }
}

#[derive(Default)]
pub struct AutoHeight(Vec<SizeObserver>);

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
    /// whenever the preferred one changes. Does nothing until the cluster is rendered.
    pub fn watch(&mut self, channel: &Rc<Channel>) {
        if !self.0.is_empty() {
            return;
        }
        let Some(window) = web_sys::window() else { return };
        let channel = channel.clone();
        let update = Callback::from(move |()| request_height(&channel, &window));
        let observe = |selector| SizeObserver::new(&find(selector)?, update.reform(|_| ()));
        self.0 = [SCENE, SCENE_FRAME, ".figure-bar"].into_iter().filter_map(observe).collect();
        attention::on_change(update);
    }
}

/// Requests a new iframe height from the host page, unless it is unchanged.
fn request_height(channel: &Channel, window: &Window) {
    let Some(width) = window.inner_width().ok().and_then(|width| width.as_f64()) else { return };
    let is_narrow = width < WIDE_LAYOUT_MIN_WIDTH;
    let docks = [(".page .bottom:not(.shows-logs)", true), (".page .side", is_narrow)];
    let below = docks.iter().filter(|(dock, is_below)| *is_below && find(dock).is_some()).count();
    let figure_bar = find(".playable:not(.with-panels) > .figure-bar");
    let mut requested = figure_height(width, figure_bar.is_some()) + DOCK_HEIGHT * below as f64;
    if is_narrow && find(".page .dock").is_some() {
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
        let needed = match figure_bar {
            Some(_) => page.scroll_height().unsigned_abs(),
            None => base + scene_overflow(),
        };
        // A figure with many buttons cannot wait for a press, because some of them would be out of view.
        let may_grow = attention::may_grow() || find(".verbs > :nth-child(4)").is_some();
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
    let field = |text: &str| JsValue::from_str(text);
    let embedly = object(&[
        ("src", field(&url)),
        ("context", field("iframe.resize")),
        ("height", JsValue::from(height)),
    ]);
    if let Ok(text) = js_sys::JSON::stringify(&embedly) {
        channel.post(&text);
    }
    channel.post(&object(&[("subject", field("lti.frameResize")), ("height", JsValue::from(height))]));
}

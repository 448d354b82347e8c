//! Automatic height of an embedded frame: requests the preferred height from hosts that support resizing.
//!
//! The height depends only on the frame's width and on its panels, so that it is the same at every step.

use super::channel::{Channel, object};
use crate::page::common::dom::measure::SizeObserver;
use crate::page::common::dom::query::find;
use serde::Serialize;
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
fn figure_height(width: f64) -> f64 {
    if width < 590.0 { 700.0 } else { (width * 0.46).clamp(580.0, 1_200.0).round() }
}

#[derive(Default)]
pub struct AutoHeight(Option<SizeObserver>);

#[derive(Serialize)]
struct Size {
    height: u32,
}

impl AutoHeight {
    /// Observes the size of the stage, and requests a new iframe height from the host page
    /// whenever the preferred one changes. Does nothing until the cluster is rendered.
    pub fn watch(&mut self, channel: &Rc<Channel>) {
        if self.0.is_some() {
            return;
        }
        let Some(window) = web_sys::window() else { return };
        let stage = find(".page > main");
        let channel = channel.clone();
        let on_resize = Callback::from(move |_| request_height(&channel, &window));
        self.0 = stage.and_then(|stage| SizeObserver::new(&stage, on_resize));
    }
}

/// Requests a new iframe height from the host page, unless it is unchanged.
fn request_height(channel: &Channel, window: &Window) {
    let Some(width) = window.inner_width().ok().and_then(|width| width.as_f64()) else { return };
    let is_narrow = width < WIDE_LAYOUT_MIN_WIDTH;
    let docks = [(".page .bottom:not(.shows-logs)", true), (".page .side", is_narrow)];
    let below = docks.iter().filter(|(dock, is_below)| *is_below && find(dock).is_some()).count();
    let mut requested = figure_height(width) + DOCK_HEIGHT * below as f64;
    if is_narrow && find(".page .dock").is_some() {
        requested = requested.max(NARROW_PANELS_MIN_HEIGHT);
    }
    // The cast is safe after clamping: no frame is that high.
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    let requested = requested.clamp(0.0, 10_000.0) as u32;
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

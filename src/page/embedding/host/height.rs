//! Automatic height of an embedded frame: requests the preferred height from hosts that support resizing.
//!
//! The height of a figure depends only on its width, so that it is the same at every step.
//!
//! With panels, the stage (the drawing of the cluster) fills the space that the other parts leave. The requested
//! height is then the current one, with the stage's height replaced by the preferred height for its width. Once
//! the host grants it, no further request follows.

use super::channel::{Channel, object};
use crate::page::common::dom::measure::SizeObserver;
use crate::page::common::dom::query::find;
use serde::Serialize;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::Window;
use yew::Callback;

/// Minimum iframe width at which panels are beside the cluster, in CSS pixels. Must match
/// `www/styles/embedding/layout.css`.
const WIDE_LAYOUT_MIN_WIDTH: f64 = 720.0;
/// Minimum iframe height at which panels are beside the cluster, in CSS pixels. Must match
/// `www/styles/embedding/layout.css`.
const WIDE_LAYOUT_MIN_HEIGHT: f64 = 520.0;

/// Minimum height at which a narrow frame shows panels, if they are needed, in CSS pixels. Must match
/// `www/styles/embedding/small-frame.css`.
const NARROW_PANELS_MIN_HEIGHT: f64 = 800.0;

/// Returns the height of a figure of this width, in CSS pixels. Must match `www/embedding/fit.js`.
fn figure_height(width: f64) -> f64 {
    if width < 590.0 { 700.0 } else { (width * 0.46).clamp(580.0, 1_200.0).round() }
}

/// Returns the preferred height of the cluster's drawing, in CSS pixels: a clamped fraction of its width. An
/// 800-pixel-wide page is then 580 pixels high in total.
fn preferred_stage_height(stage_width: f64, page_width: f64) -> f64 {
    if page_width < WIDE_LAYOUT_MIN_WIDTH {
        (stage_width * 0.9).clamp(260.0, 400.0)
    } else {
        (stage_width * 0.525).clamp(260.0, 520.0)
    }
}

#[derive(Default)]
pub struct AutoHeight(Option<SizeObserver>);

#[derive(Serialize)]
struct Size {
    height: u32,
}

impl AutoHeight {
    /// Observes the size of the cluster's drawing, and requests a new iframe height from the host page
    /// whenever the preferred one changes. Does nothing until the cluster is rendered.
    pub fn watch(&mut self, channel: &Rc<Channel>) {
        if self.0.is_some() {
            return;
        }
        let Some(window) = web_sys::window() else { return };
        let stage = find(".page .stage");
        let channel = channel.clone();
        let on_resize = Callback::from(move |size| request_height(&channel, &window, size));
        self.0 = stage.and_then(|stage| SizeObserver::new(&stage, on_resize));
    }
}

/// Requests a new iframe height from the host page, unless it is unchanged, given the size of the cluster's
/// drawing in CSS pixels.
fn request_height(channel: &Channel, window: &Window, (width, height): (f64, f64)) {
    let length = |length: Result<JsValue, JsValue>| length.ok().and_then(|length| length.as_f64());
    let (Some(frame_width), Some(frame_height)) =
        (length(window.inner_width()), length(window.inner_height()))
    else {
        return;
    };
    let requested = if find(".page.with-panels").is_some() {
        // A lower frame would get a layout without the panels.
        let min_height = if frame_width < WIDE_LAYOUT_MIN_WIDTH {
            find(".page .dock").map_or(0.0, |_| NARROW_PANELS_MIN_HEIGHT)
        } else {
            WIDE_LAYOUT_MIN_HEIGHT
        };
        (frame_height - height + preferred_stage_height(width, frame_width)).round().max(min_height)
    } else {
        figure_height(frame_width)
    };
    // The cast is safe after clamping: no frame is that high.
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    let requested = requested.clamp(0.0, 10_000.0) as u32;
    if height > 0.0 && channel.height.replace(Some(requested)) != Some(requested) {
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

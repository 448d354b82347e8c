//! Automatic height of an embedded frame: the one that it would like to have, for hosts that give it.
//!
//! The stage takes what the other parts leave. So the height that is asked for is the one that there is, with the stage as
//! high as is good for its width: when it is given, nothing more is asked for.

use super::channel::{Channel, object};
use crate::page::dom::measure::SizeObserver;
use serde::Serialize;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::Window;
use yew::Callback;

/// From this width and height on panels stand beside the stage, in CSS pixels; as in `www/frame.css`.
const WIDE: f64 = 720.0;
const HIGH: f64 = 520.0;

/// From this height on a narrow frame has panels, where they are wanted; as in `www/later.css`.
const WITH_PANELS: f64 = 800.0;

/// Matches if panels are needed: a lesson speaks of the logs, and a host may name panels.
const WANT_PANELS: &str = ".page.embed:is(.with-panels, :has(.lesson-card:not(.practice))) .dock";

/// How high a stage is, of its width, and between which heights. At 800 pixels that makes 580 for all of the page.
fn good_height(stage: f64, page: f64) -> f64 {
    if page < WIDE { (stage * 0.9).clamp(260.0, 400.0) } else { (stage * 0.525).clamp(260.0, 520.0) }
}

#[derive(Default)]
pub struct Height(Option<SizeObserver>);

#[derive(Serialize)]
struct Size {
    height: u32,
}

impl Height {
    /// Asks for another height whenever another one is good for the stage, from the moment on in which there is one.
    pub fn watch(&mut self, channel: &Rc<Channel>) {
        if self.0.is_some() {
            return;
        }
        let Some(window) = web_sys::window() else { return };
        let stage =
            window.document().and_then(|page| page.query_selector(".page.embed .stage").ok().flatten());
        let channel = channel.clone();
        let ask = Callback::from(move |size| ask(&channel, &window, size));
        self.0 = stage.and_then(|stage| SizeObserver::new(&stage, ask));
    }
}

/// Asks for another height, if another one is good for a stage of this size.
fn ask(channel: &Channel, window: &Window, (width, height): (f64, f64)) {
    let length = |length: Result<JsValue, JsValue>| length.ok().and_then(|length| length.as_f64());
    let (Some(across), Some(down)) = (length(window.inner_width()), length(window.inner_height())) else {
        return;
    };
    // A narrow frame has room for panels only while it is higher than is good for it: without them it asks for the same height,
    // however it came to be narrow. In a wide one, a lower height would have another layout, which would ask for a higher one again.
    let wants_panels =
        || window.document()?.query_selector(WANT_PANELS).ok().flatten().map(|_| (0.0, WITH_PANELS));
    let (panels, least) = if across < WIDE {
        wants_panels().unwrap_or_else(|| (height_of_panels(window), 0.0))
    } else {
        (0.0, HIGH)
    };
    let wished = (down - height - panels + good_height(width, across)).round().max(least);
    // No frame is that high.
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    let wished = wished.clamp(0.0, 10_000.0) as u32;
    if height > 0.0 && channel.height.replace(Some(wished)) != Some(wished) {
        send_height(channel);
    }
}

/// Sends the last requested height, if there is one.
pub fn send_height(channel: &Channel) {
    if let (Some(height), Some(window)) = (channel.height.get(), web_sys::window()) {
        channel.emit("resize", &Size { height });
        send_to_other_hosts(channel, &window, height);
    }
}

fn height_of_panels(window: &Window) -> f64 {
    let panel = |dock: &str| {
        let panel = window.document()?.query_selector(&format!(".page.embed .dock.{dock}")).ok()??;
        Some(panel.get_bounding_client_rect().height())
    };
    ["side", "bottom"].into_iter().filter_map(panel).sum()
}

/// The resize messages of Embedly and Canvas, for hosts without `embed.js`.
fn send_to_other_hosts(channel: &Channel, window: &Window, height: u32) {
    let address = window.location().href().unwrap_or_default();
    let field = |text: &str| JsValue::from_str(text);
    let embedly = object(&[
        ("src", field(&address)),
        ("context", field("iframe.resize")),
        ("height", JsValue::from(height)),
    ]);
    if let Ok(text) = js_sys::JSON::stringify(&embedly) {
        channel.post(&text);
    }
    channel.post(&object(&[("subject", field("lti.frameResize")), ("height", JsValue::from(height))]));
}

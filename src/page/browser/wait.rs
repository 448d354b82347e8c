//! Wall time, sleeping, and waiting for an animation frame.

use gloo_timers::future::TimeoutFuture;
use js_sys::{Function, Promise};
use wasm_bindgen_futures::JsFuture;

/// Wall time in milliseconds, as all tabs of the browser read it.
#[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
pub(super) fn now() -> u64 {
    js_sys::Date::now() as u64
}

/// Sleeps at least this long.
pub(super) async fn milliseconds(milliseconds: u32) {
    TimeoutFuture::new(milliseconds).await;
}

/// Yields to the browser's event loop.
pub async fn pause() {
    milliseconds(0).await;
}

/// Waits for the next animation frame; a hidden tab has none.
pub(super) async fn frame() {
    let (Some((drawn, draw)), Some(window)) = (promise(), web_sys::window()) else { return };
    if window.request_animation_frame(&draw).is_ok() {
        let _ = JsFuture::from(drawn).await;
    }
}

/// Waits until what was changed now is drawn.
pub async fn drawn() {
    frame().await;
    pause().await;
}

/// A promise and the function that resolves it.
pub(super) fn promise() -> Option<(Promise, Function)> {
    let mut resolver = None;
    let promise = Promise::new(&mut |resolve, _| resolver = Some(resolve));
    Some((promise, resolver?))
}

//! Waits for the event loop or for an animation frame.

use gloo_timers::future::TimeoutFuture;
use js_sys::{Function, Promise};
use wasm_bindgen_futures::JsFuture;

/// Yields to the browser's event loop.
pub async fn yield_now() {
    TimeoutFuture::new(0).await;
}

/// Waits for the next animation frame; a hidden tab has none.
pub(super) async fn next_frame() {
    let (Some((frame, resolve)), Some(window)) = (promise(), web_sys::window()) else { return };
    if window.request_animation_frame(&resolve).is_ok() {
        let _ = JsFuture::from(frame).await;
    }
}

/// Waits until the browser has painted the pending DOM changes.
pub async fn wait_for_paint() {
    next_frame().await;
    yield_now().await;
}

/// Returns a new promise and the function that resolves it.
pub(super) fn promise() -> Option<(Promise, Function)> {
    let mut resolver = None;
    let promise = Promise::new(&mut |resolve, _| resolver = Some(resolve));
    Some((promise, resolver?))
}

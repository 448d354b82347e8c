//! Waits for the browser. No test waits for a fixed time.

use js_sys::{Date, Promise};
use wasm_bindgen_futures::JsFuture;

/// Only a test that fails waits this long.
const PATIENCE_MS: f64 = 60_000.0;

/// Waits for `count` animation frames. A callback that was requested before has run by then.
pub async fn frames(count: usize) {
    for _ in 0..count {
        let frame = Promise::new(&mut |resolve, _| {
            web_sys::window().unwrap().request_animation_frame(&resolve).unwrap();
        });
        JsFuture::from(frame).await.unwrap();
    }
}

/// Checks `condition` once in each frame until it holds.
pub async fn until(description: &str, mut condition: impl FnMut() -> bool) {
    let deadline = Date::now() + PATIENCE_MS;
    while !condition() {
        assert!(Date::now() < deadline, "waited a minute for {description}");
        frames(1).await;
    }
}

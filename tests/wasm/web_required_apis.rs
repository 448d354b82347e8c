//! Tests that the browser provides the APIs on which the page depends.

use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn local_storage_round_trips() {
    let storage = web_sys::window().unwrap().local_storage().unwrap().unwrap();
    storage.set_item("web_platform", "term 3 · vote S2").unwrap();
    assert_eq!(storage.get_item("web_platform").unwrap().as_deref(), Some("term 3 · vote S2"));
    storage.remove_item("web_platform").unwrap();
    assert_eq!(storage.get_item("web_platform").unwrap(), None);
}

#[wasm_bindgen_test]
async fn animation_frame_timestamps_increase() {
    let (first, second) = (animation_frame().await, animation_frame().await);
    assert!(second > first, "{second} ms came after {first} ms");
}

#[wasm_bindgen_test]
fn two_seeds_differ() {
    let seed = || getrandom::u64().unwrap();
    assert_ne!(seed(), seed());
}

/// Waits for the next animation frame, and returns its timestamp in milliseconds.
async fn animation_frame() -> f64 {
    let frame = js_sys::Promise::new(&mut |resolve, _| {
        web_sys::window().unwrap().request_animation_frame(&resolve).unwrap();
    });
    JsFuture::from(frame).await.unwrap().as_f64().unwrap()
}

//! Observes an element's size (`ResizeObserver`), and the spacer of a virtual list.

use wasm_bindgen::JsCast as _;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::{Callback, Html, html};

/// Observes until it is dropped.
pub struct SizeObserver {
    observer: ResizeObserver,
    _closure: Closure<dyn FnMut()>,
}

impl SizeObserver {
    /// Tells the width and height of the element's inside in whole CSS pixels, now and after each change. A part of a pixel
    /// is left out: a drawing of that size is never made smaller, and its letters with it.
    pub fn new(element: &Element, tell: Callback<(f64, f64)>) -> Option<SizeObserver> {
        let watched = element.clone();
        let closure = Closure::<dyn FnMut()>::new(move || {
            let outside = watched.get_bounding_client_rect();
            let width = f64::from(watched.client_width()).min(outside.width().floor());
            tell.emit((width, f64::from(watched.client_height()).min(outside.height().floor())));
        });
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(SizeObserver { observer, _closure: closure })
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// A spacer for the rows of a virtual list that are not rendered.
pub fn room(height: f64) -> Html {
    html! { <svg class="room" width="1" height={height.to_string()} aria-hidden="true" /> }
}

//! Observes an element's size (`ResizeObserver`), and the spacer of a virtual list.

use super::query::find;
use wasm_bindgen::JsCast as _;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::{Callback, Html, html};

pub const SCENE_FRAME: &str = "#app .page > main";
pub const SCENE: &str = "#app .page > main > .scene";

/// A `ResizeObserver` that disconnects when dropped.
pub struct SizeObserver {
    observer: ResizeObserver,
    _closure: Closure<dyn FnMut()>,
}

impl SizeObserver {
    /// Calls `on_resize` with the element's inner width and height in CSS pixels, initially and after each
    /// change. The values are rounded down, so that a drawing of that size and its text are never scaled
    /// down.
    pub fn new(element: &Element, on_resize: Callback<(f64, f64)>) -> Option<SizeObserver> {
        let observed = element.clone();
        let closure = Closure::<dyn FnMut()>::new(move || {
            let bounds = observed.get_bounding_client_rect();
            let width = f64::from(observed.client_width()).min(bounds.width().floor());
            on_resize.emit((width, f64::from(observed.client_height()).min(bounds.height().floor())));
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

/// Returns the factor by which CSS `zoom` enlarges an element, as it does on a projector.
pub fn zoom(element: &Element) -> f64 {
    js_sys::Reflect::get(element, &"currentCSSZoom".into()).ok().and_then(|zoom| zoom.as_f64()).unwrap_or(1.0)
}

/// Returns the height by which a task's text makes the scene higher than its frame, in CSS pixels of the page.
pub fn scene_overflow() -> u32 {
    let height = |selector| find(selector).map_or(0.0, |element| element.get_bounding_client_rect().height());
    (height(SCENE) - height(SCENE_FRAME)).round() as u32
}

/// Renders a spacer of `height` CSS pixels for the rows of a virtually scrolled list that are not rendered.
pub fn spacer(height: f64) -> Html {
    html! { <svg class="room" width="1" height={height.to_string()} aria-hidden="true" /> }
}

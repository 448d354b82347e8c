//! Observes an element's size (`ResizeObserver`), and the spacer of a virtual list.

use super::query::find;
use raftglass_view::stage::menu_placement::Area;
use wasm_bindgen::JsCast as _;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver, window};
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

/// Returns the ancestor that CSS `zoom` may enlarge: see `embedding/figure.css`.
fn zoomable_ancestor(element: &Element) -> Option<HtmlElement> {
    element.closest(SCENE_FRAME).ok()??.dyn_into().ok()
}

/// Returns the factor by which CSS `zoom` enlarges an element, as it does on a projector. WebKit lacks
/// `currentCSSZoom`.
pub fn zoom(element: &Element) -> f64 {
    let style = zoomable_ancestor(element).and_then(|frame| window()?.get_computed_style(&frame).ok()?);
    let value = style.and_then(|style| style.get_property_value("zoom").ok());
    value.map(|value| js_sys::parse_float(&value)).filter(|zoom| *zoom > 0.0).unwrap_or(1.0)
}

/// Returns an element's rectangle in the coordinates of pointer events. WebKit, and Chrome before version 128,
/// divide `getBoundingClientRect` by the element's zoom.
pub fn viewport_bounds(element: &Element) -> Area {
    let omits_zoom = zoomable_ancestor(element).is_some_and(|frame| {
        frame.get_bounding_client_rect().width() < f64::from(frame.offset_width()) + 1.0
    });
    let factor = if omits_zoom { zoom(element) } else { 1.0 };
    let bounds = element.get_bounding_client_rect();
    Area {
        x: bounds.x() * factor,
        y: bounds.y() * factor,
        width: bounds.width() * factor,
        height: bounds.height() * factor,
    }
}

/// Returns the height by which a task's text makes the scene higher than its frame, in CSS pixels of the page.
pub fn scene_overflow() -> u32 {
    let height = |selector| find(selector).map_or(0.0, |element| viewport_bounds(&element).height);
    (height(SCENE) - height(SCENE_FRAME)).round() as u32
}

/// Renders a spacer of `height` CSS pixels for the rows of a virtually scrolled list that are not rendered.
pub fn spacer(height: f64) -> Html {
    html! { <svg class="room" width="1" height={height.to_string()} aria-hidden="true" /> }
}

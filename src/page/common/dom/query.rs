//! Finds, focuses and styles elements of the document.

use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement, SvgElement, window};

/// Returns the first element that matches `selector`.
pub fn find(selector: &str) -> Option<Element> {
    window()?.document()?.query_selector(selector).ok()?
}

/// Returns the element that has the keyboard focus.
pub fn focused() -> Option<Element> {
    window()?.document()?.active_element()
}

/// Focuses an HTML or SVG element.
pub fn focus(element: &Element) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        element.focus().ok();
    } else if let Some(element) = element.dyn_ref::<SvgElement>() {
        element.focus().ok();
    }
}

/// Sets a style property of an HTML element.
pub fn set_style(element: &Element, name: &str, value: &str) {
    element.unchecked_ref::<HtmlElement>().style().set_property(name, value).ok();
}

//! Finds, focuses, scrolls to and styles elements of the document.

use super::measure::{viewport_bounds, zoom};
use wasm_bindgen::JsCast;
use web_sys::{
    Document, Element, FocusOptions, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition, window,
};

pub fn document() -> Option<Document> {
    window()?.document()
}

/// Returns the `html` element.
pub fn root() -> Option<Element> {
    document()?.document_element()
}

/// Returns the first element that matches `selector`.
pub fn find(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// Returns the descendants of `parent` that match `selector` and have the type `T`.
pub fn find_all<T: JsCast>(parent: &Element, selector: &str) -> Vec<T> {
    let Ok(nodes) = parent.query_selector_all(selector) else { return Vec::new() };
    (0..nodes.length()).filter_map(|index| nodes.item(index)?.dyn_into().ok()).collect()
}

/// Returns the element that has the keyboard focus.
pub fn focused() -> Option<Element> {
    document()?.active_element()
}

/// Focuses an HTML or SVG element, without scrolling a host page.
pub fn focus(element: &Element) {
    if is_in_iframe() {
        focus_without_scrolling(element);
        scroll_ancestors_to(element);
    } else {
        element.unchecked_ref::<HtmlElement>().focus().ok();
    }
}

/// Focuses an HTML or SVG element, and scrolls nothing.
pub fn focus_without_scrolling(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    element.unchecked_ref::<HtmlElement>().focus_with_options(&options).ok();
}

/// Scrolls as little as is needed to show an element, without scrolling a host page.
pub fn scroll_to(element: &Element) {
    if is_in_iframe() {
        return scroll_ancestors_to(element);
    }
    let nearest = ScrollIntoViewOptions::new();
    nearest.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&nearest);
}

/// Scrolls vertically like `scrollIntoView`, which would continue with the ancestors of the iframe.
fn scroll_ancestors_to(element: &Element) {
    let mut next = element.parent_element();
    while let Some(ancestor) = next {
        next = ancestor.parent_element();
        let bounds = viewport_bounds(element);
        let zoom = zoom(&ancestor);
        let top = if next.is_some() { viewport_bounds(&ancestor).y } else { 0.0 };
        let to_top = (bounds.y - top) / zoom;
        let to_bottom = to_top + bounds.height / zoom - f64::from(ancestor.client_height());
        // An element that is too high moves only until it fills the ancestor.
        ancestor.scroll_by_with_x_and_y(0.0, to_top.min(to_bottom).max(0.0) + to_top.max(to_bottom).min(0.0));
    }
}

pub fn is_in_iframe() -> bool {
    window().is_some_and(|window| window.parent().ok().flatten().is_some_and(|parent| parent != window))
}

/// Returns whether the page is in an iframe that does not have the focus.
pub fn host_has_focus() -> bool {
    is_in_iframe() && document().is_some_and(|document| document.has_focus() != Ok(true))
}

/// Sets a style property of an HTML element.
pub fn set_style(element: &Element, name: &str, value: &str) {
    element.unchecked_ref::<HtmlElement>().style().set_property(name, value).ok();
}

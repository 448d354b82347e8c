//! Lazy loading of style sheets.

use super::single_file;
use js_sys::{Function, Promise};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, window};

/// Loads style sheets from the page's directory, skipping those that are already linked. One that fails to
/// load can be requested again.
pub async fn fetch(names: &[&str]) {
    // Start all requests before awaiting any.
    let requests: Vec<(Element, JsFuture)> = names.iter().filter_map(|name| request(name)).collect();
    for (link, load) in requests {
        if load.await.is_err() {
            link.remove();
        }
    }
}

/// Adds a `<link>` for a style sheet, and returns it with a future for its load. Returns `None` if it is
/// already linked, or inline as in the single file.
fn request(name: &str) -> Option<(Element, JsFuture)> {
    let document = window()?.document()?;
    if single_file::is_active() || document.query_selector(&format!("link[href=\"{name}\"]")).ok()?.is_some()
    {
        return None;
    }
    let link = document.create_element("link").ok()?;
    link.set_attribute("rel", "stylesheet").ok()?;
    link.set_attribute("href", name).ok()?;
    let loaded = Promise::new(&mut |loaded: Function, failed: Function| {
        for (event, listener) in [("load", loaded), ("error", failed)] {
            link.add_event_listener_with_callback(event, &listener).ok();
        }
    });
    document.query_selector("head").ok()??.append_child(&link).ok()?;
    Some((link, JsFuture::from(loaded)))
}

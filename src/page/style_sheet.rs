//! Lazy loading of style sheets.

use js_sys::{Function, Promise};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, window};

/// Fetches style sheets that lie beside the page, unless they are there. One that does not come may be asked for again.
pub async fn fetch(names: &[&str]) {
    // All of them are asked for before any is waited for.
    let asked: Vec<(Element, JsFuture)> = names.iter().filter_map(|name| request(name)).collect();
    for (link, arrived) in asked {
        if arrived.await.is_err() {
            link.remove();
        }
    }
}

/// Adds the `<link>`; `None` if it is there already.
fn request(name: &str) -> Option<(Element, JsFuture)> {
    let document = window()?.document()?;
    if document.query_selector(&format!("link[href=\"{name}\"]")).ok()?.is_some() {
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

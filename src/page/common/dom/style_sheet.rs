//! Lazy loading of style sheets.

use super::{single_file, site_file};
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, window};

/// The property of a `<link>` that holds the promise of its load, so that every caller waits for it.
const LOADED: &str = "raftglassLoaded";

/// Loads style sheets of the site, each only once. Returns `None` if one fails; it can be requested again.
pub async fn fetch(names: &[&str]) -> Option<()> {
    // Start all requests before awaiting any.
    let requests: Vec<(Element, JsFuture)> = names.iter().filter_map(|name| request(name)).collect();
    let mut result = Some(());
    for (link, load) in requests {
        if load.await.is_err() {
            link.remove();
            // Without a hash, the sheet is optional: a program that mounts the page may have its own styles.
            if link.get_attribute("href").is_some_and(|url| !names.contains(&url.as_str())) {
                result = None;
            }
        }
    }
    result
}

/// Finds or adds the `<link>` of a style sheet, and returns it with a future for its load. Returns `None` in
/// the single file, whose styles are inline.
fn request(name: &str) -> Option<(Element, JsFuture)> {
    if single_file::is_active() {
        return None;
    }
    let (document, url) = (window()?.document()?, site_file::url(name));
    if let Some(link) = document.query_selector(&format!("link[href=\"{url}\"]")).ok()? {
        let loaded: Promise = Reflect::get(&link, &LOADED.into()).ok()?.dyn_into().ok()?;
        return Some((link, JsFuture::from(loaded)));
    }
    let link = document.create_element("link").ok()?;
    link.set_attribute("rel", "stylesheet").ok()?;
    link.set_attribute("href", &url).ok()?;
    let loaded = Promise::new(&mut |loaded: Function, failed: Function| {
        for (event, listener) in [("load", loaded), ("error", failed)] {
            link.add_event_listener_with_callback(event, &listener).ok();
        }
    });
    Reflect::set(&link, &LOADED.into(), &loaded).ok()?;
    document.query_selector("head").ok()??.append_child(&link).ok()?;
    Some((link, JsFuture::from(loaded)))
}

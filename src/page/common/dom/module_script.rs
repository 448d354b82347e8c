//! Loads one of the site's JavaScript modules.

use super::site_file;
use gloo_events::EventListener;
use js_sys::{Function, Promise};
use wasm_bindgen::JsValue;
use web_sys::window;

/// Adds the module `name` to the page. The promise resolves once it has run, or has failed to load.
pub fn load(name: &str) -> Promise {
    Promise::new(&mut |resolve, _| _ = append(name, &resolve))
}

fn append(name: &str, resolve: &Function) -> Option<()> {
    let document = window()?.document()?;
    let script = document.create_element("script").ok()?;
    script.set_attribute("type", "module").ok()?;
    script.set_attribute("src", &site_file::url(name)).ok()?;
    for event in ["load", "error"] {
        let resolve = resolve.clone();
        EventListener::once(&script, event, move |_| _ = resolve.call0(&JsValue::NULL)).forget();
    }
    EventListener::once(&script, "error", |_| site_file::report_failure()).forget();
    document.query_selector("head").ok()??.append_child(&script).ok().map(drop)
}

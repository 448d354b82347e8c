//! The site's internal files. Their URLs contain a hash, so an update of the site may remove them.

use super::query::root;
use crate::page::common::browser;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    /// Defined by `www/boot.js`.
    #[wasm_bindgen(js_name = raftglassUrl, catch)]
    fn hashed_url(name: &str) -> Result<String, JsValue>;
}

thread_local! {
    static ON_OUTDATED: RefCell<Option<Callback<()>>> = const { RefCell::new(None) };
}

/// Returns the relative URL of a file such as `later.css` in this version of the site.
pub fn url(name: &str) -> String {
    hashed_url(name).unwrap_or_else(|_| name.to_owned())
}

/// Sets the callback of [`report_failure`].
pub fn on_outdated(callback: Callback<()>) {
    ON_OUTDATED.set(Some(callback));
}

/// Reports that a file could not be loaded. If the host has a newer version, the page then offers a reload.
pub fn report_failure() {
    spawn_local(async {
        if browser::is_outdated().await
            && let Some(callback) = ON_OUTDATED.with_borrow(Option::clone)
        {
            callback.emit(());
        }
    });
}

/// Returns whether the site was built without npm packages, which only a debug build allows: see
/// `tools/site/site.sh`.
pub fn lacks_npm_packages() -> bool {
    cfg!(debug_assertions) && root().is_some_and(|root| root.has_attribute("data-without-npm"))
}

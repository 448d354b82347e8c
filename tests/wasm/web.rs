//! The tests that need a browser, in one binary that runs in each browser.

#![cfg(target_arch = "wasm32")]

#[path = "../fixtures/links/outcome.rs"]
mod links;
mod mission;
mod mounted_page;
mod web_browser;
mod web_links;
mod web_required_apis;
mod web_scripts;
mod web_ui;
mod web_wait;

/// The paths in `ui` and `browser` of the third and fourth releases. Some exist only for the page.
#[allow(deprecated, unused_imports)]
mod released {
    include!("../released/names/page.rs");

    mod fourth {
        include!("../released/names/page_paths.rs");
    }
}

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

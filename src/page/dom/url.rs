//! Reads the page's URL and its query parameters.

use raftglass_embed::{self as embed, Options};
use web_sys::window;

/// Returns the URL's query string.
pub fn query() -> String {
    window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

/// Returns the options in the URL's query string, ignoring invalid ones.
pub fn options() -> Options {
    embed::parse(&query()).0
}

/// Returns the page's URL without query and fragment.
pub fn page_url() -> String {
    let href = window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

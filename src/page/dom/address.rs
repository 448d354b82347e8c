//! The query parameters of the page's address (URL).

use raftglass_embed::{self as embed, Options};
use web_sys::window;

pub fn query() -> String {
    window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

pub fn options() -> Options {
    embed::parse(&query()).0
}

/// The address without query and fragment.
pub fn page() -> String {
    let href = window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

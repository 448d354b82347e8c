//! The query parameters of the page's address (URL).

use crate::embed::{self, Options};
use web_sys::window;

pub fn query() -> String {
    window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

pub fn options() -> Options {
    embed::parse(&query()).0
}

//! The web app in a course page or a lecture: the `postMessage` API, the embed dialog, and presenter mode.

mod attention;
pub mod dialog;
pub mod host;
pub mod presenter;
mod scroll_key;
pub mod slide_keys;
mod touch;

//! Helpers for the DOM and its events. They render nothing and send no messages to the app.

pub mod clipboard;
pub mod clock;
pub mod file;
pub mod key_press;
pub mod measure;
pub mod type_ahead;
pub mod url;
pub mod wheel;

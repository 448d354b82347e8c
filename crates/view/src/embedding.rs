//! The embed code, the events for a host page, and presenter mode.

pub mod embed_code;
pub mod host_page_events;
pub mod presenter_history;
pub mod presenter_keys;

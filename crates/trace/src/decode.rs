//! Turns the bytes of a file into lines of text and JSON values.

pub(crate) mod gzip;
#[allow(missing_docs, reason = "its items are hidden from the documentation")]
pub(crate) mod json;
pub(crate) mod json_scan;
pub(crate) mod log_envelopes;
pub(crate) mod packed_lists;

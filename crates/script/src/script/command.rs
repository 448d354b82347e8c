//! A client's command as it is typed into a field of the page.

use raftglass_node::kv;
use std::borrow::Cow;

/// The command that is [meant](kv::as_meant).
#[must_use]
pub fn command(text: &str) -> Cow<'_, str> {
    kv::as_meant(text).map_or(Cow::Borrowed(text), Cow::Owned)
}

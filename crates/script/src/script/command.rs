//! A client's command as it is typed into a field of the page.

use raftglass_node::kv;
use std::borrow::Cow;

/// The command that is [meant](kv::normalize).
#[must_use]
pub fn command(text: &str) -> Cow<'_, str> {
    kv::normalize(text).map_or(Cow::Borrowed(text), Cow::Owned)
}

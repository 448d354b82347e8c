//! Normalization of a client command typed into an input field.

use raftglass_node::kv;
use std::borrow::Cow;

/// [Normalizes](kv::normalize) the case, character width and quotes of a typed key-value command. Returns
/// `text` unchanged if there is nothing to correct.
#[must_use]
pub fn command(text: &str) -> Cow<'_, str> {
    kv::normalize(text).map_or(Cow::Borrowed(text), Cow::Owned)
}

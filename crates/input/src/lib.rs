//! Text as people type, paste and save it: the one place that knows what editors, input methods, word processors, web
//! pages and terminals make of plain text.
//!
//! This crate must never know the syntax of a language or depend on another crate. It is public API, re-exported as
//! `raftglass::typed`.
//!
//! | what | by |
//! |---|---|
//! | bytes become text | [`decode`] |
//! | text becomes lines | [`plain_ends`] |
//! | a sign becomes the one that is on every keyboard | [`half_width`], [`is_space`], [`is_invisible`], [`closing`] |
//!
//! Nothing here knows a language. Where one of these signs stands for another, and where it is what somebody has to say,
//! is for the reader of each language to know.

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod bytes;
mod ends;
mod signs;

pub use bytes::{NotText, decode};
pub use ends::plain_ends;
pub use signs::{closing, half_width, is_invisible, is_space, uncoloured};

//! The page as a whole, and what belongs to no single panel: palette, presenter mode, sharing, the page around a frame.

pub mod dial;
pub mod event_follower;
pub mod first_minute;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod page;
pub mod palette;
pub mod presenter;
pub mod spoken;
pub mod trace;

#[doc(hidden)]
pub use crate::released::shell::*;

//! The logs of all servers, side by side: `cell.rs` draws an entry, `window.rs` scrolls, `walk.rs` has the arrow keys.

pub mod cell;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub(crate) mod logs_panel;
pub mod walk;
pub mod window;

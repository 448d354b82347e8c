//! The logs of all servers, side by side: `cell.rs` draws an entry, `window.rs` scrolls, `walk.rs` has the arrow keys.

pub mod cell;
pub mod walk;
pub mod window;

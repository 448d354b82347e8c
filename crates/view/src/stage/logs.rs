//! View models of the logs panel, which shows the logs of all servers side by side: entry cells, scrolling
//! and keyboard navigation.

pub mod cell;
pub mod indexes;
pub mod keyboard_navigation;
pub mod window;

// Names from earlier releases.
#[doc(hidden)]
pub use self::keyboard_navigation as walk;

//! The event list, with filter and search. Holds a window of the run's events, which grows as the user
//! scrolls.
//!
//! | topic | file |
//! |---|---|
//! | the categories of events | `kinds.rs` |
//! | filter and search | `filter.rs` |
//! | the window of loaded events | `window.rs` |

mod filter;
mod kinds;
mod window;

pub use crate::common::virtual_scrolling::{Rows, VisibleRows};
pub use crate::common::why;
pub use filter::Filter;
pub use kinds::{Kind, Kinds, about, classified};
pub use window::{EventLine, EventWindow, Occurrence, Side};

//! The event list, with filter and search. Holds a window of the run's events, which grows as the user
//! scrolls.

mod filter;
mod kinds;
mod line;
mod window;

pub use crate::common::virtual_scrolling::{Rows, VisibleRows};
pub use crate::common::why;
pub use filter::Filter;
pub use kinds::{EventCategory, Kinds, about, classified};
pub use line::{EventLine, Occurrence};
pub use window::{EventWindow, Side};

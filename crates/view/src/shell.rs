//! View models that belong to no single panel: command palette, presenter mode, introduction, trace viewer.

pub mod first_minute;
pub mod host_page_events;
pub mod palette;
pub mod presenter;
pub mod speed_slider;
pub mod spoken;
pub mod trace;

// Names from earlier releases.
#[doc(hidden)]
pub use self::host_page_events as event_follower;
#[doc(hidden)]
pub use self::speed_slider as dial;

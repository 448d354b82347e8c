//! View models that belong to no single panel: command palette, presenter mode, introduction, trace viewer.

pub mod dial;
pub mod event_follower;
pub mod first_minute;
pub mod palette;
pub mod presenter;
pub mod spoken;
pub mod trace;

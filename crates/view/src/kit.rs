//! Shared view models: views of a cluster, geometry, shapes and keys.

pub mod actions;
pub mod bookmark;
pub mod embedding;
pub mod geometry;
pub mod glyph;
pub mod keys;
pub mod knobs;
pub mod leadership;
pub mod menu_placement;
pub mod names;
pub mod onboarding;
pub mod paper;
pub mod presenter_keys;
pub mod quorum;
pub mod rows;
pub mod shape;
#[cfg(test)]
pub mod test_fixture;
pub mod views;
pub mod why;

// Names from earlier releases.
#[doc(hidden)]
pub use self::{menu_placement as menu, onboarding as first_things};

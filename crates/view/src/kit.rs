//! Shared view models: views of a cluster, geometry, shapes and keys.

pub mod actions;
pub mod bookmark;
pub mod embedding;
pub mod first_things;
pub mod geometry;
pub mod glyph;
pub mod keys;
pub mod knobs;
pub mod leadership;
pub mod menu;
pub mod names;
pub mod paper;
pub mod presenter_keys;
pub mod quorum;
pub mod rows;
pub mod shape;
#[cfg(test)]
pub mod test_fixture;
pub mod views;
pub mod why;

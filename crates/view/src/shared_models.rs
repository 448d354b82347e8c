//! Shared view models: views of a cluster, geometry, shapes and keys.

pub mod actions;
pub mod embedding;
pub mod geometry;
pub mod keys;
pub mod knobs;
pub mod leadership;
pub mod lesson_bookmark;
pub mod menu_placement;
pub mod message_icons;
pub mod names;
pub mod onboarding;
pub mod paper;
pub mod presenter_keys;
pub mod quorum;
pub mod shape;
#[cfg(test)]
pub mod test_fixture;
pub mod views;
pub mod virtual_scrolling;
pub mod why;

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    lesson_bookmark as bookmark, menu_placement as menu, message_icons as glyph, onboarding as first_things,
    virtual_scrolling as rows,
};

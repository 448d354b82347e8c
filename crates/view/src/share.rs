//! Exported pictures of a run, and storyboards of lessons.

pub mod picture;
pub mod storyboard;

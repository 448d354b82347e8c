//! Exported pictures of a run, storyboards of lessons, saved pages, and the grading of result codes.

pub mod grading;
pub mod picture;
pub mod saved_page;
pub mod storyboard;

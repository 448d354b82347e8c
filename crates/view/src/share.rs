//! Exported pictures of a run, storyboards of lessons, names of saved runs, saved pages, and the grading of result codes.

pub mod first_input;
pub mod grading;
pub mod picture;
pub mod run_name;
pub mod saved_page;
pub mod storyboard;

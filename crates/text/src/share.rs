//! Links, files, saved runs, pictures and storyboards.

pub mod grading;
pub(crate) mod links_and_files;
pub mod picture;
pub(crate) mod saved_runs;
pub mod storyboard;
pub mod web_page;

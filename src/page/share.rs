//! Links, files, saved runs and pictures.

pub mod dropped_and_pasted;
pub mod grades;
pub mod import;
pub mod links_and_files;
pub mod new_run;
pub mod picture;
pub mod run_cleanup;
pub mod saved_runs;
pub mod storyboard;
mod teaching_files;

//! Links, files, saved runs and pictures.

pub(crate) mod links_and_files;
pub mod picture;
pub(crate) mod saved_runs;
pub mod web_page;

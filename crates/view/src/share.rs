//! Exported pictures of a run.

pub mod picture;

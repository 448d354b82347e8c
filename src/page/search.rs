//! The command palette.

pub mod palette;

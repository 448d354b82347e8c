//! The command palette and its search.

pub mod palette;
pub(crate) mod results;

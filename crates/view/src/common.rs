//! View models that several features share.

pub mod command_status;
pub mod keys;
pub mod paper_links;
pub mod quorum;
pub mod server_names;
pub mod shape;
pub mod sorting;
#[cfg(test)]
pub mod test_fixture;
pub(crate) mod text_width;
pub mod views;
pub mod virtual_scrolling;
pub mod why;

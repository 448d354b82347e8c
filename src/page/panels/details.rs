//! The details panel: the inspector of the selected server, message, link or entry, and the legend.

pub mod details_panel;
mod entry;
mod inspector;
pub mod legend;
mod server;

//! The details panel: the inspector of the selected server, message, link or entry, recent events, and the legend.

pub mod details_panel;
mod entry;
pub mod faults;
pub mod inspector;
mod legend;
pub mod link;
mod server;

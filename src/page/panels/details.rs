//! The details panel: the inspector of the selected server, message, link or entry, and the legend.

pub mod details_panel;
pub mod entry;
pub mod faults;
pub mod inspector;
mod legend;
pub mod link;
pub mod scroller;
pub mod server;

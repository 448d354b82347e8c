//! The two docks, which hold the panels beside and below the cluster.

pub mod dialog;
pub mod resize_handle;
pub mod sizes;
pub mod tabs;

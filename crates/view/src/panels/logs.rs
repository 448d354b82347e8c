//! View models of the logs panel, which shows the logs of all servers side by side: entry cells, scrolling
//! and keyboard navigation.

pub mod cell;
pub mod walk;
pub mod window;

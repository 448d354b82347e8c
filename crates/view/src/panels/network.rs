//! The network panel: partitions, links, timing and faults.

pub mod partition;
pub mod timing;

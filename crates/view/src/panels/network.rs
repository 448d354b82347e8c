//! View models of the network panel: partitions and timing warnings.

pub mod knobs;
pub mod partition;
pub mod timing;

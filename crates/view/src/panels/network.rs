//! View models of the network panel: partitions and timing warnings.

pub mod partition;
pub mod timing;

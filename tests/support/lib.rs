//! Helpers that the tests of several crates share.
//!
//! This crate depends on nothing above `raftglass-node`. Otherwise a change to a higher crate would rebuild the tests
//! of the lower ones, so helpers that need such a crate are included by their path instead.

#[cfg(feature = "tcp")]
pub mod elections;
pub mod history;
#[cfg(all(feature = "tcp", unix))]
mod open_files;
#[cfg(feature = "tcp")]
pub mod proxy;
pub mod seeds;

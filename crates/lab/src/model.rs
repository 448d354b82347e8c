//! The types that all folders share: the interface of the servers under test, and the reasons for a failure.

pub(crate) mod failure;
pub(crate) mod milestone;
pub(crate) mod program_failure;
pub(crate) mod servers;
pub(crate) mod stall;

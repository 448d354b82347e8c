//! Describes runs of a simulated cluster as text ([`script`]), and searches for runs that violate a safety property
//! ([`search`]).
//!
//! This crate must never change the meaning of a released script, or read files. It is public API: `raftglass`
//! re-exports each module under the same name.

#![warn(clippy::unwrap_used, clippy::expect_used)]

pub mod script;
pub mod search;

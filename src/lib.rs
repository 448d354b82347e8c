//! An implementation of [Raft](https://raft.github.io/), with a simulated cluster and a web page that
//! visualizes it.
//!
//! The algorithm follows *In Search of an Understandable Consensus Algorithm (Extended Version)* by Ongaro
//! and Ousterhout, without membership changes (§6) and log compaction (§7).
//!
//! # Where to start
//!
//! * **To build a service**: `node::tcp` provides servers and clients for your own [`node::StateMachine`], as
//!   in `examples/lock_server.rs`. [`node::Node`] is the underlying event loop, for use with your own
//!   network, disk and clock. [`raft::Raft`] is the algorithm: it performs no I/O and returns the effects to
//!   execute ([`raft::Output`]). [`store`] and [`wire`] define the disk and message formats, and [`kv`] is a
//!   key-value service to start from.
//! * **To read Raft as code**: [`raftglass_raft`] walks through Figure 2 of the paper, and links each line to
//!   the function that implements it and the test that checks it. [`raft::Rules`] explains the purpose of
//!   each rule.
#![cfg_attr(
    feature = "simulator",
    doc = "\
* **To test a cluster**: [`sim`] runs one on virtual time, with faults of its network and disks, and checks the safety
  properties after every event ([`sim::Invariant`]). A [`script`] describes such a run as text."
)]
//!
//! # Crates
//!
//! The library is a workspace of layered crates, with `raftglass-raft` at the bottom. This package re-exports
//! them, and adds the CLI, the JavaScript API and the page. Depend on this package: its paths are the public
//! API, whereas items may move between the crates. This package must never contain Raft logic.

#![warn(clippy::unwrap_used, clippy::expect_used)]

#[cfg(any(feature = "api", all(feature = "simulator", test)))]
mod api;
#[cfg(feature = "simulator")]
pub mod cli;
#[cfg(feature = "simulator")]
mod lessons;
mod released;

#[cfg(all(feature = "page", target_arch = "wasm32"))]
#[allow(missing_docs, reason = "the page is not public API")]
mod page;

#[doc(inline)]
pub use raftglass_input as typed;
#[doc(inline)]
pub use raftglass_node::{kv, node, store, wire};
pub use released::*;
#[cfg(feature = "simulator")]
#[doc(inline)]
pub use {
    raftglass_exam as exam, raftglass_practice as practice,
    raftglass_script::{script, search},
    raftglass_trace as trace,
};
#[cfg(feature = "sim")]
#[doc(inline)]
pub use {raftglass_lab as lab, raftglass_sim as sim};

/// Runs the examples in the package's README as doctests.
#[cfg(all(doctest, feature = "simulator"))]
#[doc = include_str!("../docs/crate.md")]
pub struct ReadmeDoctests;

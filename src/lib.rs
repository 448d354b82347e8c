//! A real [Raft](https://raft.github.io/), and a simulated cluster around it that a web page shows at work.
//!
//! The algorithm is the one of *In Search of an Understandable Consensus Algorithm (Extended Version)* by
//! Ongaro and Ousterhout, without membership changes (§6) and log compaction (§7).
//!
//! # Where to start
//!
//! * **To build a service**: `node::tcp` makes servers and clients of a [`node::StateMachine`] of your own, as in
//!   `examples/lock_server.rs`. [`node::Node`] is the loop behind it, for your own network, disk and clock. [`raft::Raft`]
//!   is the algorithm, an object that does no I/O and returns what has to be done ([`raft::Output`]). [`store`] and
//!   [`wire`] have the bytes of disks and messages, and [`kv`] is a service to start from.
//! * **To read Raft as code**: [`raft`] walks through Figure 2 of the paper, from each line to the function that
//!   implements it and the test that checks it. [`raft::Rules`] says what each rule is for.
#![cfg_attr(
    feature = "simulator",
    doc = "\
* **To test a cluster**: [`sim`] runs one on virtual time, with faults of its network and disks, and checks the safety
  properties after every event ([`sim::Invariant`]). A [`script`] describes such a run as text."
)]
//!
//! # Modules
//!
//! Each module uses only modules further down in this order, and a test checks it:
#![cfg_attr(
    feature = "simulator",
    doc = "[`cli`], [`ui`], [`embed`], [`exam`], [`text`], [`browser`], [`run`], [`practice`], [`search`], [`script`],"
)]
#![cfg_attr(feature = "sim", doc = "[`sim`],")]
//! [`kv`], [`node`], [`store`], [`wire`],
#![cfg_attr(feature = "simulator", doc = "[`trace`],")]
//! [`raft`], [`typed`].

#![warn(clippy::unwrap_used, clippy::expect_used)]

#[cfg(feature = "simulator")]
#[allow(missing_docs, reason = "it belongs to the page, and is no library for others")]
pub mod browser;
#[cfg(feature = "simulator")]
pub mod cli;
#[cfg(feature = "simulator")]
pub mod embed;
#[cfg(feature = "simulator")]
pub mod exam;
pub mod kv;
#[cfg(feature = "sim")]
pub mod lab;
pub mod node;
#[cfg(feature = "simulator")]
pub mod practice;
pub mod raft;
mod released;
#[cfg(feature = "simulator")]
pub mod run;
#[cfg(feature = "simulator")]
pub mod script;
#[cfg(feature = "simulator")]
pub mod search;
#[cfg(feature = "sim")]
pub mod sim;
pub mod store;
#[cfg(feature = "simulator")]
#[allow(missing_docs, reason = "it belongs to the page, and is no library for others")]
pub mod text;
#[cfg(feature = "simulator")]
pub mod trace;
pub mod typed;
#[cfg(feature = "simulator")]
#[allow(missing_docs, reason = "it belongs to the page, and is no library for others")]
pub mod ui;
pub mod wire;

/// Runs the examples of the package's README as tests.
#[cfg(all(doctest, feature = "simulator"))]
#[doc = include_str!("../docs/crate.md")]
pub struct Described;

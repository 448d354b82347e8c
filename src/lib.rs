//! The [Raft](https://raft.github.io/) consensus algorithm, with a TCP host for replicated services and a
//! deterministic simulator for testing them.
//!
//! The algorithm follows *In Search of an Understandable Consensus Algorithm (Extended Version)* by Ongaro and
//! Ousterhout. Membership changes (§6) and log compaction (§7) are not implemented.
//!
//! # Example
//!
//! Implement [`node::StateMachine`] for your service. This example replicates a counter on three simulated
//! servers, and crashes the leader between two commands:
//!
//! ```
//! # #[cfg(feature = "sim")] {
//! use raftglass::node::StateMachine;
//! use raftglass::sim::{Action, Cluster, Setup};
//!
//! #[derive(Default)]
//! struct Counter(u64);
//!
//! impl StateMachine for Counter {
//!     type Answer = u64;
//!
//!     fn run(&mut self, _command: &[u8]) -> u64 {
//!         self.0 += 1;
//!         self.0
//!     }
//! }
//!
//! let (seed, servers) = (1, 3);
//! let mut cluster = Cluster::new(Setup::new(seed, servers), Counter::default)?;
//! let client = cluster.client()?;
//! assert_eq!(cluster.ask(client, "increment")?, 1);
//!
//! // The other two servers elect a new leader. The client retries, and its command runs once.
//! let leader = cluster.leader().ok_or("no leader")?;
//! cluster.act(Action::Crash { server: leader })?;
//! assert_eq!(cluster.ask(client, "increment")?, 2);
//! # }
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Where to start
//!
//! * **To build a service**: `node::tcp` runs a state machine on real servers and provides their clients, as in
//!   `examples/lock_server.rs`. [`node::Node`] is its event loop, for use with your own network, disk and clock.
//!   [`raft::Raft`] is the algorithm alone, which does no I/O and returns its effects in a [`raft::Output`].
//!   [`store`] and [`wire`] define the disk and message formats, and [`kv`] is an example service.
//! * **To read Raft as code**: [`raftglass_raft`] links each line of the paper's Figure 2 to the function that
//!   implements it and the test that checks it. [`raft::Rules`] explains what fails without each rule.
#![cfg_attr(
    feature = "simulator",
    doc = "\
* **To test a cluster**: [`sim`] runs one on virtual time, injects network and disk faults, and checks the safety
  properties after every event ([`sim::Invariant`]). A [`script`] describes such a run as text."
)]
//!
//! # Features
//!
//! | feature | default | adds |
//! |---|---|---|
//! | `tcp` | yes | `node::tcp`: servers and clients over TCP |
//! | `sim` | yes | `sim` and `lab`: the simulator, and the tests of the MIT 6.5840 lab |
//! | `simulator` | yes | `sim`, plus scripts, traces, exam questions and the CLI |
//! | `json` | no | commands and replies of your own serde types, in `node::tcp` |
//! | `tracing` | no | the server log as `tracing` events |
//!
//! # Stability
//!
//! Every module in this documentation is stable API. Hidden items are either internals, or old names that remain
//! for compatibility.
//!
//! This package re-exports a workspace of layered crates, and adds the CLI, the JavaScript API and the web page.
//! It must never contain Raft logic. Depend on this package rather than on those crates, between which items may
//! move.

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

/// Placeholder type that runs the Rust examples of the manual as doctests.
#[cfg(all(doctest, feature = "simulator"))]
#[doc = include_str!("../docs/tutorials/build-a-service.md")]
#[doc = include_str!("../docs/guides/operating-a-service.md")]
pub struct ReadmeDoctests;

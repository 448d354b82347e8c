//! The Raft lab's tests (MIT 6.5840, 2A to 2C), on virtual time: the same scenarios, faults and limits, for any Raft.
//!
//! A test drives [`Servers`]: an event goes in, what the server does comes out. Time, network and chance are the lab's, so
//! that a seed repeats its run.
//!
//! This crate must never start a process or print: its caller supplies the servers and reports the results. It is
//! public API, re-exported as `raftglass::lab`.
//!
//! | to read | look into |
//! |---|---|
//! | all tests | `suite.rs`; the scenarios in `elections.rs`, `agreement.rs`, `failures.rs`, `limits.rs`, `persistence.rs`, `churn.rs` |
//! | what scenarios can do and ask | `harness.rs`, `tasks.rs` |
//! | what a Raft has to implement | `servers.rs` |
//! | the cluster: links, crashes, messages under way | `cluster.rs`, `network.rs`, `clock.rs` |
//! | programs as servers, in any language: the protocol of `docs/lab.md` | `program.rs`, `answer.rs` |
//! | programs for Maelstrom, in real time | `maelstrom.rs` |
//! | a run as a trace for the judge | `record.rs`, `trace.rs` |
//! | what is checked at each entry and election | `applied.rs` |
//! | whether the replies to clients are those of a single store | `linearizability.rs` |
//! | what can be wrong | `verdict.rs` |

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod agreement;
mod answer;
mod applied;
mod churn;
mod clock;
mod cluster;
mod elections;
mod failures;
mod harness;
mod limits;
pub mod linearizability;
pub mod maelstrom;
mod network;
mod persistence;
mod program;
mod record;
mod servers;
mod suite;
mod tasks;
mod trace;
mod verdict;

pub use answer::{Kind, MOST_MESSAGES, Mistake};
pub use cluster::Setup;
pub use harness::{ELECTION_TIMEOUT, Lab};
pub use program::{Lines, ProgramFailure, ProgramFault, Programs, Silence};
pub use servers::{Actions, Applied, Call, Event, Servers};
pub use suite::{ALL, Part, Report, Test};
pub use tasks::Handle;
pub use verdict::{Counted, Failure, Figures, Verdict};

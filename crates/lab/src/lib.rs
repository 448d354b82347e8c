//! The tests of the MIT 6.5840 Raft lab (2A to 2C) on virtual time: the same scenarios, faults and limits,
//! for any Raft.
//!
//! A test drives an implementation of [`Servers`]: it passes an event to a server and executes the resulting
//! actions. The lab controls time, network and randomness, so a seed reproduces its run.
//!
//! This crate must never start a process or print: its caller supplies the servers and reports the results.
//! It is public API, re-exported as `raftglass::lab`.
//!
//! | topic | files |
//! |---|---|
//! | the list of tests | `suite.rs` |
//! | the scenarios | `elections.rs`, `agreement.rs`, `disconnection_scenarios.rs`, `rpc_count_scenarios.rs`, `persistence.rs`, `churn.rs` |
//! | the API for scenarios | `harness.rs`, `tasks.rs` |
//! | the interface that a Raft implements | `servers.rs` |
//! | the cluster: links, crashes, messages in flight | `cluster.rs`, `network.rs`, `event_queue.rs`, `storm.rs` |
//! | external programs as servers: the protocol of `docs/reference/lab-protocol.md` | `program.rs`, `answer.rs`, `command_origin.rs` |
//! | Maelstrom programs, in real time | `maelstrom.rs` |
//! | recording a run and exporting it as a trace | `event_log.rs`, `step_log.rs`, `trace.rs` |
//! | safety checks at each applied entry and election | `safety.rs` |
//! | the `safety` part: adversarial schedules | `schedules.rs` |
//! | checking a run against Figure 2 | `review.rs`, `evidence.rs` |
//! | a judged run of a scenario, with hints on its failure | `judged_run.rs`, `observer.rs`, `hints.rs` |
//! | whether a run passes | `assessment.rs` |
//! | test failures and run statistics | `verdict.rs` |

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod agreement;
mod answer;
mod assessment;
mod churn;
mod cluster;
mod command_origin;
mod disconnection_scenarios;
mod elections;
mod event_log;
mod event_queue;
mod evidence;
mod harness;
mod hints;
mod judged_run;
pub mod maelstrom;
mod network;
mod observer;
mod persistence;
mod program;
mod review;
mod rpc_count_scenarios;
mod safety;
pub mod schedules;
mod servers;
mod step_log;
mod storm;
mod suite;
mod tasks;
mod trace;
mod verdict;

pub use answer::{AnswerError, MAX_MESSAGES, ValueKind};
pub use assessment::{Assessment, Gap, Policy, Status};
pub use cluster::Setup;
pub use evidence::Severity;
pub use harness::{ELECTION_TIMEOUT, Lab};
pub use hints::{Hint, RequestKind};
pub use judged_run::JudgedRun;
pub use program::{Lines, NoAnswer, ProgramFailure, ProgramFault, Programs};
#[doc(inline)]
pub use raftglass_sim::linearizability;
pub use review::{Review, WrongStep};
pub use servers::{Actions, Applied, Call, Event, Exchange, Servers};
pub use step_log::StepLog;
pub use suite::{ALL, Part, Report, Test};
pub use tasks::Handle;
pub use verdict::{Counted, Failure, Figures, Verdict};

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    AnswerError as Mistake, MAX_MESSAGES as MOST_MESSAGES, NoAnswer as Silence, ValueKind as Kind,
};

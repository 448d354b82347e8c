//! The algorithm of the extended Raft paper: leader election (§5.2), log replication (§5.3), safety (§5.4),
//! persistence and restart. No I/O, no clock, no randomness.
//!
//! A host calls [`Raft::receive`], [`Raft::timeout`], [`Raft::propose`] and [`Raft::written`], and carries out what
//! each asks for in its [`Output`]: writes to make durable, messages to send, commands to apply, timers to start. The
//! simulator is such a host, and so is `raftglass::node`, with sockets and files: `raftglass::wire` encodes the
//! messages and `raftglass::store` the durable state.
//!
//! This crate must never do I/O, read a clock, draw random numbers or depend on another crate. It is public API,
//! re-exported as `raftglass::raft`.
//!
//! | to read | look into |
//! |---|---|
//! | a server's state, and the calls that change it | `server.rs`, `persistent.rs`, `role.rs` |
//! | RequestVote, and elections | `election.rs`, `role/candidate.rs` |
//! | AppendEntries: its receiver, and the leader's side | `append.rs`; `replication.rs`, `role/leader.rs`, `role/progress.rs` |
//! | the log | `log.rs`, `entry.rs`, `command.rs`, `ids.rs` |
//! | what must be durable before what leaves | `rules/gate.rs`, `durable.rs` |
//! | what goes in and out | `message.rs`, `entries.rs`, `output.rs`, `refusal.rs`, `view.rs` |
//! | why a server did what it did | `decision.rs` |
//! | rules that can be turned off | `rules.rs` |
//! | options beyond the paper | `options.rs`, `pre_vote.rs`, `quorum.rs`, `transfer.rs`, `read.rs` |
#![doc = include_str!("paper.md")]
#![warn(clippy::unwrap_used, clippy::expect_used)]

mod append;
mod command;
mod decision;
mod durable;
mod election;
mod entries;
mod entry;
mod ids;
mod log;
mod message;
mod options;
mod output;
mod persistent;
mod pre_vote;
mod quorum;
mod read;
mod refusal;
mod replication;
mod role;
mod rules;
mod server;
mod transfer;
mod view;

pub use command::Command;
pub use decision::{Decision, Ignored, Matched, VoteRefusal};
pub use durable::{Durable, DurableId, Write};
pub use entries::Entries;
pub use entry::{Entry, Payload};
pub use ids::{EntryId, Index, ServerId, ServerSet, Term};
pub use log::Log;
pub use message::{AppendReply, Body, Kind, Message, ReadId};
pub use options::{Backtracking, Options};
pub use output::{Apply, Output, ReadOutcome, Timer, TimerChange, TimerReason};
pub use refusal::Refusal;
pub use role::{Candidate, Follower, Leader, Progress, Replication, Role};
pub use rules::{CheckPrevLog, Gate, Gated, Passage, Rules, UpToDate};
pub use server::Raft;

// Names from earlier releases.
#[doc(hidden)]
pub use self::TimerReason as Why;
#[doc(hidden)]
#[deprecated(note = "use `DurableId`")]
pub type WriteName = DurableId;

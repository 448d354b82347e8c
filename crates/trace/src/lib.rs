//! Reads traces of other Raft implementations and checks them against Figure 2 of the paper.
//!
//! A trace has one line for each RPC that a server handled, in the format of `docs/trace.md`. Each reply,
//! request and applied command is compared with the behavior of a reference server, which is an instance of
//! [`raft`](raftglass_raft). Behavior that an event missing from the trace could explain is never reported as
//! a fault.
//!
//! This crate must never report a fault in a correct Raft, or report as correct what it has not checked. It
//! is public API, re-exported as `raftglass::trace`.
//!
//! Times are in microseconds. An *event index* is a position in [`Test::events`]. A *call number* is the
//! optional field `n` of a line; consecutive numbers prove that no line is missing. The *tester* is the
//! harness that starts, stops and disconnects the servers, and the *hook* is the code that writes the trace.
//!
//! | topic | files |
//! |---|---|
//! | data model | `event.rs`, `verdict.rs` |
//! | decoding a file | `read.rs`, `gzip.rs`, `log_envelopes.rs`, `json.rs`, `json_scan.rs` |
//! | parsing events | `parse_calls.rs`, `parse_hangs.rs`, `clock.rs`, `index_base.rs` |
//! | splitting a trace into tests | `split_tests.rs`, `unjudgeable.rs` |
//! | etcd's TLA+ traces | `etcd.rs` |
//! | mapping fields to Figure 2 | `name_heuristics.rs`, `field_inference.rs`, `field_samples.rs` |
//! | program output, tester pages | `notes.rs`, `line_attribution.rs`, `prefix_columns.rs`, `align_notes.rs` |
//! | the judge and its assumptions | `judge.rs` |
//! | inferences from a whole test | `facts.rs`, `stale_reply_terms.rs`, `leader_stickiness.rs`, `clock_skew.rs` |
//! | tracking a server's state | `possible_state.rs`, `server_events.rs`, `transitions.rs`, `sent_requests.rs` |
//! | checking replies | `check_replies.rs`, `check_double_votes.rs`, `check_persistence.rs` |
//! | checking leaders | `check_leaders.rs`, `check_leader_logs.rs` |
//! | checking applies and liveness | `check_applies.rs`, `check_liveness.rs` |
//! | server states at a given time | `server_states.rs` |
//! | hints at why a test failed | `old_votes.rs`, `missing_entries.rs`, `heartbeat_pace.rs` |
//! | yielding during long work | `pause.rs` |
//! | writing a trace | `write.rs` |

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod align_notes;
mod check_applies;
mod check_double_votes;
mod check_leader_logs;
mod check_leaders;
mod check_liveness;
mod check_persistence;
mod check_replies;
mod clock;
mod clock_skew;
mod etcd;
mod event;
mod facts;
mod field_inference;
mod field_samples;
mod gzip;
mod heartbeat_pace;
mod index_base;
#[allow(missing_docs, reason = "its items are hidden from the documentation")]
mod json;
mod json_scan;
mod judge;
mod leader_stickiness;
mod line_attribution;
mod log_envelopes;
mod missing_entries;
mod name_heuristics;
mod notes;
mod old_votes;
mod parse_calls;
mod parse_hangs;
mod pause;
mod possible_state;
mod prefix_columns;
mod read;
mod sent_requests;
mod server_events;
mod server_states;
mod split_tests;
mod stale_reply_terms;
mod transitions;
mod unjudgeable;
mod verdict;
pub mod write;

pub use event::{
    Call, Event, EventKind, Hang, Misplaced, Outcome, Reply, Request, Test, Trace, Unread, Waiting,
};
pub use heartbeat_pace::Pace;
#[doc(hidden)]
pub use json::{Field, Json, quoted};
pub use notes::{Note, Notes, Source};
pub use old_votes::{OldVote, old_vote};
pub use pause::Pause;
pub use read::{File, MAX_TRACE_BYTES, MAX_TRACE_LINES, Unreadable};
pub use server_states::{Condition, ServerState};
pub use verdict::{Fault, FaultPlace, Judgement, Verdict};

// Names from earlier releases.
#[doc(hidden)]
pub use self::{EventKind as What, FaultPlace as Shown};
#[doc(hidden)]
pub use self::{MAX_TRACE_BYTES as LARGEST, MAX_TRACE_LINES as MOST_LINES};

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
//! | data model | `event.rs`, `verdict.rs`, `coverage.rs` |
//! | decoding a file | `read.rs`, `gzip.rs`, `log_envelopes.rs`, `json.rs`, `json_scan.rs`, `packed_lists.rs`, `maelstrom_logs.rs` |
//! | parsing events | `parse_calls.rs`, `parse_hangs.rs`, `clock.rs`, `index_base.rs`, `recent_entries.rs`, `missing_senders.rs`, `skipped.rs` |
//! | the lab's steps: events, answers and prints | `steps.rs` |
//! | splitting a trace into tests | `split_tests.rs`, `split_groups.rs`, `unnamed_groups.rs`, `runs.rs`, `split_runs.rs`, `test_endings.rs`, `unjudgeable.rs` |
//! | etcd's TLA+ traces | `etcd.rs` |
//! | mapping fields to Figure 2 | `name_heuristics.rs`, `identify_rpcs.rs`, `field_inference.rs`, `field_samples.rs`, `unclear_fields.rs`, `guessed_fields.rs`, `reply_indexes.rs` |
//! | program output, tester pages | `test_output.rs`, `line_attribution.rs`, `server_id_column.rs`, `html_report_times.rs` |
//! | the judge and its assumptions | `judge.rs` |
//! | inferences from a whole test | `facts.rs`, `missing_calls.rs`, `stale_reply_terms.rs`, `leader_stickiness.rs`, `clock_skew.rs` |
//! | tracking a server's state | `possible_state.rs`, `server_timeline.rs`, `transitions.rs`, `infer_sender_state.rs`, `open_requests.rs` |
//! | checking replies | `check_replies.rs`, `check_double_votes.rs` |
//! | checking persistence | `check_save_before_reply.rs`, `check_saved_state.rs`, `dependent_steps.rs`, `disks.rs`, `saved_state.rs` |
//! | checking leaders | `check_leaders.rs`, `check_leader_logs.rs` |
//! | checking applies and liveness | `check_applies.rs`, `check_apply_order.rs`, `check_liveness.rs` |
//! | the earlier line that a fault contradicts | `contradictions.rs` |
//! | server states at a given time | `server_states.rs` |
//! | the overall outcome of a test | `test_outcome.rs` |
//! | hints at why a test failed | `hints.rs`, `early_elections.rs`, `repeated_requests.rs`, `unapplied_commits.rs`, `stale_vote_counting.rs`, `no_entries_replicated.rs`, `heartbeat_only_replication.rs` |
//! | the last seconds of a test that did not pass | `repeated_rejections.rs`, `unused_majorities.rs`, `ignored_replies.rs`, `prompt_replies.rs` |
//! | yielding during long work | `cooperative_yield.rs` |
//! | writing a trace | `write.rs` |

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod check_applies;
mod check_apply_order;
mod check_double_votes;
mod check_leader_logs;
mod check_leaders;
mod check_liveness;
mod check_replies;
mod check_save_before_reply;
mod check_saved_state;
mod clock;
mod clock_skew;
mod contradictions;
mod cooperative_yield;
mod coverage;
mod dependent_steps;
mod disks;
mod early_elections;
mod etcd;
mod event;
mod facts;
mod field_inference;
mod field_samples;
mod guessed_fields;
mod gzip;
mod heartbeat_only_replication;
mod hints;
mod html_report_times;
mod identify_rpcs;
mod ignored_replies;
mod index_base;
mod infer_sender_state;
#[allow(missing_docs, reason = "its items are hidden from the documentation")]
mod json;
mod json_scan;
mod judge;
mod leader_stickiness;
mod line_attribution;
mod log_envelopes;
mod maelstrom_logs;
mod missing_calls;
mod missing_senders;
mod name_heuristics;
mod no_entries_replicated;
mod open_requests;
mod packed_lists;
mod parse_calls;
mod parse_hangs;
mod possible_state;
mod prompt_replies;
mod read;
mod recent_entries;
mod repeated_rejections;
mod repeated_requests;
mod reply_indexes;
mod runs;
mod saved_state;
mod server_id_column;
mod server_states;
mod server_timeline;
mod skipped;
mod split_groups;
mod split_runs;
mod split_tests;
mod stale_reply_terms;
mod stale_vote_counting;
mod steps;
mod test_endings;
mod test_outcome;
mod test_output;
mod transitions;
mod unapplied_commits;
mod unclear_fields;
mod unjudgeable;
mod unnamed_groups;
mod unused_majorities;
mod verdict;
pub mod write;

pub use cooperative_yield::Pause;
pub use coverage::{Check, Coverage, SkipReason, Unchecked};
pub use event::{
    Call, Event, EventKind, Hang, Misplaced, Outcome, Reply, Request, Test, Trace, Unread, Waiting,
};
pub use guessed_fields::GuessedField;
pub use heartbeat_only_replication::Pace;
pub use hints::Hint;
#[doc(hidden)]
pub use json::{Field, Json, quoted};
pub use maelstrom_logs::is_maelstrom_log;
#[doc(hidden)]
pub use packed_lists::MAX_EXPANDED_BYTES;
pub use read::{File, MAX_TRACE_BYTES, MAX_TRACE_LINES, Unreadable};
pub use saved_state::SavedState;
pub use server_states::{Condition, ServerState, StateCause, StateChange};
pub use skipped::Skipped;
pub use stale_vote_counting::{OldVote, old_vote};
pub use steps::Step;
pub use test_outcome::TestOutcome;
pub use test_output::{Note, Notes, Source};
pub use unclear_fields::{FieldForm, UnclearField};
pub use verdict::{DependentStep, Earlier, Fault, FaultPlace, Judgement, Loss, LossKind, Verdict};

// Names from earlier releases.
#[doc(hidden)]
pub use self::{EventKind as What, FaultPlace as Shown};
#[doc(hidden)]
pub use self::{MAX_TRACE_BYTES as LARGEST, MAX_TRACE_LINES as MOST_LINES};

//! Traces of other Rafts: read, and held against Figure 2.
//!
//! A program that writes a line for each RPC that its servers handle, in the form of `docs/trace.md`, can be judged: for each
//! answer, request and apply, whether one of this project's own servers would have said and done the same. The judge is
//! [`raft`](raftglass_raft) itself. What a trace does not show is never held against anybody.
//!
//! This crate must never accuse a correct Raft, or report as correct what it has not checked. It is public API,
//! re-exported as `raftglass::trace`.
//!
//! | to read | look into |
//! |---|---|
//! | what a trace tells | `event.rs` |
//! | how bytes become events | `read.rs`, `wrapped.rs`, `clock.rs`, `calls.rs`, `counting.rs`, `sorting.rs`, `json.rs`, `gzip.rs` |
//! | the traces that etcd's `raft` writes for TLA+ | `etcd.rs` |
//! | which field is which, whatever it is called | `names.rs`, `roles.rs`, `survey.rs` |
//! | what comes with traces and is none | `notes.rs`, `speakers.rs`, `columns.rs` |
//! | how a test is judged | `judge.rs`, `verdict.rs` |
//! | reading and judging in pieces, for a page | `pieces.rs` |
//! | the answers of a server, whose handlers overlap | `answers.rs`, `outcomes.rs`, `belief.rs`, `moments.rs`, `early_terms.rs`, `disregard.rs` |
//! | its requests, held against what it has said | `sent.rs` |
//! | servers whose clocks are apart | `machines.rs` |
//! | the servers at a moment | `states.rs` |
//! | what leaders say of their own logs; votes where nothing else is understood | `own_log.rs`, `votes.rs` |
//! | what leaders say, what services are given, what is on disk, time without a leader | `requests.rs`, `applies.rs`, `saves.rs`, `liveness.rs` |
//! | the old vote that a leader without a majority has counted | `old_votes.rs` |
//! | what is not wrong, but may be why a test has failed | `observed.rs`, `hangs.rs`, `pace.rs` |
//! | the messages of this project's own servers, written | `write.rs` |

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod answers;
mod applies;
mod belief;
mod calls;
mod clock;
mod columns;
mod counting;
mod disregard;
mod early_terms;
mod etcd;
mod event;
mod facts;
mod gzip;
mod hangs;
#[allow(missing_docs, reason = "its items are hidden from the documentation")]
mod json;
mod judge;
mod liveness;
mod machines;
mod moments;
mod names;
mod notes;
mod objects;
mod observed;
mod old_votes;
mod outcomes;
mod own_log;
mod pace;
mod pieces;
mod placing;
mod read;
mod requests;
mod roles;
mod saves;
mod sent;
mod sorting;
mod speakers;
mod states;
mod survey;
mod unread;
mod verdict;
mod votes;
mod wrapped;
pub mod write;

pub use event::{
    Call, Event, EventKind, Hang, Misplaced, Outcome, Reply, Request, Test, Trace, Unread, Waiting,
};
#[doc(hidden)]
pub use json::{Field, Json, quoted};
pub use notes::{Note, Notes, Source};
pub use old_votes::{OldVote, old_vote};
pub use pace::Pace;
pub use pieces::Pause;
pub use read::{File, LARGEST, MOST_LINES, Unreadable};
pub use states::{Condition, ServerState};
pub use verdict::{Fault, FaultPlace, Judgement, Verdict};

// Names from earlier releases.
#[doc(hidden)]
pub use self::{EventKind as What, FaultPlace as Shown};

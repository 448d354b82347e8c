//! The data types: parsed traces, and the verdicts on them.

mod ambiguity;
mod coverage;
mod event;
mod event_details;
mod failure;
mod fields;
mod hint;
mod lab_report;
mod server_state;
mod snapshot_fault;
mod trace;
mod verdict;

pub use ambiguity::Ambiguity;
pub(crate) use ambiguity::{MAX_LATENESS, Resolution};
pub use coverage::{Check, Coverage, SkipReason, Unchecked};
pub use event::{Call, Event, EventKind, Hang, Misplaced, Outcome, Reply, Request, Step, Waiting};
pub(crate) use event::{MAX_FIRST_REQUEST_DELAY, earliest_times, last_entry_id};
pub use event_details::EventDetails;
pub(crate) use event_details::Snapshot;
pub use failure::FailureMessage;
pub(crate) use fields::FieldMeaning;
pub use fields::{FieldForm, GuessedField, UnclearField, ValueForm};
pub use hint::{Hint, Pace};
pub use lab_report::LabReport;
pub(crate) use server_state::SavedList;
pub use server_state::{Condition, SavedState, ServerState};
pub use snapshot_fault::SnapshotFault;
pub use trace::{GzipDamage, LineProblem, Skipped, Test, Trace, Unread, UnreadableLine};
pub use verdict::{DependentStep, Earlier, Fault, FaultPlace, Judgement, Loss, LossKind, Verdict};

//! The data types: parsed traces, and the verdicts on them.

mod coverage;
mod event;
mod verdict;

pub use coverage::{Check, Coverage, SkipReason, Unchecked};
pub(crate) use event::last_entry_id;
pub use event::{
    Call, Event, EventKind, Hang, Misplaced, Outcome, Reply, Request, Test, Trace, Unread, Waiting,
};
pub use verdict::{DependentStep, Earlier, Fault, FaultPlace, Judgement, Loss, LossKind, Verdict};

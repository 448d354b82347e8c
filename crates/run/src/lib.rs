//! The run that is open: its copy in a storage, its past and branches, and how it is shared. Nothing here needs a browser.
//!
//! This crate must never use a browser API, or fail to open data that a release has stored. It is public API,
//! re-exported as `raftglass::run`.
//!
//! | to read | look into |
//! |---|---|
//! | the run that is open, and its mirror in a storage | `session.rs`, `mirror.rs` and its folder, `header.rs`, `record.rs`, `reserve.rs` |
//! | the past of a run and its branches, and the mirror of another branch | `travel.rs`, `mirror/switch.rs`, `redo.rs` |
//! | opening a run again | `opening.rs`, `saved.rs`, `search.rs`, `differences.rs` |
//! | the runs of a storage and their keys | `stored.rs` |
//! | runs that are shared, as links and files | `share.rs` and its folder |
//! | codes of what was reached in lessons and challenges | `result.rs` |
//! | what addresses make of letters | `percent.rs` |
//! | wall time into virtual time | `pace.rs` |
//! | one tab writes a run | `lease.rs` |
//!
//! # The mirror
//!
//! A run's keys begin with `raftglass/1/<run>/`: `header`, `record/1`, `record/2`, …, and for each server `S1/` with
//! the cells of its disk, byte for byte. Once a frame, before it is drawn, what has changed is written in an order
//! that can be cut off between any two `set` calls: new lines of the record, then the disks' changes in the order in
//! which they happened, then the header, which names the place that the run has come to.
//!
//! Opening a run replays the record to that place, and goes on from there until the world's disks are those that
//! were found. So what was cut off is made good: nothing that was durable on any server is lost, and no server sees
//! another's disk at an older moment than its own. Only when they are never found has somebody changed them; then
//! what is there enters the record. Either way the reload of the page is an action in the record.
//!
//! Beside them, `branches` has the other branches as a file holds them, as long as nothing else needs the room.
//!
//! While the past is looked at, nothing is written. When another branch goes on, the header is set first, with the end of
//! the new record in it; then what differs of record and disks; then an ordinary header. Cut off after the first of
//! these, the run is the new branch, and opening it writes what is missing.

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod differences;
#[doc(hidden)]
pub mod header;
mod lease;
mod mirror;
mod opening;
mod pace;
#[doc(hidden)]
pub mod percent;
mod record;
mod redo;
mod reserve;
pub mod result;
#[doc(hidden)]
pub mod saved;
mod search;
mod session;
pub mod share;
mod stored;
mod text;
pub mod travel;

pub use header::{Header, HeaderError, HeaderLine};
pub use lease::Lease;
pub use mirror::Rewritten;
pub use opening::{OpenError, Opening, Progress};
pub use pace::Pace;
pub use reserve::Reserve;
pub use saved::{FoundCells, Saved, Unreadable, read_cells};
pub use session::{Alone, Arrival, Keeping, OpenResult, Permit, Refused, Session, WhyMemory};
pub use stored::{RunId, StoredRun, delete, last, remember, run_names, stored_runs};
pub use text::RecordText;
pub use travel::Travel;

// Names from earlier releases.
#[doc(hidden)]
pub use self::OpenResult as How;

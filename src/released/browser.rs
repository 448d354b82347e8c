//! The released paths of `raftglass::browser`.

pub use super::run::{
    AlwaysPermit as Alone, FoundCells, Header, HeaderError, HeaderLine, ImportMetadata as Arrival, Lease,
    MemoryOnlyReason as WhyMemory, OpenError, OpenResult as How, OpenResult, Opening, Pace, Permit,
    Persistence as Keeping, Progress, RecordText, Refused, Reserve, Rewritten, RunId, Saved, Session,
    StoredRun, Travel, Unreadable, delete, last, read_cells, remember, share, stored_runs,
    student_result as result, travel,
};
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub use crate::page::common::browser::{
    ImportSource as Parcel, NextFrame as Next, ProgressCallback as GoesOn, RunChoice as Which,
    RunInOtherTab as Elsewhere, RunSlot as Shelf, fast_forward as go_ahead, import as unwrap,
    set_preference as prefer, *,
};

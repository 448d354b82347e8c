//! The released paths of `raftglass::browser`.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub use crate::page::browser::{
    ImportSource as Parcel, NextFrame as Next, ProgressCallback as GoesOn, RunChoice as Which,
    RunInOtherTab as Elsewhere, RunSlot as Shelf, fast_forward as go_ahead, import as unwrap,
    set_preference as prefer, *,
};
pub use raftglass_run::{
    Alone, Arrival, FoundCells, Header, HeaderError, HeaderLine, Keeping, Lease, OpenError,
    OpenResult as How, OpenResult, Opening, Pace, Permit, Progress, RecordText, Refused, Reserve, Rewritten,
    RunId, Saved, Session, StoredRun, Travel, Unreadable, WhyMemory, delete, last, read_cells, remember,
    result, share, stored_runs, travel,
};

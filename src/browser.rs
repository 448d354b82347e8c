//! Browser APIs: animation frames, localStorage, locks between tabs, workers. The stored format is that of [`run`](crate::run).
//!
//! | to read | look into |
//! |---|---|
//! | opening a stored run; importing one from a link or file | `page_session.rs`; `import.rs` |
//! | keeping the open file across a reload | `kept_file.rs` |
//! | storage, preferences, metadata of runs | `web_storage.rs`, `preferences.rs`, `run_notes.rs` |
//! | only one tab writes a run | `lock.rs` |
//! | unload, reload, new versions; the panic hook | `lifecycle.rs`; `rescue.rs` |

#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod animation;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod code_splitting;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod import;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod kept_file;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod lifecycle;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod lock;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod page_session;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod preferences;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub mod random;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub mod rescue;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod run_notes;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod wait;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
mod web_storage;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub mod worker;

// Where the first releases had them.
pub use crate::run::{
    Alone, Arrival, FoundCells, Header, HeaderError, HeaderLine, Keeping, Lease, OpenError, OpenResult,
    Opening, Pace, Permit, Progress, RecordText, Refused, Reserve, Rewritten, RunId, Saved, Session,
    StoredRun, Travel, Unreadable, WhyMemory, delete, last, read_cells, remember, result, share, stored_runs,
    travel,
};

#[doc(hidden)]
pub use crate::released::run::*;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use animation::{AnimationLoop, NextFrame};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub(crate) use code_splitting::fetched_with;
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use import::{ImportSource, RunSlot, early_file, import, take_early_file};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use kept_file::{forget_file, has_kept_file, keep_file, kept_file};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use lifecycle::{Leaving, cannot_answer, is_outdated, reload};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use lock::{Locked, TabLock, lock};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use page_session::{
    Opened, PageSession, ProgressCallback, Request, RunChoice, RunInOtherTab, UnreadableRun, anew,
    delete_run, fast_forward, last_here, open, runs,
};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use preferences::{preference, set_preference};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use run_notes::{moment, note_use, run_note, set_run_note, used_last};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use wait::{drawn, pause};
#[cfg(all(target_arch = "wasm32", feature = "page"))]
pub use web_storage::{Area, WebStorage};

#[cfg(all(target_arch = "wasm32", feature = "page"))]
#[doc(hidden)]
pub use crate::released::browser::*;

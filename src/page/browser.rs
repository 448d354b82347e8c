//! Browser APIs: animation frames, localStorage, locks between tabs, workers. The stored format is that of [`run`](raftglass_run).
//!
//! | to read | look into |
//! |---|---|
//! | opening a stored run; importing one from a link or file | `page_session.rs`; `import.rs` |
//! | keeping the open file across a reload | `kept_file.rs` |
//! | storage, preferences, metadata of runs | `web_storage.rs`, `preferences.rs`, `run_notes.rs` |
//! | only one tab writes a run | `lock.rs` |
//! | unload, reload, new versions; the panic hook | `lifecycle.rs`; `rescue.rs` |

mod animation;
mod code_splitting;
mod import;
mod kept_file;
mod lifecycle;
mod lock;
mod page_session;
mod preferences;
pub mod random;
pub mod rescue;
mod run_notes;
mod wait;
mod web_storage;
pub mod worker;

pub use animation::{AnimationLoop, NextFrame};
pub(crate) use code_splitting::fetched_with;
pub use import::{ImportSource, RunSlot, early_file, import, take_early_file};
pub use kept_file::{forget_file, has_kept_file, keep_file, kept_file};
pub use lifecycle::{Leaving, cannot_answer, is_outdated, reload};
pub use lock::{Locked, TabLock, lock};
pub use page_session::{
    Opened, PageSession, ProgressCallback, Request, RunChoice, RunInOtherTab, UnreadableRun, anew,
    delete_run, fast_forward, last_here, open, runs,
};
pub use preferences::{preference, set_preference};
pub use run_notes::{moment, note_use, run_note, set_run_note, used_last};
pub use wait::{drawn, pause};
pub use web_storage::{Area, WebStorage};

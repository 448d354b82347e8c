//! What durable state looks like as bytes: a few cells of legible text, each set or removed as a whole, as a
//! browser's storage does it.
//!
//! | cell | holds |
//! |---|---|
//! | `state` | term, vote, the last entry's name, and the entries of the last block, the tail |
//! | `log/1`, `log/65`, … | 64 entries each, a line each: all blocks before the tail |
//!
//! ```text
//! raftglass disk 1
//! term 4
//! vote S2
//! last 2@3 #bf422eea
//! tail 1
//! check #459dbac2
//! 1 1 no-op #bca47b08
//! 2 3 set x 5 #bf422eea
//! ```
//!
//! An entry's line is its index, its term, what it carries, and a checksum of all that and of the checksum of the
//! line before: an edited, missing or older line is noticed where the chain breaks, whichever cell it stands in.
//! `last` names the end of the chain; `check` is a checksum of the lines above it.
//!
//! Setting `state` is what commits a write. Blocks that move out of the tail are set before, and nobody looks at
//! them until then; a log that is cut in a block before the tail takes that block's entries into the tail first, and
//! the blocks after it do not count from then on. So after any number of a write's [`changes`] a [`recover`]y finds
//! either what was or what is to be. A finished disk is a function of its [`Durable`] alone, and a write costs what
//! has changed and one block at most, however long the log is.
//!
//! Where cells are kept is a [`Storage`]'s: [`KeyValues`] in memory, a browser's storage, or the files of a directory
//! (`FileStore`). A disk without any cell counts as new. So that a lost one is not taken for a new one, a directory is
//! marked once it has held a disk, and a browser's run has its record.
//!
//! A server of its own is better off with a `LogFile`: the same lines in one file, which each write appends to.
//!
//! ```
//! # mod raftglass { pub use raftglass_raft as raft; pub use raftglass_node::store; }
//! use raftglass::raft::{Durable, Entry, Index, Log, Term, Write};
//! use raftglass::store::{self, KeyValues, Storage};
//!
//! let mut cells = KeyValues::default();
//! let log: Log = [Entry::command(Term(1), *b"set x 5")].into_iter().collect();
//! let write = Write { term: Term(1), vote: None, log, changed_from: Index(1) };
//! let changes = store::changes(&cells, &write);
//! store::apply(&mut cells, &changes)?;
//!
//! assert!(cells.get("state").is_some_and(|text| text.contains("\n1 1 set x 5 #")));
//! let mut expected = Durable::default();
//! expected.complete(&write);
//! assert_eq!(store::recover(&cells)?, expected);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! [`Durable`]: raftglass_raft::Durable

mod chain;
mod corruption;
mod escape;
#[cfg(not(target_arch = "wasm32"))]
mod files;
mod key;
mod key_values;
mod line;
mod lines;
mod recovery;
mod repair;
mod state;
mod storage;
mod write;

pub use corruption::{Corruption, Expected, FoundContent};
#[cfg(all(feature = "tcp", not(target_arch = "wasm32")))]
pub(crate) use files::storage_error;
#[cfg(not(target_arch = "wasm32"))]
pub use files::{Directory, FileStore, LogFile, OpenError, OsDirectory};
#[doc(hidden)]
pub use key::STATE;
pub use key_values::KeyValues;
pub use line::Checksum;
#[doc(hidden)]
pub use recovery::may_be_whole;
pub use recovery::recover;
pub use repair::{Repair, repair, wipe};
pub use storage::{Change, Storage, StorageError, apply};
pub use write::{changes, image};

// Names from earlier releases.
#[doc(hidden)]
pub use self::{Checksum as Sum, FoundContent as Found};
#[doc(hidden)]
#[deprecated(note = "use `KeyValues`")]
pub type Cells = KeyValues;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
#[deprecated(note = "use `OsDirectory`")]
pub type Folder = OsDirectory;

/// The version of the format; a newer one is refused.
pub const VERSION: u64 = 1;

/// The most entries in a block.
pub const BLOCK: u64 = 64;

//! Sharing of runs, as a link whose URL fragment holds the whole run, or as a human-readable file.
//!
//! A [`SharedRun`] holds the branches of a run (the active one first) with their records, end positions and
//! digests, and the sender's position and view settings. [`Export`] creates one from a run. [`Reopening`]
//! replays it and reports whether the outcome is the same.
//!
//! | topic | files |
//! |---|---|
//! | data types | `shared_run.rs`, `view_settings.rs` |
//! | text format, for files and (more compact) for links | `serialize.rs`, `parse.rs`, `directives.rs`, `action_lines.rs` |
//! | text format of the branches in storage | `stored_branches.rs` |
//! | link encoding | `link.rs`, `link_repair.rs`, `deflate.rs`, `dictionary.rs` |
//! | built-in and attached scripts | `builtin_scripts.rs`, `attached_script.rs`, `task_link.rs` |
//! | export and import | `export.rs`, `import.rs`, `replay_verification.rs`, `script_execution.rs`, `replay_checksums.rs` |
//!
//! # File format
//!
//! A file is the record of the active branch in the syntax of [`raftglass_script::script`], so it is also a
//! valid script. All other data is in comments: `//:` starts a *directive*, and `//|` an action of an
//! inactive branch.
//!
//! ```text
//! //: run 1
//! raftglass engine=1 seed=7 servers=5 …
//! @412345 #96 propose S2 "set x 5"
//! //: ends @1234567 #890 digest 0123456789abcdef
//! //: checks 1a2b 3c4d …
//! //: branch leaves 1 after 1 named another way
//! //| @500000 #121 crash S2
//! //: ends @900000 #412 digest 89abcdef01234567
//! //: shows @700000 #312
//! //: view selected=S2 tab=network speed=100000 playing
//! ```
//!
//! `@` is the virtual time in microseconds, and `#` the number of events. `checks` lists the low 16 bits of
//! the running digest at evenly spaced events, to locate where another engine version first diverges. The
//! script that produced the run may follow, one directive per line: `//: script crash S1`. Unknown directives
//! and view settings are ignored.
//!
//! # Link format
//!
//! `#run=1.` is followed by the URL-safe base64 encoding of the compressed data's length (LEB128), 32 bits of
//! its xxh64 hash, and the data itself: raw deflate with a preset dictionary. The text is that of a file, but
//! with positions relative to the previous action and without `//|`. If the run begins like a [built-in
//! script](SHIPPED), a directive such as `//: based on figure_8 HASH engine 1 after 12` replaces the setup
//! and the first twelve actions.

mod action_lines;
mod attached_script;
mod builtin_scripts;
mod deflate;
mod dictionary;
mod directives;
mod error;
mod export;
mod import;
mod limits;
mod link;
mod link_repair;
mod parse;
mod replay_checksums;
mod replay_verification;
mod script_execution;
mod serialize;
mod shared_run;
mod stored_branches;
mod task_link;
mod view_settings;

pub use attached_script::{performance_at, script_in_file, with_script};
pub use builtin_scripts::{SHIPPED, Shipped};
pub use error::ShareError;
pub use export::Export;
pub use import::Import;
pub use limits::{MAX_ACTIONS, MAX_BRANCHES, MAX_EVENTS, MAX_FILE_BYTES};
pub use link::{
    MAX_LINK_BYTES, from_fragment, script_in_fragment, to_fragment, to_fragment_with, to_plain_fragment,
};
pub use link_repair::names_run;
#[doc(hidden)]
pub use link_repair::undo_transport_encoding;
pub use parse::{FromFile, from_file, from_graded_file, is_foreign, resembles_script, script_from_file};
pub use replay_verification::{Agreement, Reopened, ReopenedBranch, Reopening};
pub use script_execution::ScriptExecution;
pub use serialize::to_file;
pub use shared_run::{SharedBranch, SharedRun};
pub(crate) use stored_branches::{Lineage, StoredBranches};
pub use task_link::SharedTask;
pub use view_settings::{Selected, View};

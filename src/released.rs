//! The released paths of modules whose items now come from several crates.
//!
//! Only `lib.rs` imports this module, and `tests/released/names` checks it. New code uses the crates directly.

#[cfg(feature = "simulator")]
#[doc(hidden)]
pub mod browser;
#[cfg(feature = "simulator")]
#[doc(hidden)]
pub mod text;
#[cfg(feature = "simulator")]
#[doc(hidden)]
pub mod ui;

/// The algorithm: leader election, log replication, persistence and restart, without I/O, clock or randomness.
///
/// The front page of [`raftglass_raft`] leads from each line of the paper's Figure 2 to its code and its test.
pub mod raft {
    pub use raftglass_raft::*;
}

/// An open run: its storage, history and branches, and its links and files. See [`raftglass_run`].
#[cfg(feature = "simulator")]
pub mod run {
    pub use raftglass_run::*;

    /// Checks result codes against the built-in lessons and challenges.
    pub mod lessons {
        pub use crate::lessons::*;
    }
}

/// The interface to a host page: URL parameters, messages, and typed views and events. See [`raftglass_embed`].
#[cfg(feature = "simulator")]
pub mod embed {
    pub use raftglass_embed::*;

    /// The JavaScript API, which `docs/reference/javascript-api.md` describes.
    #[cfg(any(feature = "api", test))]
    pub mod api {
        pub use crate::api::*;
    }
}

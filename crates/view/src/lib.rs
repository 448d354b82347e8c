//! The view models of the page: everything that the components of `raftglass` draw and that can be computed without a
//! browser, such as the geometry of the ring, the visible columns of a log, or the effect of a key.
//!
//! This crate must never use a browser API, or contain Raft logic or sentences. It is not public API: new items may
//! change in any release. Released paths remain in `raftglass::ui`.
//!
//! | module | contents |
//! |---|---|
//! | [`shell`] | the command palette, presenter mode, the introduction, the trace viewer |
//! | [`picture`] | a part of a run as one animated SVG |
//! | [`panels`] | a module for each panel |
//! | [`learn`] | a learner's progress |
//! | [`timeline`] | time travel: marks and branches |
//! | [`stage`] | the ring: servers, links, messages, and the narration |
//! | [`shared_models`] | shared views of a cluster, shapes and keys |

#![warn(clippy::unwrap_used, clippy::expect_used)]
#![allow(missing_docs, reason = "the crate is not public API")]

mod earlier_names;
pub mod learn;
pub mod panels;
pub mod picture;
#[cfg(test)]
mod sentence_tests;
pub mod shared_models;
pub mod shell;
pub mod stage;
pub mod timeline;

// Names from earlier releases.
#[doc(hidden)]
pub use self::shared_models as kit;

//! Runs the Raft algorithm in a service.
//!
//! This crate must never send a message before the state that it depends on is durable. It is public API: `raftglass`
//! re-exports each module under the same name.
//!
//! | module | contents |
//! |---|---|
//! | `handle` | a server that runs in its own threads, behind a cloneable handle |
//! | [`node`] | the event loop around the algorithm, client sessions, and a TCP host (feature `tcp`) |
//! | [`store`] | the storage format of durable state, with checksums and recovery |
//! | [`wire`] | the binary format of messages |
//! | [`kv`] | a small key-value service |

#![warn(clippy::unwrap_used, clippy::expect_used)]

#[cfg(not(target_arch = "wasm32"))]
pub mod handle;
pub mod kv;
pub mod node;
#[cfg(not(target_arch = "wasm32"))]
mod runtime;
pub mod store;
pub mod wire;

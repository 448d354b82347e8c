//! This crate's integration tests, in one binary to reduce link time.

#![cfg(not(target_arch = "wasm32"))]

mod maelstrom;
mod numbering;
mod script_hints;
mod violations;

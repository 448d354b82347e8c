//! The integration tests of this crate, combined into one binary to reduce link time.

#![cfg(not(target_arch = "wasm32"))]

mod parsing;
mod scripts;
mod search;
mod strategies;

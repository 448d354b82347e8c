//! The integration tests of this crate, combined into one binary to reduce link time.

#![cfg(not(target_arch = "wasm32"))]

mod parsing;
mod proptest_generators;
mod scripts;
mod search;
mod survey;

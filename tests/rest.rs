//! The native tests of the root package and the tests that span crates, in one binary to save linking time.

#![cfg(not(target_arch = "wasm32"))]

mod cli;
mod docs;
mod examples;
mod fuzz;
mod hook;
mod kv_server;
mod layout;
mod released;
mod scripts;
mod still;
mod version;
mod walk;

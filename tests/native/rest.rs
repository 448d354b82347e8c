//! The native tests of the root package and the tests that span crates, in one binary to save linking time.

#![cfg(not(target_arch = "wasm32"))]

mod auto_traits;
mod cli;
mod docs;
mod examples;
mod fuzz;
mod go_hook;
mod kv_server;
mod loading_picture;
mod paper_guide;
#[path = "../released/released.rs"]
mod released;
mod scripts;
mod version;
mod workspace_layout;

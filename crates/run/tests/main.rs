//! The crate's integration tests, in a single binary to reduce link time.

#![cfg(not(target_arch = "wasm32"))]

#[path = "../../script/tests/proptest_generators.rs"]
#[allow(dead_code, reason = "the tests of the script crate use the rest")]
mod any;
#[path = "../../../tests/fixtures/links/outcome.rs"]
mod links;
mod program;
mod session;
mod share;

//! The integration tests of this crate, in one program, which links faster than many.

#![cfg(not(target_arch = "wasm32"))]

#[path = "../../script/tests/strategies.rs"]
#[allow(dead_code, reason = "the tests of the script crate use the rest")]
mod any;
#[path = "../../../tests/links/outcome.rs"]
mod links;
mod session;
mod share;

//! The integration tests of this crate, in one binary to reduce link time.

#![cfg(not(target_arch = "wasm32"))]

#[path = "../../../tests/support/seeds.rs"]
mod seeds;
mod sim;
mod swarm;

//! The integration tests of this crate, in one binary to reduce link time.

#![cfg(not(target_arch = "wasm32"))]

mod sim;
mod swarm;

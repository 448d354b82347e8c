//! The integration tests of this crate, in a single binary to reduce link time.

#![cfg(not(target_arch = "wasm32"))]

mod trace;

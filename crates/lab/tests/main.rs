//! The integration tests of this crate, in one program, which links faster than many.

#![cfg(not(target_arch = "wasm32"))]

mod lab;
mod linearizability;

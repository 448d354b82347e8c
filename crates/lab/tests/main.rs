//! This crate's integration tests, in one binary to reduce link time.

#![cfg(not(target_arch = "wasm32"))]

mod lab;
mod linearizability;
mod maelstrom;
mod schedules;
mod steps;
mod time_limit;

//! Fuzz tests for all external input.
//!
//! A decoder must return either exactly the encoded value or an error with a location. A server must keep its
//! invariants whatever messages it receives.
//!
//! Each target mutates valid input, and also accepts arbitrary bytes. `cargo test` runs the same cases every
//! time, and `RAFTGLASS_FUZZ=100` runs 100 times as many. A failing case is shrunk, and printed with its
//! seed and the command that reruns it. `./dev fuzz` runs a target under coverage-guided libFuzzer.

mod disk;
mod disk_files;
mod engine;
mod frames;
mod invariant_checker;
mod lab_programs;
mod links;
mod message_generators;
mod mutation;
mod node;
mod runs;
mod scripts;
mod server;
mod traces;
mod user_input;
mod wire;

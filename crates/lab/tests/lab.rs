//! The Raft lab's tests (`raftglass_lab`) on this project's own servers.
//!
//! Each test runs with 100 seeds, each with disks that take no time and with disks that take up to 10 ms a write.
//! `RAFTGLASS_SEEDS=1000 cargo test lab::` runs more; a failure prints the command that runs it alone.
//! `docs/dev/tests.md` says how they compare to the lab's and what they measure; its table is printed by
//! `cargo test lab::table -- --ignored --nocapture`.

mod core;
mod fidelity;
mod seeds;
mod setup;
mod table;

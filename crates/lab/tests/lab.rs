//! Runs the lab's tests (`raftglass_lab`) on this project's own Raft.
//!
//! Each test runs with 100 seeds, both with instant disks and with disks that take up to 10 ms per write.
//! `RAFTGLASS_SEEDS=1000 cargo test lab::` runs more; a failure prints the command that reproduces it.
//! A table that compares the results with MIT's is printed by
//! `cargo test lab::table_of_run_statistics -- --ignored --nocapture`.

mod harness;
pub mod node_servers;
pub mod seeds;
mod table_of_run_statistics;
pub mod timeouts_and_disk_models;

//! Tests of the `raftglass` binary.
//!
//! `tests/api/command.test.mjs` runs the same cases against the npm package's CLI.

mod cargo_packages;
mod cases;
mod check;
mod completions;
mod conventions;
mod duration_units;
mod exam;
mod grading;
mod grading_layouts;
mod grading_lists;
mod harness;
mod lab;
mod large_runs;
mod own_files;
mod picture;
mod protected_inputs;
#[path = "../released/cli.rs"]
mod released;
mod repeated_commands;
mod script_files;
mod script_messages;
mod skeletons;
mod storyboard;

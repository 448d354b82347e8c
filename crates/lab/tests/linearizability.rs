//! Tests of the linearizability checker (`raftglass_lab::linearizability`): examples, a comparison with
//! stateright, and client histories of simulated clusters.
//!
//! The simulator's `examples/swarm.rs` also uses `history.rs`.

mod checker;
mod crosscheck;
mod history;
mod simulation;

use raftglass_lab::linearizability::*;

//! The checker of histories (`raftglass_lab::linearizability`), held against stateright's, and clients of simulated clusters.
//!
//! `examples/swarm.rs` has this, too.

mod checker;
mod crosscheck;
mod history;
mod worlds;

use raftglass_lab::linearizability::*;

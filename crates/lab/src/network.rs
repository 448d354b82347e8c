//! The simulated network with its cluster, the checks at each step, and the record of a run.

pub(crate) mod cluster;
pub(crate) mod event_log;
pub(crate) mod event_queue;
mod links;
pub(crate) mod safety;
pub(crate) mod step_log;
pub(crate) mod storm;
pub(crate) mod trace;

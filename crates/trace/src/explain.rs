//! Derives hints and the servers' states, to help with finding a bug. Nothing here changes a verdict.

mod fault_context;
mod hints;
pub(crate) mod server_states;
pub(crate) mod stale_vote_counting;

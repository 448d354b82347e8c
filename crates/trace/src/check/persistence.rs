//! Checks that state is saved before any step depends on it.

mod dependent_steps;
pub(crate) mod disks;
mod layouts;
pub(crate) mod save_before_reply;
pub(crate) mod saved_state;

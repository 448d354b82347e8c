//! Runs a script on a simulated cluster, evaluates its conditions, and explains a failure.

#[doc(hidden)]
pub mod bar;
pub(super) mod client_results;
pub(super) mod cluster_conditions;
pub(super) mod condition_eval;
pub(super) mod driven_cluster;
pub(super) mod failure;
pub(super) mod failure_cause;
pub(super) mod late_heartbeat;
pub(super) mod player;
pub(super) mod roles;
pub(super) mod runner;
pub(super) mod trace_format;
pub(super) mod transcript;

//! MIT's tests, and the harness in which they run.

mod agreement;
mod churn;
mod disconnection_scenarios;
mod elections;
pub(crate) mod harness;
mod persistence;
mod rpc_count_scenarios;
pub(crate) mod suite;
pub(crate) mod tasks;

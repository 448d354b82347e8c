//! Divides the events of a file into runs, tests and Raft groups.

mod call_counters;
pub(crate) mod groups;
mod restarts;
pub(crate) mod runs;
pub(crate) mod separate_servers;
pub(crate) mod test_boundaries;
pub(crate) mod test_endings;
mod unnamed_groups;

//! The test results of *Write Raft*.

pub mod test_result;
pub mod test_results;

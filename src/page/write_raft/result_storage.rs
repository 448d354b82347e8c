//! Keeps the test results of *Write Raft* in localStorage.

use crate::page::common::browser;
use raftglass_view::write_raft::test_results::TestResults;

const PREFERENCE_KEY: &str = "my-raft-results";

/// Loads the results. They are empty if none are stored.
pub fn load() -> TestResults {
    TestResults::read(&browser::preference(PREFERENCE_KEY).unwrap_or_default())
}

pub fn store(results: &TestResults) {
    browser::save_progress(PREFERENCE_KEY, &results.stored());
}

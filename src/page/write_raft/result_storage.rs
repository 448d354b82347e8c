//! Keeps the test results of *Write Raft* in localStorage, as long as that leaves room for the program.

use crate::page::common::browser::WebStorage;
use raftglass_node::store::Storage as _;
use raftglass_view::write_raft::test_results::TestResults;

const KEY: &str = "raftglass/preference/my-raft-results";
/// The free space that must remain beside the results and another copy of the program, in characters.
const RESERVE: usize = 16_000;

/// Loads the results. They are empty if none are stored, or if the storage is blocked.
pub fn load() -> TestResults {
    TestResults::read(&WebStorage::local().ok().and_then(|storage| storage.get(KEY)).unwrap_or_default())
}

/// Stores the results, or removes them if the storage is nearly full.
pub fn store(results: &TestResults, program: &str) {
    if let Ok(storage) = WebStorage::local() {
        store_text(storage, &results.stored(), program);
    }
}

/// Removes the stored results if the storage has become nearly full.
pub fn make_room_for(program: &str) {
    if let Ok(storage) = WebStorage::local()
        && let Some(text) = storage.get(KEY)
    {
        store_text(storage, &text, program);
    }
}

fn store_text(mut storage: WebStorage, text: &str, program: &str) {
    // Browsers do not report the free space, so a longer value tests for it.
    let padded = text.to_owned() + &" ".repeat(program.len() + RESERVE);
    if storage.set(KEY, &padded.into()).and_then(|()| storage.set(KEY, &text.into())).is_err() {
        storage.remove(KEY).ok();
    }
}

//! Finds the tests whose end is not in the trace.

use crate::model::{EventKind, Test};
use raftglass_raft::EntryId;

/// Sets [`Test::unfinished`] and [`Test::truncated`] in the tests of one run.
///
/// A trace records ends if it has one. A trace whose only cluster is named by a `test` event is assumed to
/// record them, too, because the hook writes both events.
pub(crate) fn mark_missing_ends(tests: &mut [Test], has_test_events: bool, is_truncated: bool) {
    // The lab names each phase of some tests, and only the last phase has an end.
    let lacks_end =
        |index: &usize| tests[*index].end.is_none() && tests.get(index + 1).is_none_or(starts_cluster);
    let without_end: Vec<usize> = (0..tests.len()).filter(lacks_end).collect();
    let records_ends =
        tests.iter().any(|test| test.end.is_some()) || has_test_events && without_end.len() == 1;
    for index in without_end {
        let truncated = is_truncated && index + 1 == tests.len();
        (tests[index].truncated, tests[index].unfinished) = (truncated, records_ends && !truncated);
    }
}

/// Returns whether `test` begins with the start of a new cluster, as opposed to a restart between two phases.
fn starts_cluster(test: &Test) -> bool {
    let first_request = test.calls().find_map(|(_, call)| call.log_position());
    test.events.first().is_some_and(|event| matches!(event.what, EventKind::Start(_)))
        && first_request.is_none_or(|last| last == EntryId::default())
}

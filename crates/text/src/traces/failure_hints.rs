//! Hints for a test that failed although its trace has no error.

use super::{hangs, not_judged};
use crate::Label;
use raftglass_trace::{Judgement, Test, Trace};

pub const OTHER_REASONS: Label = label!(
    "No message shows why this test failed. Look for a deadlock, a data race (go test -race) or an election timeout that is too \
     long."
);
const NO_ENTRY_HINT: Label =
    label!("The test failed, and no leader sent an entry. Check that Start appends the command.");

/// Suggests what to look for if a test did not pass, but no step of its trace is wrong. Returns `None` in any
/// other case, or without a suggestion.
pub fn why_failed(trace: &Trace, test: &Test, judgement: &Judgement) -> Option<String> {
    let is_correct = judgement.first.is_none() && not_judged(trace, test, judgement).is_none();
    if !is_correct || test.failed == Some(false) || !test.hangs.is_empty() {
        return None;
    }
    let reason = if test.lacks_entries() { NO_ENTRY_HINT } else { OTHER_REASONS };
    let reason = test.failed.map(|_| reason.to_string());
    let pace = test.paced_by_heartbeats().map(|pace| hangs::pace(trace, &pace));
    let reasons: Vec<String> = reason.into_iter().chain(pace).collect();
    (!reasons.is_empty()).then(|| reasons.join(" "))
}

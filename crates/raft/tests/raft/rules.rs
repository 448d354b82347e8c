//! For each rule of the paper, the smallest run that violates the expected properties with the rule off, and
//! none with it on.

use super::safety::SafetyProperty::{self, *};
use super::scripted_cluster::Run;
use raftglass_raft::*;

mod combinations;
mod elections;
mod liveness;
mod replication;

const ON: fn() -> Rules = Rules::default;

/// The logs of three new servers.
const EMPTY: &[&[u64]] = &[&[], &[], &[]];

/// Runs `scenario` on servers in `term` with these logs. Asserts that it violates exactly `expected` with the
/// rules `off`, and nothing with all rules on.
#[track_caller]
fn assert_violates(
    off: Rules,
    expected: &[SafetyProperty],
    term: u64,
    logs: &[&[u64]],
    scenario: impl Fn(&mut Run),
) {
    assert!(off.modified());
    let violations = |rules: Rules| {
        let mut run = Run::new(rules, term, logs);
        scenario(&mut run);
        Vec::from_iter(run.safety.violated)
    };
    assert_eq!(violations(Rules::default()), [], "with the rule");
    assert_eq!(violations(off), expected, "without the rule");
}

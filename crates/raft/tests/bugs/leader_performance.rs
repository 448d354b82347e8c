//! Bugs in which a leader's work per message grows with the number of uncommitted entries.

use super::harness::*;
use raftglass_raft::*;

/// Counts the decisions, messages, applies and writes that one acknowledgement causes while `backlog` entries
/// are uncommitted.
fn work(backlog: u64) -> [usize; 4] {
    let mut leader = Server::with_log(1, 5, 0, &[]);
    leader.elect(&[2, 3]);
    (2..=5).for_each(|follower| leader.matched(follower, 0));
    for _ in 0..backlog {
        leader.propose("x");
    }
    leader.sent();
    leader.matched(2, backlog / 2);
    leader.output = Output::explained();
    leader.matched(3, 1);
    assert_eq!(leader.commit(), 1);
    let Output { decisions, messages, applies, writes, .. } = &leader.output;
    [decisions.as_ref().map_or(0, Vec::len), messages.len(), applies.len(), writes.len()]
}

/// raft-io 1.0.0: on each acknowledgement the leader scanned all uncommitted entries to find those on a
/// majority, so it slowed down as clients sent more at once. Figure 2 asks for one N, which follows from the
/// matchIndexes alone. This test counts the observable work: decisions, messages, applies and writes. The
/// benchmarks measure the time.
#[test]
fn acknowledgement_costs_more_the_more_entries_wait() {
    // Exceeds the window of entries in flight.
    let baseline = work(1000);
    assert_eq!(baseline[2], 1, "one entry is applied");
    for backlog in [4000, 16_000] {
        assert_eq!(work(backlog), baseline, "with {backlog} uncommitted entries");
    }
}

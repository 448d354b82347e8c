//! Tests of logs that begin with a bootstrap entry, as those of many libraries do.

use super::builder::{TraceBuilder, assert_correct, fault_in_last_line, judged, unchecked};
use raftglass_trace::{Check, Fault, SkipReason};

/// Returns a trace whose logs begin with an entry of term 1. Server 0 leads term 2.
fn bootstrapped() -> TraceBuilder {
    let mut lines = TraceBuilder::new("bootstrap");
    lines.text = lines.text.replace(r#""start""#, r#""start","state":[]"#);
    lines.vote(0, 1, 2, (1, 1), (2, true));
    lines.append((0, 1, 2), (1, 1), &[], 1, (2, true));
    lines
}

#[test]
fn a_server_may_begin_with_or_without_the_bootstrap_entry() {
    for has_entry in [false, true] {
        let mut lines = bootstrapped();
        lines.append((0, 2, 2), (1, 1), &[], 1, (2, has_entry));
        assert_correct(&lines.text);
    }
}

#[test]
fn commits_after_a_bootstrap_entry_are_checked_if_the_disks_were_empty() {
    let mut lines = bootstrapped();
    lines.append((0, 1, 2), (1, 1), &[2], 2, (2, true));
    assert!(matches!(fault_in_last_line(&lines), Fault::NotCommitted { .. }));
    let text = lines.text.replace(r#","state":[]"#, "");
    assert_eq!(judged(&text).0, None);
    assert_eq!(unchecked(&text, Check::Commits), [(SkipReason::NoStart, Some(lines.count() - 1))]);
}

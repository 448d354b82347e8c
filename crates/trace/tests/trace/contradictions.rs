//! Tests of faults in which a server contradicts an earlier line.

use super::builder::{TraceBuilder, fault_in_last_line, judged};
use raftglass_trace::{Earlier, Fault, Loss, LossKind};

/// Line in which server 1 accepts the entries of `TraceBuilder::replicated`.
const ACCEPTED: usize = 7;

fn accepted(loss: Option<(usize, LossKind)>) -> Option<Earlier> {
    Some(Earlier {
        line: ACCEPTED,
        was_sender: false,
        is_only_named: false,
        loss: loss.map(|(line, kind)| Loss { line, kind }),
    })
}

/// Returns the earlier line that the fault in the last line contradicts.
fn earlier(lines: &TraceBuilder) -> Option<Earlier> {
    match fault_in_last_line(lines) {
        Fault::Answer { earlier, .. } | Fault::LostLog { earlier, .. } => earlier,
        other => panic!("{other:?}"),
    }
}

fn apply_snapshot(lines: &mut TraceBuilder, index: u64) {
    lines.event("apply-snapshot", 1);
    lines.change_last("}", &format!(",\"index\":{index},\"term\":1}}"));
}

#[test]
fn a_rejected_entry_names_its_acceptance_and_the_request_that_deleted_it() {
    for has_heartbeat in [false, true] {
        let mut lines = TraceBuilder::replicated("a late heartbeat", 1);
        if has_heartbeat {
            lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
        }
        let loss = has_heartbeat.then_some((lines.count(), LossKind::AppendEntries));
        lines.append((0, 1, 1), (1, 1), &[], 1, (1, false));
        assert_eq!(earlier(&lines), accepted(loss));
    }
}

#[test]
fn a_restart_is_the_cause_only_if_there_was_one() {
    for restarts in [false, true] {
        let mut lines = TraceBuilder::replicated("a shorter log", 2);
        if restarts {
            lines.event("crash", 1);
            lines.event("start", 1);
        }
        let loss = restarts.then_some((lines.count(), LossKind::Restart));
        lines.vote(1, 2, 2, (0, 0), (2, false));
        assert_eq!(earlier(&lines), accepted(loss));
    }
}

#[test]
fn a_snapshot_must_not_move_the_state_machine_backwards() {
    let mut lines = TraceBuilder::replicated("an old snapshot", 2);
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    lines.apply(1, 1, "1");
    lines.apply(1, 2, "2");
    let (applied, line) = (lines.text.clone(), lines.count());
    apply_snapshot(&mut lines, 2);
    apply_snapshot(&mut lines, 1);
    let fault = fault_in_last_line(&lines);
    assert!(
        matches!(fault, Fault::OldSnapshot { index: 1, applied: 2, earlier_line, .. } if earlier_line == line)
    );
    // After a restart, the server applies the snapshot from its disk while the old instance still runs.
    lines.text = applied;
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.apply(1, 3, "3");
    apply_snapshot(&mut lines, 1);
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn a_rejected_request_does_not_replace_unsent_entries() {
    let mut lines = TraceBuilder::replicated("a former leader", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.vote(2, 0, 3, (1, 1), (3, true));
    lines.vote(2, 1, 4, (1, 1), (4, false));
    lines.append((2, 1, 3), (1, 1), &[3], 0, (4, false));
    lines.vote(1, 0, 5, (2, 2), (5, true));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn a_rejected_request_does_not_reveal_unsent_entries() {
    let mut lines = TraceBuilder::replicated("a former leader", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.append((0, 1, 1), (2, 1), &[], 0, (2, false));
    lines.vote(2, 1, 3, (1, 1), (3, false));
    lines.vote(1, 2, 4, (2, 2), (4, true));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn a_vote_for_an_older_log_names_the_entry_and_a_restart_that_may_have_lost_it() {
    for (restarts, shows_entry_again) in [(false, false), (true, false), (true, true)] {
        let mut lines = TraceBuilder::replicated("an older log", 1);
        lines.vote(2, 0, 2, (1, 1), (2, true));
        lines.append((2, 1, 2), (1, 1), &[2], 0, (2, true));
        let line = lines.count();
        // A wrong comparison explains the vote better than this late heartbeat does.
        lines.append((2, 1, 2), (1, 1), &[], 0, (2, true));
        if restarts {
            lines.event("crash", 1);
            lines.event("start", 1);
        }
        let restart = Loss { line: lines.count(), kind: LossKind::Restart };
        if shows_entry_again {
            lines.vote(1, 2, 3, (2, 2), (3, true));
        }
        lines.vote(0, 1, 4, (1, 1), (4, true));
        let loss = (restarts && !shows_entry_again).then_some(restart);
        assert_eq!(earlier(&lines), Some(Earlier { line, was_sender: false, is_only_named: false, loss }));
    }
}

#[test]
fn a_former_leader_may_have_lost_an_entry_when_it_stepped_down_or_never_had_it() {
    for is_only_named in [false, true] {
        let mut lines = TraceBuilder::replicated("a former leader", 1);
        lines.vote(1, 2, 2, (1, 1), (2, true));
        let (prev, entries) = if is_only_named { (2, &[][..]) } else { (1, &[1][..]) };
        lines.append((0, 1, 1), (prev, 1), entries, 0, (2, false));
        let line = lines.count();
        lines.append((1, 0, 2), (1, 1), &[], 0, (2, true));
        lines.vote(0, 2, 3, (1, 1), (3, true));
        assert_eq!(earlier(&lines), Some(Earlier { line, was_sender: true, is_only_named, loss: None }));
    }
}

#[test]
fn a_restart_is_no_cause_if_the_request_is_a_repetition_or_the_entry_is_still_there() {
    for (prev, entries, accepts_later, is_lost) in
        [(2, &[][..], false, true), (2, &[], true, false), (1, &[1], false, false)]
    {
        let mut lines = TraceBuilder::replicated("a rejection", 2);
        lines.event("crash", 1);
        lines.event("start", 1);
        lines.append((0, 1, 1), (prev, 1), entries, 0, (1, false));
        if accepts_later {
            lines.append((0, 1, 1), (2, 1), &[], 0, (1, true));
        }
        assert_eq!(judged(&lines.text).0.expect("a fault").1.loss().is_some(), is_lost, "{}", lines.text);
    }
}

#[test]
fn a_lost_entry_is_preferred_to_an_empty_reply() {
    for (accepted_term, term) in [(0, 1), (1, 1), (1, 2)] {
        let mut lines = TraceBuilder::replicated("no term in rejections", 1);
        lines.append((0, 1, 1), (0, 0), &[], 0, (accepted_term, true));
        let loss = (lines.count(), LossKind::AppendEntries);
        if term == 2 {
            lines.vote(0, 2, 2, (1, 1), (2, true));
        }
        lines.append((0, 1, term), (1, 1), &[], 0, (0, false));
        assert_eq!(earlier(&lines), accepted(Some(loss)));
    }
}

#[test]
fn an_empty_reply_is_no_lost_entry_without_a_cause_or_if_rejections_have_terms() {
    for has_rejection in [false, true] {
        let mut lines = TraceBuilder::replicated("empty reply", 1);
        if has_rejection {
            lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
            lines.append((0, 2, 1), (2, 1), &[], 0, (1, false));
        }
        lines.append((0, 1, 1), (1, 1), &[], 0, (0, false));
        assert_eq!(earlier(&lines), None);
    }
}

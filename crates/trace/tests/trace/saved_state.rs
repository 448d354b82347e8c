//! Tests of the check of what servers save.

use super::builder::{TraceBuilder, assert_correct, fault_in_last_line, judged, lose, unchecked};
use raftglass_raft::{Index, ServerId};
use raftglass_trace::{Check, DependentStep, Fault, SkipReason};
use std::fmt::Write;

/// Adds a save within the next handler, of a term, a vote, a log with a dummy entry, and a constant 0.
fn save(lines: &mut TraceBuilder, at: u64, term: u64, vote: i64, log: &[u64]) {
    let (time, len, last) = (lines.time + 1_020, log.len() + 1, log.last().unwrap_or(&0));
    let state = format!(r#"[{term},{vote},{{"len":{len},"first":[0],"last":[{last}]}},0]"#);
    writeln!(lines.text, r#"{{"t":{time},"event":"save","at":{at},"state":{state}}}"#).unwrap();
}

/// Returns a trace in which server 1 has elected server 0, and server 2 has heard nothing.
fn elected() -> TraceBuilder {
    let mut lines = TraceBuilder::new("saves");
    lines.text = lines.text.replace(r#""start""#, r#""start","records":["snapshots"],"state":[]"#);
    save(&mut lines, 0, 1, 0, &[]);
    save(&mut lines, 1, 1, 0, &[]);
    lines.vote(0, 1, 1, (0, 0), (1, true));
    lines
}

/// Returns the step of the fault in the last line, the line of the disk's state, and whether the handler saved.
fn unsaved(lines: &TraceBuilder) -> (DependentStep, usize, bool) {
    match fault_in_last_line(lines) {
        Fault::UnsavedState { step, disk_line, is_in_handler, .. } => (step, disk_line, is_in_handler),
        other => panic!("{other:?}"),
    }
}

fn server(number: u8) -> ServerId {
    ServerId::new(number + 1).unwrap()
}

#[test]
fn a_reply_needs_the_new_term() {
    let mut lines = elected();
    lines.append((0, 2, 1), (0, 0), &[], 0, (1, true));
    assert_eq!(unsaved(&lines), (DependentStep::Reply(server(0)), 3, false));
}

#[test]
fn a_save_before_the_vote_does_not_count() {
    let mut lines = elected();
    save(&mut lines, 2, 1, -1, &[]);
    lines.vote(0, 2, 1, (0, 0), (1, true));
    // So far, the constant may be the vote.
    assert_correct(&lines.text);
    assert_eq!(unchecked(&lines.text, Check::Persistence), [(SkipReason::UnknownLayout, Some(9))]);
    save(&mut lines, 2, 2, 1, &[]);
    lines.vote(1, 2, 2, (0, 0), (2, true));
    let fault = judged(&lines.text).0;
    assert!(
        matches!(
            fault,
            Some((
                9,
                Fault::UnsavedState { step: DependentStep::Vote(_), disk_line: 8, is_in_handler: true, .. }
            ))
        ),
        "{fault:?}"
    );
}

#[test]
fn a_state_without_any_vote_is_not_judged() {
    let mut lines = elected();
    save(&mut lines, 2, 1, 0, &[]);
    lines.vote(0, 2, 1, (0, 0), (1, true));
    save(&mut lines, 2, 2, 0, &[]);
    lines.vote(1, 2, 2, (0, 0), (2, true));
    assert_correct(&lines.text);
    assert_eq!(unchecked(&lines.text, Check::Persistence), [(SkipReason::UnknownLayout, Some(11))]);
}

#[test]
fn accepted_entries_must_be_in_the_saved_log() {
    for saved in [None, Some(&[][..]), Some(&[1])] {
        let mut lines = elected();
        saved.inspect(|log| save(&mut lines, 1, 1, 0, log));
        lose(&mut lines, |lines| lines.append((0, 2, 1), (0, 0), &[], 0, (1, true)));
        lines.time -= 1_000;
        lines.append((0, 1, 1), (0, 0), &[1, 1], 0, (1, true));
        let line = if saved.is_some() { 8 } else { 6 };
        assert_eq!(unsaved(&lines), (DependentStep::Accept(Index(2)), line, saved.is_some()));
    }
}

#[test]
fn a_leader_may_send_unsaved_entries_but_not_count_them() {
    for second_disk in [Some(0), Some(2), None] {
        let mut lines = elected();
        save(&mut lines, 1, 1, 0, &[1]);
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        second_disk.inspect(|at| save(&mut lines, *at, 1, 0, &[1]));
        lines.time += 1_000;
        lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
        if second_disk.is_some() {
            assert_correct(&lines.text);
            assert_eq!(unchecked(&lines.text, Check::Persistence), []);
        } else {
            assert_eq!(unsaved(&lines), (DependentStep::Commit(Index(1)), 5, false));
        }
    }
}

#[test]
fn an_apply_is_a_commit() {
    let mut lines = elected();
    save(&mut lines, 1, 1, 0, &[1]);
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    lines.apply(0, 1, "1");
    assert_eq!(unsaved(&lines), (DependentStep::Apply(1), 5, false));
}

#[test]
fn a_candidate_must_save_before_it_leads() {
    let mut lines = elected();
    save(&mut lines, 0, 2, 1, &[]);
    lines.vote(1, 0, 2, (0, 0), (2, true));
    assert_correct(&lines.text);
    lines.append((1, 0, 2), (0, 0), &[], 0, (2, true));
    let fault = judged(&lines.text).0;
    assert!(
        matches!(fault, Some((9, Fault::UnsavedState { step: DependentStep::VoteRequest, .. }))),
        "{fault:?}"
    );
}

#[test]
fn after_a_restart_only_the_restored_state_counts() {
    let mut lines = elected();
    lines.event("start", 1);
    lines.change_last("}", r#","state":[]}"#);
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    assert_eq!(unsaved(&lines), (DependentStep::Reply(server(0)), 8, false));
}

#[test]
fn a_state_that_cannot_be_read_accuses_nobody() {
    let too_long = format!("[{}0],", "0,".repeat(32));
    let states = ["null,", r#"[1,"x"],"#, r#"[{"len":-1}],"#, "7,", &too_long];
    let unreadable = states.map(|state| (format!(r#""state":{state}"other":"#), SkipReason::UnreadableState));
    let others =
        [(r#""other":"#, SkipReason::NoSavedState), (r#""snapshot":9,"state":"#, SkipReason::Snapshot)];
    for (fields, reason) in
        unreadable.into_iter().chain(others.map(|(fields, reason)| (fields.to_owned(), reason)))
    {
        let mut lines = elected();
        save(&mut lines, 1, 1, 0, &[]);
        lines.change_last(r#""state":"#, &fields);
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        assert_correct(&lines.text);
        assert_eq!(unchecked(&lines.text, Check::Persistence), [(reason, Some(9))], "{fields}");
    }
}

//! Tests of the checks of snapshots, and of lines that name their instance.

use super::builder::{TraceBuilder, assert_correct, fault_in_last_line, judged, unchecked};
use raftglass_trace::{Check, Fault, Hint, SkipReason, SnapshotFault, Trace};

const RECORDS: &str = r#""records":["snapshots"]"#;

/// Returns the field `hash` of the snapshot up to `index`, or of none if that is 0.
fn hash(index: u64) -> String {
    if index == 0 { r#""hash":"""#.to_owned() } else { format!(r#""hash":"{index:x}""#) }
}

/// Returns the fields of a disk with a snapshot up to `snapshot`, followed by `entries` entries.
fn disk(snapshot: u64, entries: u64) -> String {
    format!(r#""state":[1,0,{{"len":{entries},"first":[1],"last":[1]}}],{}"#, hash(snapshot))
}

/// Returns a trace with five committed entries in servers 0 and 1. Server 0 has taken snapshots at 2 and 4.
fn committed() -> TraceBuilder {
    let mut lines = TraceBuilder::new("snapshots");
    lines.text = lines.text.replace(r#""start""#, &format!(r#""start",{RECORDS},"instance":1,{}"#, hash(0)));
    let save_in_next_handler = |lines: &mut TraceBuilder| {
        lines.text += &format!("{{\"t\":{},\"event\":\"save\",\"at\":1}}\n", lines.time + 1_020);
    };
    save_in_next_handler(&mut lines);
    lines.vote(0, 1, 1, (0, 0), (1, true));
    save_in_next_handler(&mut lines);
    lines.append((0, 1, 1), (0, 0), &[1; 5], 0, (1, true));
    lines.append((0, 1, 1), (5, 1), &[], 5, (1, true));
    for index in [2, 4] {
        lines.line(&format!(r#""event":"snapshot","at":0,"index":{index},{}"#, hash(index)));
    }
    lines
}

fn apply(lines: &mut TraceBuilder, instance: u64, indexes: &[u64]) {
    for index in indexes {
        lines.line(&format!(
            r#""event":"apply","at":1,"instance":{instance},"index":{index},"command":{index}"#
        ));
    }
}

fn save(lines: &mut TraceBuilder, snapshot: u64, entries: u64) {
    lines.line(&format!(r#""event":"save","at":1,"instance":1,{}"#, disk(snapshot, entries)));
}

fn restart(lines: &mut TraceBuilder, snapshot: u64, entries: u64) {
    lines.event("crash", 1);
    lines.line(&format!(r#""event":"start","at":1,{RECORDS},"instance":2,{}"#, disk(snapshot, entries)));
}

/// Adds an InstallSnapshot for server 2 and its apply. The bytes are those of the index `taken_at`.
fn install(lines: &mut TraceBuilder, index: u64, taken_at: u64) {
    let args = format!(
        r#"{{"Term":1,"LeaderId":0,"LastIncludedIndex":{index},"LastIncludedTerm":1,"Data":"AA=="}}"#
    );
    lines.handled(2, "InstallSnapshot", &args, &format!(r#"{{"Term":1}},{}"#, hash(taken_at)));
    lines.line(&format!(
        r#""event":"apply-snapshot","at":2,"instance":1,"index":{index},"term":1,{}"#,
        hash(taken_at)
    ));
}

/// Returns the first fault, which must be about a snapshot, with its line number.
fn mistake(lines: &TraceBuilder) -> Option<(usize, SnapshotFault)> {
    judged(&lines.text).0.map(|found| match found {
        (line, Fault::Snapshot { mistake, .. }) => (line, mistake),
        other => panic!("{other:?}\n{}", lines.text),
    })
}

#[test]
fn a_save_may_not_drop_or_outdate_the_snapshot_of_a_trimmed_log() {
    for snapshot in [0, 2, 4] {
        let mut lines = committed();
        save(&mut lines, 4, 1);
        save(&mut lines, snapshot, 1);
        let line = lines.count();
        restart(&mut lines, snapshot, 1);
        let unsaved = SnapshotFault::Unsaved {
            snapshot,
            entries: 1,
            disk_line: line,
            needed: 4,
            needed_line: line - 1,
        };
        assert_eq!(mistake(&lines), (snapshot < 4).then_some((line, unsaved)));
    }
}

#[test]
fn the_log_and_the_snapshot_may_be_saved_in_two_steps() {
    let mut lines = committed();
    apply(&mut lines, 1, &[1, 2, 3, 4]);
    save(&mut lines, 0, 1);
    let (line, mut interrupted) = (lines.count(), lines.clone());
    save(&mut lines, 4, 1);
    restart(&mut lines, 4, 1);
    assert_eq!(mistake(&lines), None);
    restart(&mut interrupted, 0, 1);
    assert!(
        matches!(mistake(&interrupted), Some((found, SnapshotFault::Unsaved { needed: 4, .. })) if found == line)
    );
}

#[test]
fn a_restarted_server_continues_after_its_snapshot() {
    for (snapshot, index, skipped) in [(2, 3, None), (2, 4, Some(3)), (0, 1, None), (0, 3, Some(1))] {
        let mut lines = committed();
        apply(&mut lines, 1, &[1, 2, 3]);
        restart(&mut lines, snapshot, 5 - snapshot);
        let restart_line = lines.count();
        lines.append((0, 1, 1), (5, 1), &[], 5, (1, true));
        apply(&mut lines, 2, &[index]);
        let expected = skipped.map(|skipped| SnapshotFault::SkippedAfterRestart {
            index,
            skipped,
            snapshot,
            restart_line,
        });
        assert_eq!(mistake(&lines), expected.map(|mistake| (lines.count(), mistake)));
    }
}

#[test]
fn without_hashes_a_skip_after_a_restart_is_unchecked() {
    let mut lines = committed();
    restart(&mut lines, 2, 3);
    lines.change_last(&hash(2), r#""snapshot":40"#);
    lines.append((0, 1, 1), (5, 1), &[], 5, (1, true));
    apply(&mut lines, 2, &[4]);
    assert_correct(&lines.text);
    assert!(unchecked(&lines.text, Check::Applies).iter().any(|(reason, _)| *reason == SkipReason::Snapshot));
}

#[test]
fn applies_of_a_crashed_process_do_not_count_for_its_successor() {
    let mut lines = committed();
    apply(&mut lines, 1, &[1, 2]);
    restart(&mut lines, 0, 5);
    lines.append((0, 1, 1), (5, 1), &[], 5, (1, true));
    apply(&mut lines, 2, &[1]);
    apply(&mut lines, 1, &[3, 4]);
    apply(&mut lines, 2, &[2]);
    assert_correct(&lines.text);
    // This index continues only the sequence of the crashed process.
    apply(&mut lines, 2, &[5]);
    assert!(matches!(fault_in_last_line(&lines), Fault::SkippedCommand { index: 5, .. }));
}

#[test]
fn a_snapshot_has_the_bytes_of_its_index() {
    for taken_at in [0, 2, 4] {
        let mut lines = committed();
        install(&mut lines, 4, taken_at);
        let wrong = SnapshotFault::WrongBytes { index: 4, taken_at, is_sent: true };
        assert_eq!(mistake(&lines), (taken_at != 4).then_some((lines.count() - 1, wrong)));
    }
}

#[test]
fn unknown_bytes_prove_nothing() {
    let mut lines = committed();
    install(&mut lines, 4, 3);
    assert_correct(&lines.text);
}

#[test]
fn a_snapshot_must_also_replace_the_log() {
    let rejected = |pause| {
        let mut lines = committed();
        install(&mut lines, 4, 4);
        let apply_line = lines.count();
        for _ in 0..4 {
            lines.time += pause;
            lines.append((0, 2, 1), (4, 1), &[1], 5, (1, false));
        }
        (apply_line, mistake(&lines))
    };
    let (apply_line, found) = rejected(200_000);
    let expected = SnapshotFault::NotInstalled { index: raftglass_raft::Index(4), apply_line, rejections: 4 };
    assert_eq!(found, Some((apply_line + 1, expected)));
    // A service may take a moment to confirm the snapshot.
    assert_eq!(rejected(10_000).1, None);
}

/// Returns the first hint after the tester has failed with `message`.
fn hint_for(mut lines: TraceBuilder, message: &str) -> Option<Hint> {
    lines.line(&format!(r#""event":"fail","message":"{message}""#));
    let test = Trace::read(lines.text.as_bytes()).expect("a trace").tests.remove(0);
    test.hints(&test.judge()).first().copied()
}

#[test]
fn a_command_that_overtakes_its_snapshot_bears_on_an_apply_error() {
    for is_overtaken in [false, true] {
        let mut lines = committed();
        // The trace does not show entries 7 and 8. Skipping known commands would be a fault instead.
        lines.line(r#""event":"apply-snapshot","at":2,"instance":1,"index":6,"term":1"#);
        lines.line(&format!(r#""event":"snapshot","at":0,"index":8,{}"#, hash(8)));
        install(&mut lines, 8, 8);
        let request = lines.count() - 1;
        if is_overtaken {
            lines.change_last(r#""apply-snapshot""#, r#""connect""#);
        }
        lines.line(r#""event":"apply","at":2,"instance":1,"index":9,"command":9"#);
        let expected = (request, lines.count());
        let hint = hint_for(lines, "apply out of order");
        assert_eq!(
            matches!(hint, Some(Hint::SnapshotOvertaken { lines, .. }) if lines == expected),
            is_overtaken,
            "{hint:?}"
        );
    }
}

#[test]
fn unknown_bytes_bear_on_a_message_about_snapshots() {
    for taken_at in [3, 4] {
        let mut lines = committed();
        install(&mut lines, 2, 2);
        install(&mut lines, 4, taken_at);
        let hint = hint_for(lines, "snapshot decode error");
        assert_eq!(matches!(hint, Some(Hint::UnknownSnapshot { .. })), taken_at == 3);
    }
}

#[test]
fn a_repeated_snapshot_bears_on_a_missed_agreement() {
    let mut lines = committed();
    (0..10).for_each(|_| install(&mut lines, 4, 4));
    assert!(matches!(
        hint_for(lines.clone(), "no agreement"),
        Some(Hint::RepeatedSnapshot { count: 10, .. })
    ));
    lines.append((0, 2, 1), (4, 1), &[], 5, (1, true));
    assert!(!matches!(hint_for(lines, "no agreement"), Some(Hint::RepeatedSnapshot { .. })));
}

//! Tests against recorded traces of other implementations.
//!
//! `RAFTGLASS_TRACES` names their folder, which is outside the project. Its file `truth.json` lists the
//! expected results.

use raftglass_trace::{FaultPlace, File, Notes, Trace};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs};

/// Traces whose expected first faulty line differs from `truth.json`.
const OVERRIDES: [(&str, Option<u64>); 3] = [
    // S2 applies index 234 twice in a row, which the tester does not notice.
    ("passes/2024C-UnreliableAgree.jsonl.gz", Some(2041)),
    // A server acts as leader with 2 of 5 votes, including its own: it counts a vote of the previous term
    // that arrived in the preceding line.
    ("passes/2024C-Figure8Unreliable.jsonl.gz", Some(2999)),
    // A follower of the new leader refuses it a late vote. The real cause is a vote of the previous term, but
    // a correct server could send the same messages, as etcd's do.
    ("passes/2022B-Figure8.jsonl.gz", None),
];

#[test]
#[ignore = "needs recorded traces: RAFTGLASS_TRACES"]
fn first_fault_matches_ground_truth() {
    let folder = env::var_os("RAFTGLASS_TRACES").expect("RAFTGLASS_TRACES names a folder with traces");
    let folder = Path::new(&folder);
    let table = fs::read_to_string(folder.join("truth.json")).expect("a table of the traces");
    let table: Value = serde_json::from_str(&table).expect("JSON");
    let differences: Vec<String> =
        table.as_array().expect("a list").iter().filter_map(|row| difference(folder, row)).collect();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

fn difference(folder: &Path, row: &Value) -> Option<String> {
    let file = row["file"].as_str().expect("a name");
    let trace = Trace::read(&fs::read(folder.join(file)).expect("a file")).expect("a trace");
    let found = trace.tests.iter().find_map(|test| {
        let judgement = test.judge();
        let (event, fault) = judgement.fault()?;
        Some((test.events[event].line as u64, fault.place() == FaultPlace::Liveness))
    });
    let is_liveness = row["shown_by"] == "liveness";
    let line = if is_liveness { &row["cause"] } else { &row["first"] }.as_u64();
    let line = OVERRIDES.iter().find(|(name, _)| *name == file).map_or(line, |(_, line)| *line);
    let expected = line.map(|line| (line, is_liveness));
    (found != expected).then(|| format!("{file}: {found:?} instead of {expected:?}"))
}

/// Pairs of a tester's page and the trace of the same test.
const PAGES: [(&str, &str); 4] = [
    ("go-test-fails", "prints/2025A-go-test-fails.txt.gz"),
    ("vote-ignores-log", "prints/2025A-vote-ignores-log.jsonl.gz"),
    ("term-not-adopted-1", "wrong/2025A-term-not-adopted-1.jsonl.gz"),
    ("timer-reset-by-anything", "wrong/2025A-timer-reset-by-anything.jsonl.gz"),
];

#[test]
#[ignore = "needs recorded traces: RAFTGLASS_TRACES"]
fn partitions_are_aligned_from_ranks() {
    let folder = env::var_os("RAFTGLASS_TRACES").expect("RAFTGLASS_TRACES names a folder with traces");
    let read = |file: &str| fs::read(Path::new(&folder).join(file)).expect("a file");
    for (page, trace) in PAGES {
        let Ok(File::Notes(notes)) = File::read(&read(&format!("tester-html/2025A-{page}.html.gz"))) else {
            panic!("{page} has no notes")
        };
        let trace = Trace::read(&read(trace)).expect("a trace");
        let placed = trace.tests.iter().find_map(|test| ranked(&notes).of_test(test));
        for (placed, note) in
            placed.unwrap_or_else(|| panic!("{page} matches no test")).iter().zip(&notes.notes)
        {
            let ((from, _), (actual, _)) = placed.time.zip(note.time).expect("times");
            let is_near = from.abs_diff(actual) < 1_000 || !note.text.starts_with("partition");
            assert!(is_near, "{page}: {} is placed {} us off", note.text, from.abs_diff(actual));
        }
    }
}

/// Converts the times of `notes` to ranks, as newer testers write them.
fn ranked(notes: &Notes) -> Notes {
    let mut notes = notes.clone();
    let times = notes.notes.iter().filter_map(|note| note.time).flat_map(|(from, to)| [from, to]);
    let times: BTreeSet<u64> = times.collect();
    let rank = |timestamp: u64| times.range(..timestamp).count() as u64 * 100;
    notes.notes.iter_mut().for_each(|note| note.time = note.time.map(|(from, to)| (rank(from), rank(to))));
    notes.ranked = true;
    notes
}

//! Traces that were recorded elsewhere, with what is known of each. `RAFTGLASS_TRACES` names their folder, which is no part of
//! the project: a file `truth.json` in it lists them.

use raftglass_trace::{FaultPlace, File, Notes, Trace};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs};

/// Where the first wrong line is another one than in the table.
const OTHERWISE: [(&str, Option<u64>); 2] = [
    // A server begins to lead with the votes of 2 of 5, its own included: it counts one that was given in the term before, and
    // arrived in the line above.
    ("passes/2024C-Figure8Unreliable.jsonl.gz", Some(2999)),
    // A server that follows the new leader refuses it a late vote. It does so for a vote of the term before, but the messages are
    // those of a server that may: etcd's do the same.
    ("passes/2022B-Figure8.jsonl.gz", None),
];

#[test]
#[ignore = "needs recorded traces: RAFTGLASS_TRACES"]
fn the_first_line_that_is_accused_is_the_first_wrong_one() {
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
        Some((test.events[event].line as u64, fault.shown() == FaultPlace::Liveness))
    });
    let is_liveness = row["shown_by"] == "liveness";
    let line = if is_liveness { &row["cause"] } else { &row["first"] }.as_u64();
    let line = OTHERWISE.iter().find(|(name, _)| *name == file).map_or(line, |(_, line)| *line);
    let expected = line.map(|line| (line, is_liveness));
    (found != expected).then(|| format!("{file}: {found:?} instead of {expected:?}"))
}

/// A page that the tester wrote, with the trace of the same test.
const PAGES: [(&str, &str); 4] = [
    ("go-test-fails", "prints/2025A-go-test-fails.txt.gz"),
    ("vote-ignores-log", "prints/2025A-vote-ignores-log.jsonl.gz"),
    ("term-not-adopted-1", "wrong/2025A-term-not-adopted-1.jsonl.gz"),
    ("timer-reset-by-anything", "wrong/2025A-timer-reset-by-anything.jsonl.gz"),
];

#[test]
#[ignore = "needs recorded traces: RAFTGLASS_TRACES"]
fn cuts_are_found_without_their_times() {
    let folder = env::var_os("RAFTGLASS_TRACES").expect("RAFTGLASS_TRACES names a folder with traces");
    let read = |file: &str| fs::read(Path::new(&folder).join(file)).expect("a file");
    for (page, trace) in PAGES {
        let Ok(File::Notes(notes)) = File::read(&read(&format!("tester-html/2025A-{page}.html.gz"))) else {
            panic!("{page} has no notes")
        };
        let trace = Trace::read(&read(trace)).expect("a trace");
        let placed = trace.tests.iter().find_map(|test| ranked(&notes).of_test(test));
        for (placed, note) in
            placed.unwrap_or_else(|| panic!("{page} is not placed")).iter().zip(&notes.notes)
        {
            let ((from, _), (truly, _)) = placed.time.zip(note.time).expect("times");
            let is_near = from.abs_diff(truly) < 1_000 || !note.text.starts_with("partition");
            assert!(is_near, "{page}: {} is placed {} us off", note.text, from.abs_diff(truly));
        }
    }
}

/// The same notes as a newer tester writes them.
fn ranked(notes: &Notes) -> Notes {
    let mut notes = notes.clone();
    let moments = notes.notes.iter().filter_map(|note| note.time).flat_map(|(from, to)| [from, to]);
    let moments: BTreeSet<u64> = moments.collect();
    let rank = |moment: u64| moments.range(..moment).count() as u64 * 100;
    notes.notes.iter_mut().for_each(|note| note.time = note.time.map(|(from, to)| (rank(from), rank(to))));
    notes.ranked = true;
    notes
}

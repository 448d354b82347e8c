//! Tests of converting the ranks (positions in time order) in the test harness's HTML report to the times of
//! a traced test.

use super::builder::TraceBuilder;
use raftglass_trace::{File, Test, Trace};

const PAGE: &str = r#"<html><title>Porcupine</title><script>const data = {"Annotations":[
{"Start":0,"End":0,"Details":"TestReElection3A (3 servers)"},
{"Start":100,"End":200,"Details":"leader in term 1 = 0"},
{"Start":300,"End":500,"Details":"partition = [0] [1 2]"},
{"Start":400,"End":400,"Details":"submitted a command"},
{"Start":600,"End":800,"Details":"partition = [1] [0] / crash = [2]"},
{"Start":900,"End":1000,"Details":"test failed"}]}</script></html>"#;

/// Returns the start time of each aligned note, in milliseconds.
fn aligned_starts(page: &str, test: &Test) -> Option<Vec<u64>> {
    let Ok(File::Notes(notes)) = File::read(page.as_bytes()) else { panic!("no notes in {page}") };
    let begins = |note: &raftglass_trace::Note| note.time.map_or(0, |(from, _)| from / 1_000);
    Some(notes.of_test(test)?.iter().map(begins).collect())
}

#[test]
fn aligns_notes_by_disconnects_and_crashes() {
    let mut lines = TraceBuilder::elected("Test (3A): election after network failure");
    lines.time = 1_100_000;
    lines.event("disconnect", 0);
    lines.time = 1_300_000;
    lines.event("connect", 0);
    lines.event("crash", 2);
    lines.event("disconnect", 1);
    let trace = Trace::read(lines.text.as_bytes()).unwrap();
    let test = &trace.tests[0];
    assert_eq!(aligned_starts(PAGE, test), Some(vec![1_001, 1_034, 1_101, 1_201, 1_303, 1_303]));
    for (words, others) in [("3A (", "3B ("), ("(3 ", "(5 "), ("[0] [1 2]", "[1] [0 2]")] {
        assert_eq!(aligned_starts(&PAGE.replace(words, others), test), None, "{others}");
    }
    let passed = Test { failed: Some(false), ..test.clone() };
    assert_eq!(aligned_starts(PAGE, &passed), None);
}

//! Tests that a duration without a unit is an error in new input, and microseconds in stored data.

use super::harness::{CliOutput, TestDir};
use raftglass::run::share::{SharedRun, to_file};
use raftglass::script;

const NO_UNIT: &str = "raftglass servers=3\nelect S1\ncrash S1\nwait 2000\nexpect no leader\n";
/// Its key is “No” in microseconds, and “Yes” in milliseconds.
const LESSON: &str = "raftglass servers=3\nelect S1\ncrash S1\n? Is there a leader?\nanswer No when no leader\n\
                      answer Yes when leader\nwait 2000\n> Done.\n";

#[track_caller]
fn assert_offers_units(printed: &CliOutput, location: &str, number: &str) {
    let expected = format!(
        "{location}error: “{number}” has no unit. Write {number}ms for milliseconds, or {number}us to keep the run as it was.\n"
    );
    assert!(printed.errors.starts_with(&expected), "{printed:?}");
    assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)));
}

#[test]
fn a_script_file_needs_units() {
    let folder = TestDir::new().with_file("a.raft", NO_UNIT);
    for command in ["run", "picture", "storyboard"] {
        assert_offers_units(&folder.run(&[command, "a.raft"], ""), "a.raft:4:6: ", "2000");
    }
    for (unit, status) in [("2000us", 0), ("2000ms", 1)] {
        assert_eq!(folder.run(&["run", "-"], &NO_UNIT.replace("2000", unit)).status, Some(status), "{unit}");
    }
}

#[test]
fn a_search_needs_units() {
    let search = |options: &[&str]| TestDir::new().run(&[&["search", "--runs", "50"], options].concat(), "");
    let question = "elect S1; crash S1; wait until leader within 300";
    assert_offers_units(&search(&["--ask", question]), "", "300");
    assert_offers_units(&search(&["heartbeat=40000"]), "", "40000");
    let answered = search(&["--ask", &format!("{question}ms")]);
    assert!(answered.output.contains("88"), "{answered:?}");
}

#[test]
fn a_short_timeout_with_a_unit_gets_no_advice_about_units() {
    let printed = TestDir::new().run(&["run", "-"], "wait until leader within 2ms");
    assert!(printed.output.contains("Found: no leader.\n"), "{printed:?}");
}

#[test]
fn a_saved_run_reads_microseconds_but_lines_added_to_it_need_units() {
    let record = "raftglass engine=1 seed=1 servers=3 heartbeat=40000\n@0 #0 timer S1 2000\n@0 #0 crash S2\n";
    let file = to_file(&SharedRun::of(script::parse(record).unwrap()));
    let stored = file.replace("heartbeat=40ms", "heartbeat=40000").replace("S1 2ms", "S1 2000");
    assert!(stored.contains("=40000") && stored.contains("S1 2000"), "{stored}");
    let folder = TestDir::new();
    let draw = |text: &str| folder.run(&["picture", "-", "--to", "30ms", "-o", "-"], text);
    let expected = draw(&file);
    assert_eq!(expected.status, Some(0));
    assert_eq!(draw(record), expected);
    assert_eq!(draw(&stored), expected);
    let location = format!("<stdin>:{}:6: ", file.lines().count() + 1);
    assert_offers_units(&folder.run(&["run", "-"], &format!("{file}wait 2000\n")), &location, "2000");
}

#[test]
fn a_saved_page_and_grading_read_microseconds() {
    let content = serde_json::json!({ "name": "quiz", "script": LESSON });
    let page = format!("<!doctype html><script id=\"page-content\">{content}</script>");
    let folder = TestDir::new().with_file("quiz.html", page).with_file("quiz.raft", LESSON);
    let printed = folder.run(&["run", "quiz.html"], "");
    assert!(printed.status == Some(0) && printed.output.contains(": key: “No”\n"), "{printed:?}");
    for file in ["quiz.html", "quiz.raft"] {
        let status = |code| folder.run(&["result", file, code], "").status;
        assert_eq!((status("answers=1"), status("answers=2")), (Some(0), Some(1)), "{file}");
    }
}

//! The CLI's results in release 0.8.0, without their sentences.

use super::harness::TestDir;
use serde_json::{Value, json};

#[test]
fn each_column_keeps_its_points_and_exit_status() {
    let list = include_str!("columns.csv");
    let folder = TestDir::new().with_file("list.csv", list);
    let grade = |options: &[&str]| folder.run(&[&["result", "figure-8", "list.csv"], options].concat(), "");
    for (options, points, status) in [
        (&["--column", "First try"][..], ["2", "0", "2"], 1),
        (&["--column", "last try"], ["3", "2", ""], 1),
        (&["--column", "3"], ["3", "2", ""], 1),
        (&["--column", "Right answer"], ["3", "3", "3"], 0),
        (&["--column", "2", "--column", "3"], ["3", "2", "2"], 1),
    ] {
        let printed = grade(options);
        let rows: Vec<Vec<&str>> = printed.output.lines().map(|row| row.split(',').collect()).collect();
        assert_eq!(rows[0], ["Name", "First try", "Last try", "Right answer", "points", "of", "remark"]);
        assert_eq!(Vec::from_iter(rows[1..].iter().map(|row| row[4])), points, "{options:?}");
        assert_eq!(printed.status, Some(status), "{options:?}");
    }
    assert_eq!(grade(&[]).status, Some(2));
    for unknown in ["Grade", "0", "5"] {
        assert_eq!(grade(&["--column", unknown]).status, Some(2), "{unknown}");
    }
}

#[test]
fn codes_with_a_fingerprint_keep_their_points() {
    let folder = TestDir::new().with_file("list.csv", include_str!("fingerprints.csv"));
    for (options, expected) in [(&[][..], ["3", "2", ""]), (&["--current-key"], ["3", "2", "3"])] {
        let printed = folder.run(&[&["result", "figure-8", "list.csv"], options].concat(), "");
        let points = printed.output.lines().skip(1).filter_map(|row| row.split(',').nth(2));
        assert_eq!(Vec::from_iter(points), expected);
    }
}

/// Each test in the trace is named after its mistake.
#[test]
fn the_hooks_numbered_calls_reveal_each_mistake_at_its_line() {
    let printed = TestDir::new().run(&["check", "--json", "-"], include_str!("hook_calls.trace"));
    let report: Value = serde_json::from_str(&printed.output).unwrap();
    let verdict =
        |test: &Value| json!([test["name"], test["outcome"], test["first"]["kind"], test["first"]["line"]]);
    let expected = json!([
        ["correct", "ok", null, null],
        ["second vote", "wrong", "reply", 43],
        ["outdated leader", "wrong", "reply", 58],
        ["another command", "wrong", "apply", 73],
    ]);
    assert_eq!(report["tests"].as_array().unwrap().iter().map(verdict).collect::<Value>(), expected);
    assert_eq!(printed.status, Some(1));
    for unread in ["torn", "otherLines", "skipped"] {
        assert_eq!(report.get(unread), None);
    }
}

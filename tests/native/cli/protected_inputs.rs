//! Tests that no command overwrites a file that it reads.

use super::harness::TestDir;
use std::fs::{self, File};
use std::process::Command;

const LESSON: &str = "raftglass servers=3\nelect S1\n? Who leads?\n+ S1\n- S2\nwait 50ms\n> Done.\n";

#[track_caller]
fn assert_refused(folder: &TestDir, command: &str, input: &str) {
    let before = fs::read(folder.0.join(input)).unwrap();
    let printed = folder.run(&Vec::from_iter(command.split(' ')), "");
    assert!(printed.errors.contains("it is an input of this command"), "{command}: {printed:?}");
    assert_eq!(printed.status, Some(2), "{command}");
    assert_eq!(fs::read(folder.0.join(input)).unwrap(), before, "{command}");
}

#[test]
fn no_command_overwrites_its_input() {
    let folder = TestDir::new()
        .with_file("a.raft", LESSON)
        .with_file("list.csv", "Ann,answers=1\n")
        .with_file("t.html", include_str!("../../fixtures/traces/wrong-last-log-term.jsonl"));
    folder.run(&["exam", "--seed", "1", "--json", "-o", "q.json"], "");
    assert_refused(&folder, "picture a.raft -o a.raft", "a.raft");
    assert_refused(&folder, "storyboard a.raft -o ./a.raft", "a.raft");
    assert_refused(&folder, "result a.raft list.csv -o a.raft", "a.raft");
    assert_refused(&folder, "result a.raft list.csv -o list.csv", "list.csv");
    assert_refused(&folder, "exam --solve q.json -o q.json", "q.json");
    assert_refused(&folder, "exam --trace t.html -o t.html", "t.html");
}

#[test]
#[cfg(unix)]
fn a_link_is_the_same_file_and_a_copy_is_not() {
    let folder = TestDir::new().with_file("a.raft", LESSON).with_file("copy", LESSON);
    fs::hard_link(folder.0.join("a.raft"), folder.0.join("hard")).unwrap();
    std::os::unix::fs::symlink("a.raft", folder.0.join("a.svg")).unwrap();
    assert_refused(&folder, "picture a.raft -o hard", "a.raft");
    assert_refused(&folder, "picture a.raft -o a.svg", "a.raft");
    assert_eq!(folder.run(&["picture", "a.raft", "-o", "copy"], "").status, Some(0));
}

#[test]
fn redirected_standard_input_is_protected() {
    let folder = TestDir::new().with_file("a.raft", LESSON);
    let path = folder.0.join("a.raft");
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftglass"));
    command.args(["picture", "-", "-o"]).arg(&path).stdin(File::open(&path).unwrap());
    assert_eq!(command.output().unwrap().status.code(), Some(2));
    assert_eq!(fs::read_to_string(&path).unwrap(), LESSON);
}

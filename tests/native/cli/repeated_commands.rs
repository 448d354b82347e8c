//! Tests that each command that writes files works again in the same folder. `tests/api/scorm.test.mjs` covers `scorm`.

use super::harness::TestDir;
use std::fs;

const LESSON: &str = "raftglass servers=3\nelect S1\n? Who leads?\n+ S1\n- S2\nwait 50ms\n> Done.\n";
const RAFT: &str = include_str!("../../fixtures/programs/raft.py");

fn read(folder: &TestDir, file: &str) -> String {
    fs::read_to_string(folder.0.join(file)).expect(file)
}

/// Runs a command twice, and asserts that the second run replaces each of `files`.
#[track_caller]
fn assert_repeats(folder: &TestDir, command: &str, files: &[&str]) {
    // Line endings are no edit.
    const MARK: &str = "\r\n\r\n";
    let arguments = Vec::from_iter(command.split(' '));
    let first = folder.run(&arguments, "");
    for file in files {
        fs::write(folder.0.join(file), read(folder, file) + MARK).unwrap();
    }
    let second = folder.run(&arguments, "");
    assert_eq!((&second.errors, second.status), (&first.errors, first.status), "{command}");
    for file in files {
        let text = read(folder, file);
        assert!(!text.contains(MARK), "{command}: {file}");
    }
}

#[test]
fn a_second_run_replaces_the_files_of_the_first() {
    let folder = TestDir::new()
        .with_file("a.raft", LESSON)
        .with_file("list.csv", "Ann,answers=1\n")
        .with_file("t.jsonl", include_str!("../../fixtures/traces/wrong-last-log-term.jsonl"));
    assert_repeats(&folder, "picture a.raft", &["a.svg"]);
    assert_repeats(&folder, "storyboard a.raft -o a.html", &["a.html"]);
    assert_repeats(&folder, "result a.raft list.csv -o grades.csv", &["grades.csv"]);
    assert_repeats(&folder, "exam --seed 1 --questions 1 -o e.html", &["e.html", "e-key.html"]);
    assert_repeats(&folder, "exam --seed 1 --questions 1 --json -o q.json", &["q.json"]);
    assert_repeats(&folder, "exam --solve q.json -o solved.json", &["solved.json"]);
    assert_repeats(&folder, "exam --trace t.jsonl --seed 1 -o t.html", &["t.html", "t-key.html"]);
    #[cfg(unix)]
    assert_repeats(&folder, "lab --maelstrom --nodes 1 -- ls missing", &["lab.trace", "lab.log"]);
}

#[test]
fn a_second_skeleton_keeps_the_students_program() {
    let folder = TestDir::new();
    assert_eq!(folder.run(&["lab", "--new", "python"], "").status, Some(0));
    let file = fs::read_dir(&folder.0).unwrap().next().unwrap().unwrap().path();
    fs::write(&file, "my work").unwrap();
    assert_eq!(folder.run(&["lab", "--new", "python"], "").status, Some(2));
    assert_eq!(fs::read_to_string(&file).unwrap(), "my work");
}

#[test]
#[ignore = "needs Python"]
fn the_lab_writes_its_log_after_a_run_with_more_servers() {
    let event = "    event = json.loads(line)\n";
    let printing = RAFT.replace(event, &format!("{event}    print('second run', file=sys.stderr)\n"));
    let folder = TestDir::new().with_file("raft.py", RAFT).with_file("printing.py", printing);
    folder.run(&["lab", "ManyElections", "--", "python3", "raft.py"], "");
    assert_ne!(read(&folder, "S7.in"), "");
    let folder = folder.with_file("S6.in", "not from the lab");

    let printed = folder.run(&["lab", "BasicAgree", "--", "python3", "printing.py"], "");
    assert_eq!((&*printed.errors, printed.status), ("", Some(0)));
    assert!(read(&folder, "lab.log").contains("second run"));
    assert_eq!(["S4.in", "S6.in", "S7.in"].map(|file| read(&folder, file)), ["", "not from the lab", ""]);
    assert_repeats(&folder, "lab BasicAgree -- python3 raft.py", &["lab.trace", "lab.log", "S1.in"]);
}

#[test]
#[ignore = "needs Python"]
fn the_lab_replaces_its_schedule_unless_it_replays_it() {
    let forgetful =
        RAFT.replace(r#"self.save["term"], self.save["vote"] = term, vote"#, r#"self.save["term"] = term"#);
    let folder = TestDir::new().with_file("raft.py", forgetful);
    assert_repeats(&folder, "lab safety -- python3 raft.py", &["lab.schedule", "lab.trace", "lab.log"]);
    let schedule = read(&folder, "lab.schedule");
    assert_repeats(&folder, "lab --replay lab.schedule -- python3 raft.py", &["lab.trace", "lab.log"]);
    assert_eq!(read(&folder, "lab.schedule"), schedule);

    for name in ["S1.in", "S7.in"] {
        fs::write(folder.0.join(name), &schedule).unwrap();
        folder.run(&["lab", "--replay", name, "--", "python3", "raft.py"], "");
        assert_eq!(read(&folder, name), schedule);
    }
}

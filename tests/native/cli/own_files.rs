//! Tests that a command replaces only its own unedited output under a name that the user did not give, and tests of `-o -`.

use super::harness::TestDir;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs;
use std::path::Path;

const LESSON: &str = "raftglass servers=3\nelect S1\n? Who leads?\n+ S1\n- S2\nwait 5ms\n> Done.\n";
const MY_PAGE: &str =
    "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<title>Raft exam</title>\n<style>\n";
const MY_PICTURE: &str =
    r#"<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9" role="img"><title>Raft</title></svg>"#;

/// Commands, each with a file whose name it chooses itself.
const DERIVED_NAMES: [(&str, &str); 10] = [
    ("exam --seed 71 --questions 2", "exam.html"),
    ("exam --seed 71 --questions 2", "exam-key.html"),
    ("exam --seed 71 --questions 1 --versions 2", "exam-B.html"),
    ("exam --seed 71 --questions 1 -o week.html", "week-key.html"),
    ("exam --study", "exam.html"),
    ("exam --trace t.jsonl --seed 1", "exam.html"),
    ("picture quiz.raft", "quiz.svg"),
    ("picture quiz.raft --still", "quiz.svg"),
    ("storyboard quiz.raft", "quiz-storyboard.html"),
    ("storyboard quiz.raft --handout", "quiz-handout.html"),
];

fn folder() -> TestDir {
    TestDir::new()
        .with_file("quiz.raft", LESSON)
        .with_file("t.jsonl", include_str!("../../fixtures/traces/wrong-last-log-term.jsonl"))
}

fn files(folder: &TestDir) -> BTreeMap<OsString, Vec<u8>> {
    let entries = fs::read_dir(&folder.0).unwrap().map(Result::unwrap);
    entries.map(|entry| (entry.file_name(), fs::read(entry.path()).unwrap_or_default())).collect()
}

fn refusal(file: &str) -> String {
    format!(
        "cannot write {file}: it has been edited, or is from another program or an earlier release. Rename or delete it"
    )
}

/// Asserts that `command` fails with `message`, and writes nothing.
#[track_caller]
fn assert_refused(folder: &TestDir, command: &str, message: &str) {
    let before = files(folder);
    let printed = folder.run(&Vec::from_iter(command.split(' ')), "");
    assert!(printed.errors.contains(message), "{command}: {printed:?}");
    assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)), "{command}");
    assert!(files(folder) == before, "{command}");
}

/// Asserts that `command` replaces `file` with these `contents`, and returns the new ones.
#[track_caller]
fn assert_replaces(command: &str, file: &str, contents: &[u8]) -> Vec<u8> {
    let folder = folder().with_file(file, contents);
    let printed = folder.run(&Vec::from_iter(command.split(' ')), "");
    assert_eq!(printed.status, Some(0), "{command}: {printed:?}");
    let written = fs::read(folder.0.join(file)).unwrap();
    assert!(written != contents, "{command}: {file}");
    written
}

#[test]
fn a_foreign_file_is_refused_before_anything_is_written() {
    for (command, file) in DERIVED_NAMES {
        let message = refusal(file);
        for contents in [MY_PAGE, MY_PICTURE] {
            assert_refused(&folder().with_file(file, contents), command, &message);
        }
        let folder = folder();
        fs::create_dir(folder.0.join(file)).unwrap();
        assert_refused(&folder, command, &message);
    }
}

#[test]
fn an_empty_file_and_an_unedited_output_are_replaced_but_no_edited_one() {
    for (command, file) in DERIVED_NAMES {
        let output = String::from_utf8(assert_replaces(command, file, b"")).unwrap();
        assert_replaces(command, file, output.replace('\n', "\r\n").as_bytes());
        let without_checksum = output.rsplit_once("<!--").unwrap().0.to_owned();
        for edited in
            [output.replacen("<title>", "<title>My ", 1), output.clone() + "Good luck!", without_checksum]
        {
            assert_refused(&folder().with_file(file, edited), command, &refusal(file));
        }
    }
}

#[test]
fn an_output_with_the_first_format_of_the_checksum_is_replaced() {
    let picture = include_bytes!("../../released/outputs/checksum.svg");
    assert_replaces("picture quiz.raft", "quiz.svg", picture);
}

#[test]
fn an_edited_key_to_another_exam_is_refused_for_its_seed() {
    let key = assert_replaces("exam --seed 71 --questions 1", "exam-key.html", b"");
    let folder = folder().with_file("exam-key.html", [&key[..], b"Half a point for B."].concat());
    assert_refused(&folder, "exam --seed 72 --questions 1", "71");
}

#[test]
fn the_outputs_of_a_release_without_checksums_are_refused() {
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/outputs");
    for (command, path) in [
        ("exam --seed 71 --questions 2", "en/exam.html"),
        ("exam --seed 71 --questions 2", "en/exam-key.html"),
        ("exam --seed 71 --questions 2", "zh/exam.html"),
        ("exam --seed 71 --questions 2", "zh/exam-key.html"),
        ("picture quiz.raft", "en/quiz.svg"),
        ("picture quiz.raft", "zh/quiz.svg"),
        ("storyboard quiz.raft", "en/quiz-storyboard.html"),
        ("storyboard quiz.raft --handout", "zh/quiz-handout.html"),
    ] {
        let file = &path["en/".len()..];
        assert_refused(
            &folder().with_file(file, fs::read(released.join(path)).unwrap()),
            command,
            &refusal(file),
        );
    }
}

#[test]
fn a_file_that_the_user_names_is_replaced() {
    for command in
        ["exam --questions 1 -o a.html", "picture quiz.raft -o a.html", "storyboard quiz.raft -o a.html"]
    {
        assert_replaces(command, "a.html", MY_PAGE.as_bytes());
    }
}

#[test]
fn a_hyphen_is_standard_output_or_is_refused() {
    let folder = folder()
        .with_file("list.csv", "Ann,answers=1\n")
        .with_file("q.json", r#"{"kind": "elected", "servers": {"S1": [1], "S2": [1], "S3": [1]}}"#);
    let before = files(&folder);
    for command in [
        "exam --seed 71 --questions 1 --json",
        "exam --seed 71 --questions 1 --moodle",
        "exam --seed 71 --questions 1 --gift",
        "exam --solve q.json",
        "result quiz.raft list.csv",
    ] {
        let run = |command: &str| folder.run(&Vec::from_iter(command.split(' ')), "");
        let printed = run(&format!("{command} -o -"));
        assert_eq!((&printed, printed.status), (&run(command), Some(0)));
        assert!(files(&folder) == before, "{command}");
    }
    for command in ["exam -o -", "exam --study -o -", "exam --trace t.jsonl -o -", "scorm figure-8 -o -"] {
        assert_refused(&folder, command, "cannot go to standard output. Give -o the name of a file");
    }
}

//! Tests of the grading scripts in `examples/autograder`.

#![cfg(unix)]

use crate::cli::harness::TestDir;
use serde_json::{Value, json};
use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

const RAFT: &str = include_str!("../../../fixtures/programs/raft.py");

/// Returns a Raft that elects a leader, but never commits.
fn broken_raft() -> String {
    let broken = RAFT.replace("self.commit_index = index", "pass");
    assert_ne!(broken, RAFT);
    broken
}

fn write(folder: &TestDir, file: &str, text: &str) {
    let path = folder.0.join(file);
    fs::create_dir_all(path.parent().expect("a folder")).expect("a new folder");
    fs::write(path, text).expect("a new file");
}

/// Creates an executable copy of a file. A child process writes it, because a process that another test is spawning
/// would inherit this one's open handle, and executing the copy would then fail with "Text file busy".
fn install(from: &Path, to: &Path) {
    let status = Command::new("install").args(["-m", "755"]).args([from, to]).status().expect("install");
    assert!(status.success(), "{}", to.display());
}

fn write_script(folder: &TestDir, file: &str, commands: &str) {
    let source = format!("{file}.txt");
    write(folder, &source, &format!("#!/bin/sh\n{commands}\n"));
    install(&folder.0.join(&source), &folder.0.join(file));
    fs::remove_file(folder.0.join(source)).expect("an own file");
}

/// Returns a new directory with a copy of the scripts in its folder `place`, without the binary.
fn scripts_in(place: &str) -> TestDir {
    let folder = TestDir::new();
    fs::create_dir_all(folder.0.join(place)).expect("a new folder");
    let scripts = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/autograder");
    for file in "grader.py grade_all.py gradescope.py summary.py setup.sh".split(' ') {
        fs::copy(scripts.join(file), folder.0.join(place).join(file)).expect("a copy");
    }
    install(&scripts.join("run_autograder"), &folder.0.join(place).join("run_autograder"));
    folder
}

fn grader_in(place: &str) -> TestDir {
    let folder = scripts_in(place);
    symlink(env!("CARGO_BIN_EXE_raftglass"), folder.0.join(place).join("raftglass")).expect("a link");
    folder
}

/// Runs shell commands, and returns their exit status and their standard output followed by standard error.
fn bash(folder: &TestDir, commands: &str) -> (Option<i32>, String) {
    let mut bash = Command::new("bash");
    let run = bash.args(["-ec", commands]).current_dir(&folder.0).env("LC_ALL", "C").output().expect("bash");
    (run.status.code(), String::from_utf8([run.stdout, run.stderr].concat()).expect("text"))
}

fn gradescope_results(folder: &TestDir, options: &str) -> Value {
    let (status, output) = bash(folder, &format!("mkdir -p results; source/run_autograder {options}"));
    assert_eq!((status, output.as_str()), (Some(0), ""));
    serde_json::from_slice(&fs::read(folder.0.join("results/results.json")).expect("results")).expect("JSON")
}

/// Runs `grade_all.py`, and returns the rows below the heading.
fn csv_rows(folder: &TestDir, arguments: &str) -> Vec<Vec<String>> {
    let (status, output) = bash(folder, &format!("python3 grader/grade_all.py {arguments}"));
    assert_eq!(status, Some(0), "{output}");
    let mut reader = csv::Reader::from_reader(output.as_bytes());
    assert_eq!(
        reader.headers().expect("a heading"),
        vec!["submission", "passed", "tests", "failed", "reason"]
    );
    reader.records().map(|row| row.expect("a row").iter().map(str::to_owned).collect()).collect()
}

#[test]
#[ignore = "needs Python"]
fn gradescope_gets_one_test_each_with_its_failure() {
    let folder = grader_in("source");
    write(&folder, "submission/my_raft.py", &broken_raft());
    let results = gradescope_results(&folder, "InitialElection BasicAgree");
    let passed =
        json!({"name": "InitialElection", "score": 1, "max_score": 1, "status": "passed", "output": ""});
    let [first, failed] = &results["tests"].as_array().expect("tests")[..] else { panic!("{results}") };
    assert_eq!((first, &failed["score"], &failed["status"]), (&passed, &json!(0), &json!("failed")));
    let output = failed["output"].as_str().expect("text");
    assert!(output.starts_with("1 of 1 runs failed: "), "{output}");
    assert_eq!(results["test_output_format"], "text");
    assert!(output.contains("To reproduce: raftglass lab BasicAgree "), "{output}");

    write(&folder, "submission/my_raft.py", "def");
    let results = gradescope_results(&folder, "InitialElection");
    assert!(results["score"] == 0 && results["output"].to_string().contains("SyntaxError"), "{results}");
    assert_eq!(results["output_format"], "text");
}

/// Runs `setup.sh` for some languages, with `./source` and `./usr` in place of the system's folders, and without
/// `apt-get`. `edit` is a further command for `sed`.
fn set_up(folder: &TestDir, languages: &str, edit: &str) -> (Option<i32>, String) {
    write_script(folder, "bin/apt-get", "");
    let edits = format!(
        "s|/autograder/|./|; s|/usr/local/|./usr/|; s|^languages=.*|languages=({languages})|; {edit}"
    );
    bash(
        folder,
        &format!(r#"sed "{edits}" source/setup.sh >setup; PATH="$PWD/usr/bin:$PWD/bin:$PATH" bash setup"#),
    )
}

#[test]
#[ignore = "needs Python"]
fn gradescope_setup_fails_without_the_binary() {
    let folder = scripts_in("source");
    assert_eq!(set_up(&folder, "", "").0, Some(1));
    // A zip file may lose the permission to execute.
    write(&folder, "source/raftglass", "#!/bin/sh\necho started\n");
    assert_eq!(set_up(&folder, "", ""), (Some(0), "started\n".to_owned()));
}

#[test]
#[ignore = "needs Python"]
fn gradescope_setup_fails_if_a_skeleton_does_not_run() {
    let folder = grader_in("source");
    write_script(&folder, "bin/javac", "");
    for (language, tool, commands, reason) in [
        ("rust", "rustc", "echo 'expected Vec<u8>' >&2; exit 1", "expected Vec<u8>"),
        ("java", "java", "echo '[warning] no cgroups'; cat", "is not a JSON object"),
    ] {
        write_script(&folder, &format!("bin/{tool}"), commands);
        let (status, output) = set_up(&folder, language, "");
        let heading = format!("The {language} skeleton does not run on this image");
        assert!(status == Some(1) && output.contains(&heading) && output.contains(reason), "{output}");
    }
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "needs Python and Node"]
fn gradescope_setup_replaces_an_old_node_by_a_verified_download() {
    let folder = grader_in("source");
    let node = bash(&folder, "command -v node").1;
    write_script(&folder, "bin/node", "exit 1");
    write_script(&folder, "bin/uname", "echo x86_64");
    write_script(&folder, "bin/curl", r#"until [ "$1" = --output ]; do shift; done; cp node.tar.gz "$2""#);
    write_script(&folder, "node-v0-linux-x64/bin/node", &format!(r#"exec "{}" "$@""#, node.trim()));
    let (_, checksum) =
        bash(&folder, "mkdir usr; tar -czf node.tar.gz node-v0-linux-x64; sha256sum node.tar.gz");

    let version = "s|version=v[0-9.]*|version=v0|";
    let (status, output) = set_up(&folder, "javascript", version);
    assert!(status == Some(1) && output.contains("did NOT match"), "{output}");
    assert!(!folder.0.join("usr/bin/node").exists());
    let edit = format!("{version}; s|checksum=[0-9a-f]*|checksum={}|", &checksum[..64]);
    let (status, output) = set_up(&folder, "javascript", &edit);
    assert!(status == Some(0) && output.ends_with("The javascript skeleton runs.\n"), "{output}");
}

#[test]
#[ignore = "needs Python, Node, Go and Java, and is slow"]
fn gradescope_setup_starts_each_skeleton() {
    let (status, output) = set_up(&grader_in("source"), "python javascript go rust java", "");
    assert_eq!((status, output.matches(" skeleton runs.\n").count()), (Some(0), 5), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn workflow_reports_points_and_fails_with_a_test() {
    let (_, step) =
        include_str!("../../../../examples/autograder/workflow.yml").split_once("run: |").expect("a step");
    let step =
        format!("GITHUB_STEP_SUMMARY=summary.md{}", step.replace("summary.py .", "summary.py . BasicAgree"));
    for (program, status, start) in [
        (RAFT, 0, "## 1 of 1 tests passed\n"),
        (&broken_raft(), 1, "## 0 of 1 tests passed\n\n### BasicAgree\n\n    1 of 1 runs failed: "),
    ] {
        let folder = grader_in(".github/autograder").with_file("my_raft.py", program);
        let printed = bash(&folder, &step);
        assert!(printed.0 == Some(status) && printed.1.starts_with(start), "{printed:?}");
        assert_eq!(fs::read_to_string(folder.0.join("summary.md")).expect("a summary"), printed.1);
    }
}

#[test]
#[ignore = "needs Python"]
fn every_submission_gets_a_row_with_a_reason() {
    let folder = grader_in("grader");
    let without_disk = "import sys\nfor line in sys.stdin: print('{\"disk\": false}', flush=True)";
    for (file, text) in [
        ("=1+1/my_raft.py", "raise SystemExit('out of ideas')"),
        ("Doe, \"Jo\" 李/my_raft.py", RAFT),
        ("broken/my_raft.py", &broken_raft()),
        ("nested/lab/my_raft.py", RAFT),
        ("no disk/my_raft.py", without_disk),
        ("syntax/my_raft.rs", "fn main() {"),
        ("two/my_raft.js", ""),
        ("two/my_raft.py", RAFT),
        ("upload.zip", ""),
    ] {
        write(&folder, &format!("all/{file}"), text);
    }
    let expected = [
        (["'=1+1", "0", "", ""], "out of ideas"),
        (["Doe, \"Jo\" 李", "1", "1", ""], ""),
        (["broken", "0", "1", "Persist3"], "1 of 1 runs failed: "),
        (["nested", "0", "", ""], "No program found."),
        (["no disk", "0", "1", "Persist3"], "Left out"),
        (["syntax", "0", "", ""], "unclosed delimiter"),
        (["two", "0", "", ""], "Several programs found"),
        (["upload.zip", "0", "", ""], "not a folder"),
    ];
    let rows = csv_rows(&folder, "all Persist3");
    assert_eq!(rows.len(), expected.len(), "{rows:#?}");
    for (row, (cells, reason)) in rows.iter().zip(expected) {
        assert!(
            row[..4] == cells && row[4].contains(reason) && row[4].is_empty() == reason.is_empty(),
            "{row:?}"
        );
    }
    assert!(!folder.0.join("all/broken/lab.trace").exists(), "submissions are not changed");
}

#[test]
#[ignore = "needs Python"]
fn hanging_submission_is_stopped() {
    let folder = grader_in("grader");
    write(&folder, "all/slow/my_raft.py", "import time\ntime.sleep(60)");
    let rows = csv_rows(&folder, "--timeout 0.5 all InitialElection");
    assert_eq!(rows, [["slow", "0", "", "", "raftglass did not finish within 0.5 s."]]);
}

#[test]
#[ignore = "needs Python"]
fn passed_tests_earn_nothing_if_the_lab_reports_an_error() {
    let folder = scripts_in("grader");
    write(&folder, "all/student/my_raft.py", "");
    let (status, output) = bash(&folder, "python3 grader/grade_all.py all");
    assert!(status == Some(2) && output.contains("Copy the raftglass binary there."), "{output}");
    let passed = r#"{"tests":[{"part":"2A","name":"ReElection","runs":1,"failed":0}],"leftOut":[]}"#;
    for status in [1, 2] {
        write_script(&folder, "grader/raftglass", &format!("echo '{passed}'; exit {status}"));
        let reason = format!("raftglass lab ended with status {status}:\n{passed}");
        assert_eq!(csv_rows(&folder, "all"), [["student", "0", "", "", &reason]]);
    }
}

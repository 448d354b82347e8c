//! Tests that the lab leaves other people's files alone, and replaces its own.

use super::with_bug;
use crate::cli::harness::TestDir;
use std::fs;
use std::path::Path;

const MINE: &str = "my notes\n";
const FILES: [&str; 4] = ["lab.schedule", "lab.trace", "lab.log", "S1.in"];
const SAFETY: [&str; 5] = ["lab", "safety", "--", "python3", "raft.py"];
const MAELSTROM: [&str; 8] = ["lab", "--maelstrom", "--nodes", "1", "--", "sh", "-c", "echo hi >&2"];

fn with_failing_raft() -> TestDir {
    let save = r#"self.save["term"], self.save["vote"] = term, vote"#;
    TestDir::new()
        .with_file("raft.py", with_bug(save, r#"self.save["term"] = term"#))
        .with_file("failed", include_str!("../../../released/outputs/en/lab.schedule"))
}

fn read(folder: &TestDir, file: &str) -> String {
    fs::read_to_string(folder.0.join(file)).expect(file)
}

/// Runs the lab with foreign `files`. Asserts that it keeps each, warns once about it, and does not refer to it.
#[track_caller]
fn assert_keeps(files: &[&str], arguments: &[&str], status: i32) -> (TestDir, String) {
    let folder = files.iter().fold(with_failing_raft(), |folder, file| folder.with_file(file, MINE));
    let printed = folder.run(arguments, "");
    assert_eq!((printed.status, printed.errors.lines().count()), (Some(status), files.len()), "{printed:?}");
    for file in files {
        assert_eq!(read(&folder, file), MINE);
        assert!(printed.errors.contains(&format!("{file}: warning: left unchanged")), "{printed:?}");
        assert!(!printed.output.contains(file), "{printed:?}");
    }
    (folder, printed.output)
}

#[test]
#[ignore = "needs Python"]
fn a_foreign_schedule_is_not_offered_for_replay() {
    let (_, output) = assert_keeps(&FILES, &SAFETY, 1);
    assert!(output.contains("to reproduce: raftglass lab safety --seed 1 -- python3 raft.py\n"), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn foreign_files_change_no_verdict() {
    assert_keeps(&FILES[1..], &["lab", "--replay", "failed", "--", "python3", "raft.py"], 1);
    let (_, output) =
        assert_keeps(&["lab.trace"], &["lab", "--replay", "failed", "--json", "--", "python3", "raft.py"], 1);
    assert!(output.contains(r#""trace":null"#), "{output}");
    assert_keeps(&["lab.log"], &["lab", "InitialElection", "--", "python3", "raft.py"], 0);
    let (folder, output) =
        assert_keeps(&["lab.log"], &["lab", "--replay", "failed", "--", "python3", "raft.py"], 1);
    assert!(output.contains("  to replay one server: python3 raft.py < S"), "{output}");
    assert!(output.contains("lab.trace") && !read(&folder, "lab.trace").is_empty(), "{output}");
}

#[test]
#[cfg(unix)]
fn a_maelstrom_run_keeps_foreign_files() {
    let (folder, _) = assert_keeps(&["lab.trace"], &MAELSTROM, 2);
    assert!(read(&folder, "lab.log").ends_with(" s n0: hi\n"));
    assert_keeps(&["lab.log"], &MAELSTROM, 2);
}

#[test]
#[ignore = "needs Python"]
fn the_outputs_of_the_last_release_are_replaced() {
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/outputs");
    for (language, files, arguments) in [
        ("en", &FILES[..], &SAFETY[..]),
        ("zh", &["lab.trace", "lab.log"], &["lab", "InitialElection", "--", "python3", "raft.py"]),
    ] {
        let old = |file: &str| fs::read_to_string(released.join(language).join(file)).expect(file) + MINE;
        let folder = files.iter().fold(with_failing_raft(), |folder, file| folder.with_file(file, old(file)));
        assert_eq!(folder.run(arguments, "").errors, "");
        assert!(files.iter().all(|file| !read(&folder, file).contains(MINE)), "{language}");
    }
}

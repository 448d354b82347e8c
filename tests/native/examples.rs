//! Runs the examples that count their runs. `kv_server` has its own tests.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Runs an example with `folder` as its temporary directory. Returns its output, or its errors if it fails.
fn run(example: &str, folder: &Path, arguments: &[&str]) -> Result<String, String> {
    let mut program = PathBuf::from(env!("CARGO_BIN_EXE_raftglass"));
    program.pop();
    program.push(format!("examples/{example}{}", std::env::consts::EXE_SUFFIX));
    let run =
        Command::new(&program).args(arguments).envs([("TMPDIR", folder), ("TMP", folder)]).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    if run.status.success() { Ok(text(run.stdout)) } else { Err(text(run.stderr)) }
}

/// Runs an example three times, and returns its temporary directory.
fn assert_counts_its_runs(example: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("example-{example}"));
    let _ = fs::remove_dir_all(&folder);
    assert!(run(example, &folder, &[]).unwrap_err().contains("--create"));
    for (count, arguments) in [(1, &["--create"][..]), (2, &[]), (3, &[])] {
        assert_eq!(run(example, &folder, arguments), Ok(format!("The counter is {count}.\n")));
        assert!(run(example, &folder, &["--create"]).unwrap_err().contains("already"));
    }
    folder
}

#[test]
fn counter_persists_across_restarts() {
    assert_counts_its_runs("counter");
}

#[test]
fn own_disk_persists_across_restarts_and_only_for_its_owner() {
    let folder = assert_counts_its_runs("own_io");
    let owner = |server: &str| folder.join("raftglass-own_io").join(server).join("owner");
    // A disk without an owner is adopted.
    fs::remove_file(owner("S2")).unwrap();
    assert_eq!(run("own_io", &folder, &[]).as_deref(), Ok("The counter is 4.\n"));
    for other in [fs::read_to_string(owner("S2")).unwrap(), "S1 of [1, 2, 3, 4, 5]".into()] {
        fs::write(owner("S1"), &other).unwrap();
        let error = run("own_io", &folder, &[]).unwrap_err();
        assert!(error.contains(&format!("belongs to {other}, not to S1 of [1, 2, 3]")), "{error}");
    }
}

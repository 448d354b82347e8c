//! Tests of `raftglass lab` under a low limit of open files.

use super::{RAFT, TestDir};
use std::process::Command;

/// Runs three clusters of seven servers after `ulimit` with these options. Returns the exit status and all output.
fn many_elections(limit: &str) -> (Option<i32>, String) {
    let folder = TestDir::new().with_file("raft.py", RAFT);
    let script =
        format!(r#"ulimit {limit} && "$0" lab ManyElections --runs 3 --jobs 3 -- python3 raft.py 2>&1"#);
    let mut shell = Command::new("sh");
    shell.args(["-c", &script, env!("CARGO_BIN_EXE_raftglass")]).current_dir(&folder.0).env("LC_ALL", "C");
    let output = shell.output().expect("the shell starts");
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
#[ignore = "needs Python"]
fn soft_limit_is_raised() {
    let (status, output) = many_elections("-S -n 24");
    assert_eq!(status, Some(0), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn jobs_are_lowered_to_fit_the_hard_limit() {
    let (status, output) = many_elections("-n 48");
    assert_eq!(status, Some(0), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn running_out_is_an_error_and_not_a_failed_test() {
    let (status, output) = many_elections("-n 24");
    assert!(output.starts_with("error: cannot start the program: python3: Too many open files"), "{output}");
    assert!(output.ends_with("Raise the limit of open files (ulimit -n).\n"), "{output}");
    assert_eq!(status, Some(2));
}

//! Runs the examples that count their runs. `kv_server` has its own tests.

use std::process::Command;

#[test]
fn counter_persists_across_restarts() {
    assert_counts_its_runs("counter", &[]);
}

#[test]
fn own_network_and_disk_persist_across_restarts() {
    assert_counts_its_runs("own_io", &["--create"]);
}

fn assert_counts_its_runs(example: &str, first_arguments: &[&str]) {
    let folder = env!("CARGO_TARGET_TMPDIR");
    let data = format!("{folder}/raftglass-{example}");
    let _ = std::fs::remove_dir_all(&data);
    let mut program = std::path::PathBuf::from(env!("CARGO_BIN_EXE_raftglass"));
    program.pop();
    program.push(format!("examples/{example}{}", std::env::consts::EXE_SUFFIX));
    for count in 1..=3 {
        let arguments = if count == 1 { first_arguments } else { &[] };
        let run = Command::new(&program)
            .args(arguments)
            .envs([("TMPDIR", folder), ("TMP", folder)])
            .output()
            .expect("it starts");
        assert_eq!(String::from_utf8_lossy(&run.stdout), format!("The counter is {count}.\n"));
    }
}

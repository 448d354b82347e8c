//! Tests of the limit on a simulated run's size in bytes.

use super::harness::TestDir;
use raftglass::run::share::{SharedRun, to_file};
use raftglass::script::{self, Script};
use raftglass::sim::Place;

const STOPPED: &str = "The run has stopped: its logs and its clients’ messages exceed 256 MiB.";
const NOT_REPLAYED: &str = "cannot be replayed: the logs and the clients’ messages exceed 256 MiB.";

/// Returns a script in which a client retries a command of 65 kB each millisecond. `rest` follows its first attempt.
fn retries(rest: &str) -> String {
    let setup = "raftglass servers=3 client-patience=1ms client-attempts=100000";
    format!("{setup}\nelect S1\nask c1 \"set x {}\"\ncrash S2\ncrash S3\n{rest}\n", "y".repeat(65_000))
}

#[test]
#[cfg(target_os = "linux")]
fn a_growing_log_ends_the_script_within_one_gibibyte() {
    let folder = TestDir::new().with_file("retries.raft", retries("wait 100s"));
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", r#"ulimit -v 1048576 && "$0" run retries.raft 2>&1"#, env!("CARGO_BIN_EXE_raftglass")]);
    let finished = shell.current_dir(&folder.0).env("LC_ALL", "C").output().expect("the shell starts");
    let output = String::from_utf8_lossy(&finished.stdout);
    assert!(output.contains(&format!("retries.raft:6: failed: {STOPPED}")), "{output}");
    assert_eq!(finished.status.code(), Some(1));
}

#[test]
fn a_survey_names_the_limit() {
    let asked = TestDir::new().run(&["search", "--runs", "1", "--ask", &retries("wait 100s")], "");
    assert!(asked.output.contains(&format!("“wait 100s”. In the first: {STOPPED}")), "{}", asked.output);
}

#[test]
fn a_picture_does_not_continue_a_run_beyond_the_limit() {
    for options in [&["--to", "10s"][..], &["--to", "10s", "--still"]] {
        let drawn =
            TestDir::new().run(&[&["picture", "-", "-o", "-"], options].concat(), &retries("crash S1"));
        assert!(drawn.errors.contains(NOT_REPLAYED), "{}", drawn.errors);
        assert_eq!(drawn.status, Some(2));
    }
}

#[test]
fn a_saved_run_is_not_replayed_beyond_the_limit() {
    let mut world = script::run(&Script::parse(&retries("crash S1")).expect("a script")).expect("it runs");
    while !world.is_too_large() {
        world.step();
    }
    world.step();
    let mut run = SharedRun::of(world.record().clone());
    run.branches[0].end = Place::of(&world);
    let replayed = TestDir::new().with_file("run.txt", to_file(&run)).run(&["run", "run.txt"], "");
    assert!(replayed.errors.contains(NOT_REPLAYED), "{}{}", replayed.output, replayed.errors);
}

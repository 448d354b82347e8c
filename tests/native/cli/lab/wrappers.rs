//! Tests that the lab's limits hold for programs that leave their process group, as they do behind `timeout` and
//! `setsid`.

#![cfg(target_os = "linux")]
#![expect(clippy::disallowed_methods, reason = "processes start and end in real time")]

use crate::cli::harness::{CliOutput, TestDir};
use std::time::Duration;
use std::{fs, thread};

const WRAPPERS: [&str; 3] =
    ["timeout 600 sh server.sh; exit", "exec setsid sh server.sh", "setsid sh server.sh; exit"];

/// Waits until the test has removed its folder. After a minute, records that the lab did not end before.
const HANG: &str = r#"for _ in $(seq 600); do [ -e server.sh ] || exit; sleep 0.1; done; touch gave-up"#;

/// Returns a folder with a server that records its process ID, and then runs `script`.
fn folder_with(script: &str) -> TestDir {
    TestDir::new()
        .with_file("server.sh", format!("echo $$ >>processes\n{script}"))
        .with_file("hang.sh", HANG)
        .with_file("schedule", "schedule servers 2 seed 1\n1 timer S1\n2 request 1 S2\n")
}

fn lab(folder: &TestDir, options: &[&str], wrapper: &str) -> CliOutput {
    let printed = folder.run(&[&["lab"], options, &["--", "sh", "-c", wrapper]].concat(), "");
    assert!(!folder.0.join("gave-up").exists(), "the lab waited for {wrapper}: {printed:?}");
    printed
}

fn assert_servers_were_killed(folder: &TestDir, wrapper: &str) {
    for process in fs::read_to_string(folder.0.join("processes")).expect("a server").lines() {
        // A zombie process counts as dead.
        while fs::read_to_string(format!("/proc/{process}/stat")).is_ok_and(|stat| !stat.contains(") Z ")) {
            thread::sleep(Duration::from_millis(10));
        }
    }
    assert!(!folder.0.join("gave-up").exists(), "a process was left behind {wrapper}");
}

#[test]
fn time_limit_holds_for_reads_and_writes() {
    let stops_answering = r#"read -r line; echo '{"timer":1}'; read -r line"#;
    // S1 sends a request that is larger than a pipe, and S2 does not read it.
    let stops_reading = r#"read -r line; echo '{"timer":1}'
        case $line in *'"id":1'*)
            read -r line; printf '{"send":[{"to":2,"rpc":"A","args":{"a":"%0200000d"}}]}\n' 0
        esac"#;
    // The lab cannot find this process, which has its own session, and the pipes under other numbers.
    let hidden = "exec setsid sh hang.sh 3<&0 4>&1 5>&2 </dev/null >/dev/null 2>&1";
    // Each case waits for five seconds, so they run at the same time.
    thread::scope(|scope| {
        for (script, server) in [(stops_answering, "S1"), (stops_reading, "S2")] {
            let visible = WRAPPERS.map(|wrapper| (wrapper, ". ./hang.sh"));
            for (wrapper, hang) in visible.into_iter().chain([("exec sh server.sh", hidden)]) {
                scope.spawn(move || {
                    let folder = folder_with(&format!("{script}\n{hang}"));
                    let printed = lab(&folder, &["--replay", "schedule"], wrapper);
                    let expected = format!("{server} gave no answer within 5 seconds");
                    assert!(printed.output.contains(&expected) && printed.status == Some(1), "{printed:?}");
                    assert_servers_were_killed(&folder, wrapper);
                });
            }
        }
    });
}

#[test]
fn servers_that_ignore_the_end_of_their_input_are_killed() {
    for wrapper in WRAPPERS {
        let folder = folder_with("while read -r line; do echo '{}'; done; . ./hang.sh");
        let printed = lab(&folder, &["InitialElection"], wrapper);
        assert!(printed.output.contains("no connected server became leader"), "{printed:?}");
        assert_servers_were_killed(&folder, wrapper);
    }
}

#[test]
fn maelstrom_nodes_are_killed() {
    for wrapper in WRAPPERS {
        let folder = folder_with("echo hello; . ./hang.sh");
        let printed = lab(&folder, &["--maelstrom"], wrapper);
        assert!(printed.output.contains("which is not a message"), "{printed:?}");
        assert_servers_were_killed(&folder, wrapper);
    }
}

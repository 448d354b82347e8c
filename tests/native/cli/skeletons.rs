//! Tests of the skeletons that `raftglass lab --new` writes for compiled languages.

use super::harness::TestDir;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::process::Command;

/// Arguments with every kind of JSON value and escape.
const ARGS: &str = r#"{"term": 3, "none":null,"flags":[true,false],"empty":[{},[],""],"numbers":[0,-1,0.25,2.5e-7,4294967296],
"entries":[{"term":1,"command":"\"\\\/\b\f\n\r\t\u0001 ,:]} é日😀 \u00e9\ud83d\ude00"}]}"#;

/// Runs a shell command that must succeed without warnings, and returns its output.
fn shell(folder: &TestDir, command: &str) -> String {
    let input = File::open(folder.0.join("events")).expect("the events");
    let run = Command::new("sh").args(["-c", command]).current_dir(&folder.0).stdin(input).output();
    let run = run.expect("a shell");
    assert!(run.status.success() && run.stderr.is_empty(), "{command}: {run:?}");
    String::from_utf8(run.stdout).expect("text")
}

/// Builds and runs a skeleton with the commands that `--new` prints. Then replaces `empty_reply` by `echo`,
/// which replies with the request's arguments, to test that JSON is read and written unchanged.
fn assert_skeleton_works(language: &str, file: &str, empty_reply: &str, echo: &str) {
    let args = ARGS.replace('\n', "");
    let events = [
        r#"{"event":"start","time":0,"random":0.25,"id":1,"peers":[2,3],"disk":{"term":2}}"#,
        r#"{"event":"timer","time":312.5,"random":0.1}"#,
        &format!(r#"{{"event":"request","time":313,"random":0.2,"from":2,"rpc":"A","args":{args}}}"#),
        r#"{"event":"reply","time":314,"random":0.3,"from":3,"rpc":"A","args":{},"reply":{"term":1}}"#,
        r#"{"event":"command","time":315,"random":0.4,"command":"set x 5"}"#,
    ];
    let folder = TestDir::new().with_file("events", events.join("\n") + "\n");
    let created = folder.run(&["lab", "--new", language], "");
    let commands = created.output.trim().strip_prefix(&format!("Created {file}. To build and test it: "));
    let commands = commands.unwrap_or_else(|| panic!("{created:?}"));
    let (build, start) = commands.split_once(" && raftglass lab elections -- ").expect("two commands");
    let source = fs::read_to_string(folder.0.join(file)).expect("the skeleton");
    assert!(source.contains(commands), "the comment at the top has the same commands");

    let answers = || -> Vec<Value> {
        shell(&folder, build);
        shell(&folder, start).lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
    };
    let idle = json!({"term": 0, "leader": false});
    let started = json!({"term": 0, "leader": false, "timer": 312.5});
    let replied = json!({"term": 0, "leader": false, "reply": {}});
    assert_eq!(answers(), [started, idle.clone(), replied, idle.clone(), idle]);

    let lab: Vec<&str> = ["lab", "InitialElection", "--"].into_iter().chain(start.split(' ')).collect();
    let tested = folder.run(&lab, "");
    assert!(tested.output.contains("no connected server became leader"), "{tested:?}");
    assert_eq!((tested.errors.as_str(), tested.status), ("", Some(1)));

    fs::write(folder.0.join(file), source.replace(empty_reply, echo)).expect("a writable file");
    assert_eq!(answers()[2]["reply"], serde_json::from_str::<Value>(ARGS).expect("JSON"));
}

#[test]
#[ignore = "needs Go"]
fn go_skeleton_answers_every_event() {
    assert_skeleton_works("go", "my_raft.go", "struct{}{}", "event.Args");
}

#[test]
#[ignore = "needs a shell, and compiles a program"]
fn rust_skeleton_answers_every_event() {
    assert_skeleton_works("rust", "my_raft.rs", r#""reply", object! {}"#, r#""reply", &event["args"]"#);
}

#[test]
#[ignore = "needs Java"]
fn java_skeleton_answers_every_event() {
    assert_skeleton_works("Java", "MyRaft.java", r#""reply", Json.of()"#, r#""reply", event.get("args")"#);
}

#[test]
fn unknown_language_is_distinguished_from_missing_one() {
    let folder = TestDir::new();
    for (arguments, message) in [
        (&["lab", "--new", "C++"][..], "There is no skeleton for C++, only for python,"),
        (&["lab", "--new"], "--new needs a language"),
        (&["lab", "--new", "--json"], "--new needs a language"),
    ] {
        let printed = folder.run(arguments, "");
        assert!(printed.errors.contains(message) && printed.status == Some(2), "{printed:?}");
    }
    assert_eq!(fs::read_dir(&folder.0).expect("the folder").count(), 0);
}

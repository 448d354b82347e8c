//! What the program says to whoever calls it.

use super::process::{Process, place, program};
use super::starting::{Alone, client};
use super::waiting::PATIENCE;
use raftglass::kv;
use std::net::TcpListener;
use std::process::{Command, Output};

fn run(arguments: &[&str]) -> (Option<i32>, String, String) {
    let Output { status, stdout, stderr } = Command::new(program()).args(arguments).output().unwrap();
    (status.code(), String::from_utf8(stdout).unwrap(), String::from_utf8(stderr).unwrap())
}

#[test]
fn help_names_every_flag() {
    let (code, said, _) = run(&["--help"]);
    assert_eq!(code, Some(0));
    let flags = [
        "--id",
        "--listen",
        "--peers",
        "--data",
        "--existing",
        "--replace",
        "--election-timeout",
        "--heartbeat",
        "--trace",
        "--servers",
        "--timeout",
    ];
    assert!(flags.iter().all(|flag| said.contains(flag)), "{said}");
}

#[test]
fn a_mistake_is_told_with_what_is_wrong() {
    for (arguments, what) in [
        ("", "no arguments given"),
        ("--id 1", "--listen is missing"),
        ("--id 64 --listen x --data x", "invalid value `64` for --id"),
        ("--id 1 --id 2", "--id is given twice"),
        ("--id", "--id requires a value"),
        ("--ids 1", "unknown option --ids"),
        ("--id 1 --listen :1 --data x more", "unexpected argument `more`"),
        ("--id 1 --listen :1 --data x --existing yes", "unexpected argument `yes`"),
        ("--id 1 --listen x --data x", "invalid value `x` for --listen"),
        ("--id 1 --listen :1 --data x --peers 1=:2", "S1 is this server"),
        ("--id 1 --listen :1 --data x --peers 2=:2,2=:3", "invalid value `2=:2,2=:3` for --peers"),
        ("--id 1 --listen :1 --data x --peers y", "invalid value `y` for --peers"),
        ("--id 1 --listen :1 --data x --peers 2=nonsense", "invalid value `2=nonsense` for --peers"),
        (
            "--id 1 --listen :1 --data x --election-timeout 9..1",
            "invalid value `9..1` for --election-timeout",
        ),
        ("--id 1 --listen :1 --data x --heartbeat 500", "--heartbeat must be shorter"),
        ("client get x", "--servers is missing"),
        ("client --servers x get x", "invalid value `x` for --servers"),
        ("client --servers :1 sett x 5", "found `sett`"),
        ("client --servers :1 set x", "VALUE"),
        ("copy --servers :1", "--data is missing"),
        ("--id 1 --listen :1 --data x --election-timeout 1..2", "--heartbeat must be shorter"),
    ] {
        let words: Vec<&str> = arguments.split_whitespace().collect();
        let (code, _, said) = run(&words);
        assert_eq!(code, Some(2), "{arguments}: {said}");
        assert!(said.contains(what), "{arguments}: {said}");
    }
}

#[test]
fn an_address_in_use_is_named() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = taken.local_addr().unwrap().to_string();
    let data = place("taken").join("S1");
    let (code, _, said) = run(&["--id", "1", "--listen", &address, "--data", &data.to_string_lossy()]);
    assert_eq!(code, Some(1));
    assert!(said.contains(&address), "{said}");
}

#[test]
fn a_client_prints_the_answer_and_keeps_quoted_texts_whole() {
    let place = place("client");
    let mut command = Command::new(program());
    command.args(["--id", "1", "--listen", "127.0.0.1:0", "--election-timeout", "50..100", "--data"]);
    let server = Process::start(command.arg(place.join("S1")), &place.join("journal"));
    // The first one is not there: another is asked.
    let servers = format!("127.0.0.1:1,{}", server.address);
    let client = |words: &[&str]| run(&[&["client", "--servers", &servers], words].concat());
    let said = |text: &str| (Some(0), format!("{text}\n"), String::new());
    assert_eq!(client(&["set", "a key", r#"so "big" \"#]), said("ok"));
    assert_eq!(client(&["get", "a key"]), said(r#"so "big" \"#));
    assert_eq!(client(&["incr", "n"]), said("1"));
    assert_eq!(client(&["set", "flag", "-h"]), said("ok"));
    assert_eq!(client(&["get", "flag"]), said("-h"));
    assert_eq!(client(&["get", "nothing"]), (Some(3), "not found\n".into(), String::new()));
    assert_eq!(client(&["set", "words", "not found"]), said("ok"));
    assert_eq!(client(&["get", "words"]), said("not found"));
    let (code, status, _) = client(&["status"]);
    assert!(code == Some(1) && status.contains("S1 leader term "), "{status}");
    // A port that a stopped server has given back may be another test's server by now.
    let (code, _, said) = run(&["client", "--servers", "127.0.0.1:1", "--timeout", "1", "incr", "n"]);
    assert!(code == Some(1) && said.contains("not executed"), "{said}");
}

#[test]
fn a_new_cluster_gets_the_pairs_of_a_stopped_server_without_its_log() {
    let [old, new] = ["copied-from", "copied-to"].map(Alone::new);
    let mut server = old.start();
    let mut asking = client(&server, 1);
    for value in ["1", "2", "a text\\"] {
        for key in ["x", "a key"] {
            asking.ask(kv::Command::Set { key: key.into(), value: value.into() }, PATIENCE).unwrap();
        }
    }
    server.kill();
    server = new.start();
    let (data, address) = (old.data(), server.address.to_string());
    let copied = run(&["copy", "--data", &data.to_string_lossy(), "--servers", &address]);
    assert_eq!(copied, (Some(0), "2 pairs\n".into(), String::new()));
    let mut asking = client(&server, 1);
    assert_eq!(asking.ask(kv::Command::Get { key: "a key".into() }, PATIENCE).as_deref(), Ok("a text\\"));
    let (code, _, said) = run(&["copy", "--data", "nowhere", "--servers", &address]);
    assert_eq!((code, said.as_str()), (Some(1), "nowhere contains no log\n"));
}

/// A device that is always full stands for a disk.
#[cfg(target_os = "linux")]
#[test]
fn output_that_cannot_be_written_is_told_and_a_closed_pipe_is_none() {
    for (to, status, says) in [("/dev/full", 2, "cannot write the output"), ("/dev/null", 0, "")] {
        let file = std::fs::File::options().write(true).open(to).unwrap();
        let Output { status: ended, stderr, .. } =
            Command::new(program()).arg("--help").stdout(file).output().unwrap();
        let said = String::from_utf8(stderr).unwrap();
        assert!(ended.code() == Some(status) && said.contains(says), "{to}: {ended}: {said}");
    }
    let mut closed =
        Command::new(program()).arg("--help").stdout(std::process::Stdio::piped()).spawn().unwrap();
    drop(closed.stdout.take());
    assert_eq!(closed.wait().unwrap().code(), Some(0));
}

#[cfg(unix)]
#[test]
fn a_word_that_is_no_text_is_named() {
    use std::os::unix::ffi::OsStrExt as _;
    let word = std::ffi::OsStr::from_bytes(b"caf\xe9");
    let Output { status, stderr, .. } = Command::new(program()).arg(word).output().unwrap();
    assert!(status.code() == Some(2) && String::from_utf8_lossy(&stderr).contains("is not UTF-8"));
}

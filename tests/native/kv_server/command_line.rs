//! Tests of the command line, output and exit codes of `kv_server`.

use super::client::Client;
use super::cluster::Cluster;
use super::process::{Process, place, program};
use super::startup::{SingleServer, client, set};
use super::waiting::PATIENCE;
use raftglass::kv;
use raftglass::node::tcp::LineClient;
use raftglass::raft::{Entry, Write};
use raftglass::store::LogFile;
use std::net::TcpListener;
use std::process::{Command, Output};

fn run(arguments: &[&str]) -> (Option<i32>, String, String) {
    let Output { status, stdout, stderr } = Command::new(program()).args(arguments).output().unwrap();
    (status.code(), String::from_utf8(stdout).unwrap(), String::from_utf8(stderr).unwrap())
}

#[test]
fn help_names_every_flag() {
    let (code, text, _) = run(&["--help"]);
    assert_eq!(code, Some(0));
    let flags = [
        "--id",
        "--listen",
        "--peers",
        "--data",
        "kv_server create",
        "kv_server replace",
        "--survivors",
        "--election-timeout",
        "--heartbeat",
        "--trace",
        "--servers",
        "--timeout",
    ];
    assert!(flags.iter().all(|flag| text.contains(flag)), "{text}");
}

#[test]
fn usage_errors_name_the_problem() {
    for (arguments, expected) in [
        ("", "no arguments given"),
        ("--id 1", "--listen is missing"),
        ("--id 64 --listen x --data x", "invalid value `64` for --id"),
        ("--id 1 --id 2", "--id is given twice"),
        ("--id", "--id requires a value"),
        ("--ids 1", "unknown option --ids"),
        ("--id 1 --listen :1 --data x more", "unexpected argument `more`"),
        ("copy --data x --servers :1 --survivors yes", "unexpected argument `yes`"),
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
        ("client --servers :1 --cluster prod get x", "16 hexadecimal digits"),
        ("--id 1 --listen :1 --data x --election-timeout 1..2", "--heartbeat must be shorter"),
    ] {
        let words: Vec<&str> = arguments.split_whitespace().collect();
        let (code, _, text) = run(&words);
        assert_eq!(code, Some(2), "{arguments}: {text}");
        assert!(text.contains(expected), "{arguments}: {text}");
    }
}

#[test]
fn reports_address_in_use() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = taken.local_addr().unwrap().to_string();
    let data = SingleServer::new("taken").data();
    let (code, _, text) = run(&["--id", "1", "--listen", &address, "--data", &data.to_string_lossy()]);
    assert_eq!(code, Some(1));
    assert!(text.contains(&address), "{text}");
}

#[test]
fn a_client_prints_the_answer_and_keeps_quoted_texts_whole() {
    let dir = place("client");
    let mut command = Command::new(program());
    command.args(["--id", "1", "--listen", "127.0.0.1:0", "--election-timeout", "50..100", "--data"]);
    let server = Process::start_new(command.arg(dir.join("S1")), &dir.join("journal"));
    // The first address is unreachable, so the client must try the next.
    let servers = format!("127.0.0.1:1,{}", server.address);
    let client = |words: &[&str]| run(&[&["client", "--servers", &servers], words].concat());
    let success = |text: &str| (Some(0), format!("{text}\n"), String::new());
    assert_eq!(client(&["set", "a key", r#"so "big" \"#]), success("ok"));
    assert_eq!(client(&["get", "a key"]), success(r#"so "big" \"#));
    assert_eq!(client(&["incr", "n"]), success("1"));
    assert_eq!(client(&["set", "flag", "-h"]), success("ok"));
    assert_eq!(client(&["get", "flag"]), success("-h"));
    assert_eq!(client(&["set", "words", "not found"]), success("ok"));
    let (_, status_before_reads, _) = client(&["status"]);
    assert_eq!(client(&["get", "nothing"]), (Some(3), "not found\n".into(), String::new()));
    assert_eq!(client(&["get", "words"]), success("not found"));
    let mut library_client =
        super::client::Client::new(raftglass::kv::ClientId(1), vec![server.address.to_string()]);
    let values = ["nothing", "words"].map(|key| library_client.lookup(key.into(), super::waiting::PATIENCE));
    assert_eq!(values, [Ok(None), Ok(Some("not found".into()))]);
    let (code, status, _) = client(&["status"]);
    assert_eq!(status, status_before_reads, "a read adds no entry to the log");
    assert!(code == Some(1) && status.contains("S1 leader term "), "{status}");
    // Use port 1, because the port of a stopped server may have been reused by another test.
    let (code, _, stderr_text) = run(&["client", "--servers", "127.0.0.1:1", "--timeout", "1", "incr", "n"]);
    assert!(code == Some(1) && stderr_text.contains("not executed"), "{stderr_text}");
}

#[test]
fn copy_transfers_pairs_of_stopped_server() {
    let [old, new] = ["copied-from", "copied-to"].map(SingleServer::new);
    let mut server = old.start();
    let mut connection = client(&server, 1);
    for value in ["1", "2", "a text\\"] {
        for key in ["x", "a key"] {
            connection.ask(kv::Command::Set { key: key.into(), value: value.into() }, PATIENCE).unwrap();
        }
    }
    // The longest possible request has no tag.
    let longest = "v".repeat(16_383 - "set m ".len());
    LineClient::new([server.address.to_string()]).ask(&format!("set m {longest}"), PATIENCE).unwrap();
    server.kill();
    server = new.start();
    let (data, address) = (old.data(), server.address.to_string());
    let copied = run(&["copy", "--data", &data.to_string_lossy(), "--servers", &address]);
    assert_eq!(copied, (Some(0), "3 pairs\n".into(), String::new()));
    let mut connection = client(&server, 1);
    assert_eq!(connection.lookup("m".into(), PATIENCE), Ok(Some(longest)));
    assert_eq!(connection.ask(kv::Command::Get { key: "a key".into() }, PATIENCE).as_deref(), Ok("a text\\"));
    let (code, _, error) = run(&["copy", "--data", "nowhere", "--servers", &address]);
    assert!(code == Some(1) && error.starts_with("nowhere contains no log"), "{error}");
}

#[test]
fn copy_takes_the_newest_log_of_a_majority_and_resumes_only_an_unchanged_copy() {
    let mut old = Cluster::start("copied-majority", 3);
    let store = |client: &mut Client, key: &str, value: &str| {
        client.ask(kv::Command::Set { key: key.into(), value: value.into() }, PATIENCE).unwrap();
    };
    let mut old_client = Client::new(kv::ClientId(1), old.addresses());
    store(&mut old_client, "a key", "1");
    old.converged();
    old.kill(1);
    store(&mut old_client, "a key", "so \"big\"");
    store(&mut old_client, "y", "9");
    [2, 3].into_iter().for_each(|server| old.kill(server));

    let server = SingleServer::new("copied-resumed").start();
    let copy = |servers: &[usize]| {
        let data: Vec<String> =
            servers.iter().map(|server| old.disk(*server).to_string_lossy().into()).collect();
        run(&["copy", "--data", &data.join(","), "--servers", &server.address.to_string(), "--timeout", "60"])
    };
    let (code, _, error) = copy(&[1]);
    assert!(
        code == Some(1) && error.contains("may lack acknowledged") && error.contains("--survivors"),
        "{error}"
    );

    let mut new_client = client(&server, 1);
    let get = |key: &str| client(&server, 2).lookup(key.into(), PATIENCE).unwrap();
    // An interrupted copy has left the first pair.
    store(&mut new_client, "a key", "so \"big\"");
    for _ in 0..2 {
        assert_eq!(copy(&[1, 2]), (Some(0), "2 pairs\n".into(), String::new()));
    }
    assert_eq!([get("a key"), get("y")], [Some("so \"big\"".into()), Some("9".into())]);

    new_client.ask("del y".parse().unwrap(), PATIENCE).unwrap();
    let (code, _, error) = copy(&[1, 2]);
    assert!(code == Some(1) && error.contains("has already finished"), "{error}");
    assert_eq!(get("y"), None);
    store(&mut new_client, "y", "9");

    let changes =
        [kv::Command::Set { key: "a key".into(), value: "3".into() }, "del \"a key\"".parse().unwrap()];
    for change in changes {
        new_client.ask(change, PATIENCE).unwrap();
        let before = get("a key");
        let (code, _, error) = copy(&[1, 2]);
        assert!(code == Some(1) && error.contains("hold other pairs"), "{error}");
        assert_eq!(get("a key"), before);
    }
}

#[test]
fn copy_refuses_the_cluster_of_its_source() {
    let mut cluster = Cluster::start("copied-back", 3);
    let mut connection = Client::new(kv::ClientId(1), cluster.addresses());
    connection.ask(set(5), PATIENCE).unwrap();
    cluster.converged();
    cluster.kill(1);
    connection.ask(set(6), PATIENCE).unwrap();
    let (data, servers) = (cluster.disk(1), cluster.addresses().join(","));
    let (code, _, error) = run(&[
        "copy",
        "--data",
        &data.to_string_lossy(),
        "--survivors",
        "--servers",
        &servers,
        "--timeout",
        "60",
    ]);
    assert!(code == Some(1) && error.contains("the copy would undo later writes"), "{error}");

    let name = super::cluster_identity::cluster_id(&cluster, 2).parse().unwrap();
    let mut connection = Client::new(kv::ClientId(2), cluster.addresses()).for_cluster(Some(name));
    assert_eq!(connection.ask(kv::Command::Get { key: "x".into() }, PATIENCE).as_deref(), Ok("6"));
    let name = name.to_string();
    let get = |name, timeout| {
        run(&["client", "--servers", &servers, "--cluster", name, "--timeout", timeout, "get", "x"])
    };
    assert_eq!(get(&name, "60"), (Some(0), "6\n".into(), String::new()));
    let (code, output, _) = get("00000000000000ff", "1");
    assert_eq!((code, output.as_str()), (Some(1), ""));
}

#[test]
fn server_stops_at_an_entry_that_it_cannot_parse() {
    let mut cluster = Cluster::start("unparsable", 1);
    Client::new(kv::ClientId(1), cluster.addresses()).ask(set(5), PATIENCE).unwrap();
    cluster.kill(1);
    let mut file = LogFile::open(&cluster.disk(1)).unwrap();
    let durable = file.recover().unwrap();
    let (term, mut log) = (durable.term(), durable.log().clone());
    log.append(Entry::command(term, "c2#1 append x 7".as_bytes()));
    let changed_from = log.last_index();
    file.write(&Write { term, vote: durable.vote(), log, changed_from }).unwrap();
    drop(file);
    let error = cluster.start_error(1);
    assert!(error.contains(&format!("cannot apply entry {changed_from}, which another version")), "{error}");
}

/// `/dev/full` simulates a full disk.
#[cfg(target_os = "linux")]
#[test]
fn reports_write_error_but_ignores_closed_pipe() {
    for (to, status, expected) in [("/dev/full", 2, "cannot write the output"), ("/dev/null", 0, "")] {
        let file = std::fs::File::options().write(true).open(to).unwrap();
        let Output { status: ended, stderr, .. } =
            Command::new(program()).arg("--help").stdout(file).output().unwrap();
        let stderr_text = String::from_utf8(stderr).unwrap();
        assert!(
            ended.code() == Some(status) && stderr_text.contains(expected),
            "{to}: {ended}: {stderr_text}"
        );
    }
    let mut closed =
        Command::new(program()).arg("--help").stdout(std::process::Stdio::piped()).spawn().unwrap();
    drop(closed.stdout.take());
    assert_eq!(closed.wait().unwrap().code(), Some(0));
}

#[cfg(unix)]
#[test]
fn rejects_non_utf8_argument() {
    use std::os::unix::ffi::OsStrExt as _;
    let word = std::ffi::OsStr::from_bytes(b"caf\xe9");
    let Output { status, stderr, .. } = Command::new(program()).arg(word).output().unwrap();
    assert!(status.code() == Some(2) && String::from_utf8_lossy(&stderr).contains("is not UTF-8"));
}

#[test]
fn client_runs_each_command() {
    let place = place("each-command");
    let serve = "--id 1 --listen :0 --election-timeout 50..100 --heartbeat 20 --data";
    let mut command = Command::new(program());
    command.args(serve.split(' ')).arg(place.join("S1"));
    let server = Process::start_new(&mut command, &place.join("journal"));
    let servers = format!(":{}", server.address.port());
    for (line, answer) in [
        ("client --servers {} set x 5", "ok"),
        ("client --servers {} --timeout 60 get x", "5"),
        ("client --timeout 60 --servers {} cas x 5 6", "ok"),
        ("client --servers {} incr x", "7"),
        ("client --servers {} del x", "ok"),
        ("client --servers {} status", " S1 leader term "),
    ] {
        let line = line.replace("{}", &servers);
        let output = Command::new(program()).args(line.split(' ')).output().unwrap();
        let printed = String::from_utf8(output.stdout).unwrap();
        assert!(output.status.success() && printed.contains(answer), "{line}: {printed}");
    }
}

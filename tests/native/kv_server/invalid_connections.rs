//! Tests that a server closes connections that violate the protocol, and keeps running.

use super::client::Client;
use super::process::{Process, place, prepare, program};
use super::protocol_helpers::{frame, peer_handshake};
use super::waiting::{PATIENCE, wait_for};
use raftglass::kv::{ClientId, Command};
use raftglass::node::Packet;
use raftglass::raft::{Body, Entries, Entry, EntryId, Index, Message, ServerId, Term};
use raftglass::store::LogFile;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::path::Path;

fn id(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

/// Starts a single-server cluster.
fn start_single_server(test: &str) -> Process {
    let dir = place(test);
    let mut command = std::process::Command::new(program());
    command.args(["--id", "1", "--listen", "127.0.0.1:0", "--election-timeout", "50..100", "--data"]);
    Process::start_new(command.arg(dir.join("S1")), &dir.join("journal"))
}

fn connect_and_send(address: SocketAddr, bytes: &[u8]) -> TcpStream {
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(PATIENCE)).unwrap();
    // The server may close the connection before all bytes are written.
    let _ = stream.write_all(bytes);
    stream
}

/// Asserts that the server closes the connection after sending `expected`, or after sending nothing if that
/// is empty.
fn assert_closed(mut stream: TcpStream, case: &str, expected: &str) {
    let mut received = Vec::new();
    let end = stream.read_to_end(&mut received);
    let closed = end.is_ok() || end.is_err_and(|error| error.kind() == std::io::ErrorKind::ConnectionReset);
    let received = String::from_utf8_lossy(&received);
    assert!(
        closed && if expected.is_empty() { received.is_empty() } else { received.contains(expected) },
        "{case}: {received}"
    );
}

fn incr(address: SocketAddr) -> Command {
    let command = Command::Incr { key: "x".into() };
    let mut client = Client::new(ClientId(u64::from(address.port())), vec![address.to_string()]);
    client.ask(command.clone(), PATIENCE).expect("an answer");
    command
}

#[test]
fn closes_connections_that_violate_the_protocol() {
    let server = start_single_server("strangers");
    let address = server.address;
    incr(address);
    let term_far_ahead = Message {
        from: id(2),
        to: id(1),
        term: Term(u64::MAX),
        body: Body::RequestVote { last_log: EntryId { index: Index(u64::MAX), term: Term(u64::MAX) } },
    };
    let forged = frame(&Packet::Raft(term_far_ahead));
    let with_handshake =
        |from: u8, to: u8, members: u8| [peer_handshake(from, to, members).as_bytes(), &forged].concat();
    for (case, bytes, expected) in [
        ("a browser", b"GET / HTTP/1.1\r\nHost: x\r\n\r\n".to_vec(), ""),
        ("no line", vec![b'x'; 100_000], ""),
        ("no text", b"\xff\xfe\xfd\n".to_vec(), ""),
        ("an earlier version", b"raftglass peer S2\n".to_vec(), "run the same on all servers"),
        ("no member", with_handshake(2, 1, 2), "has reached S1 of S1 in"),
        ("the server itself", with_handshake(1, 1, 1), "has reached S1 of S1 in"),
        ("no end of a line", [b"raftglass client\n".as_slice(), &vec![b'x'; 100_000]].concat(), ""),
    ] {
        assert_closed(connect_and_send(address, &bytes), case, expected);
    }
    // These connections stay open without completing a line.
    let idle: Vec<TcpStream> = [b"".as_slice(), b"raftgl", b"raftglass client\nset x"]
        .map(|bytes| connect_and_send(address, bytes))
        .into();
    incr(address);
    drop(idle);
    let mut client = connect_and_send(address, b"raftglass client\nsett x 5\n");
    let mut line = [0; 4];
    client.read_exact(&mut line).unwrap();
    assert_eq!(&line, b"bad ", "what is no command is answered, and not proposed");
    let term = |status: &str| status.split(' ').nth(3).unwrap().parse::<u64>().unwrap();
    let status = wait_for("a status", || Client::new(ClientId(0), vec![address.to_string()]).status().ok());
    assert!(term(&status) < 1000, "{status}");
    // A rejected peer retries immediately and indefinitely, so it must be logged only once.
    for _ in 0..5 {
        assert_closed(
            connect_and_send(address, &with_handshake(2, 1, 2)),
            "again",
            "has reached S1 of S1 in",
        );
    }
    assert_closed(connect_and_send(address, &with_handshake(3, 1, 3)), "another", "has reached S1 of S1 in");
    server.wait_for_log("a message for S1 from S3 of S1 S2 S3");
    assert_eq!(server.server_log().matches("a message for S1 from S2 of S1 S2 ").count(), 1);
}

/// Starts S1 of three with unreachable peers. Its disk is initialized first, because a new server would wait
/// for them.
fn without_peers(dir: &Path) -> Process {
    LogFile::create(&dir.join("S1")).unwrap();
    std::fs::write(dir.join("S1/member"), "S1 of S1 S2 S3\n").unwrap();
    let mut command = std::process::Command::new(program());
    command.args([
        "--id",
        "1",
        "--listen",
        "127.0.0.1:0",
        "--peers",
        "2=127.0.0.1:1,3=127.0.0.1:1",
        "--data",
    ]);
    Process::start(command.arg(dir.join("S1")), &dir.join("journal"))
}

#[test]
fn disconnects_peer_that_sends_forged_or_invalid_frames() {
    let dir = place("forged");
    let server = without_peers(&dir);
    let framed = |from: u8, to: u8| {
        let last_log = EntryId::default();
        let message =
            Message { from: id(from), to: id(to), term: Term(7), body: Body::RequestVote { last_log } };
        frame(&Packet::Raft(message))
    };
    let with_handshake = |rest: &[u8]| [peer_handshake(2, 1, 3).as_bytes(), rest].concat();
    for (case, frame) in [
        ("another's message", framed(3, 1)),
        ("a message for another", framed(2, 3)),
        ("a long frame", vec![0xff; 8]),
        ("a frame that is no message", vec![0, 0, 0, 3, 1, 2, 3]),
    ] {
        assert_closed(connect_and_send(server.address, &with_handshake(&frame)), case, "welcome");
    }
    // A valid message is accepted.
    let peer = connect_and_send(server.address, &with_handshake(&[vec![0; 4], framed(2, 1)].concat()));
    let mut client = Client::new(ClientId(0), vec![server.address.to_string()]);
    wait_for("the term of the request", || client.status().ok().filter(|status| status.contains(" term 7 ")));
    drop(peer);
}

/// Models the directory of a cluster that was stopped before all its servers had learned the cluster ID.
#[test]
fn disconnects_foreign_peer_after_learning_cluster_id() {
    let dir = place("named-late");
    let server = without_peers(&dir);
    let append = |prev_log: EntryId, entries: Entries, committed: u64| {
        let body = Body::AppendEntries { prev_log, entries, leader_commit: Index(committed) };
        frame(&Packet::Raft(Message { from: id(2), to: id(1), term: Term(7), body }))
    };
    let naming = Entry::command(Term(7), *b"\0raftglass cluster 0000000000000008");
    let handshake = peer_handshake(2, 1, 3).replace("a new cluster", "cluster 0000000000000007");
    let named = append(EntryId::default(), naming.into(), 1);
    let mut peer = connect_and_send(server.address, &[handshake.as_bytes(), &named].concat());
    let heartbeat = append(EntryId { index: Index(1), term: Term(7) }, Entries::default(), 1);
    wait_for("the end of the connection", || peer.write_all(&heartbeat).is_err().then_some(()));
    server.wait_for_log("in cluster 0000000000000007 has reached S1 of S1 S2 S3 in cluster 0000000000000008");
}

/// Models a parent process that never reads the server's standard error.
#[test]
fn unread_server_log_does_not_block_the_server() {
    let dir = place("unread");
    let mut command = std::process::Command::new(program());
    command.args(["--id", "1", "--listen", "127.0.0.1:0", "--election-timeout", "50..100", "--data"]);
    command.arg(dir.join("S1")).stdout(std::process::Stdio::piped()).stderr(std::process::Stdio::piped());
    prepare("create", &command).unwrap();
    let mut server = command.spawn().unwrap();
    let mut line = String::new();
    BufReader::new(server.stdout.as_mut().unwrap()).read_line(&mut line).unwrap();
    let address: SocketAddr = line.trim_end().rsplit(' ').next().unwrap().parse().unwrap();
    // Enough to fill the pipe with log lines, and to exceed the connection limit.
    for _ in 0..2200 {
        assert_closed(connect_and_send(address, b"GET / HTTP/1.1\r\n\r\n"), "a health check", "");
    }
    incr(address);
    server.kill().unwrap();
    server.wait().unwrap();
}

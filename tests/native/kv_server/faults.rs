//! Tests with dropped connections, slow or unreachable servers, idle clients and misconfigured peers.

use super::client::Client;
use super::cluster::Cluster;
use super::process::{Process, place, prepare, program};
use super::protocol_helpers::{CLIENT_HANDSHAKE, CLUSTER_ID_REQUEST, peer_handshake};
use super::startup::{SingleServer, client, set};
use super::waiting::{PATIENCE, sleep_ms, wait_for};
use raftglass::kv::{ClientId, Command};
use raftglass::node::tcp::NoAnswer;
use raftglass_test_support::proxy::start;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::time::Duration;

#[test]
fn follower_catches_up_after_dropped_connections() {
    let cluster = Cluster::start("dropped", 3);
    let mut connection = Client::new(ClientId(1), cluster.addresses());
    connection.ask(set(1), PATIENCE).unwrap();
    let (follower, leader) = (1, 3);
    cluster.links_of(follower).for_each(|link| link.set_dropping(true));
    (2..9).for_each(|value| _ = connection.ask(set(value), PATIENCE).unwrap());
    let links = [cluster.link(leader, follower), cluster.link(follower, leader)];
    wait_for("a loss in each direction", || links.iter().all(|link| link.has_dropped()).then_some(()));
    cluster.links_of(follower).for_each(|link| link.set_dropping(false));
    cluster.converged();
}

#[test]
fn the_leader_is_found_in_any_order_of_the_servers() {
    let cluster = Cluster::start("order", 3);
    let mut servers = cluster.addresses();
    for number in 1..=3 {
        servers.rotate_left(1);
        let reversed = servers.iter().rev().cloned().collect();
        for (client, servers) in [(number, servers.clone()), (number + 10, reversed)] {
            assert_eq!(Client::new(ClientId(client), servers).ask(set(1), PATIENCE).unwrap(), "ok");
        }
    }
}

/// The mock server models one with a slow disk or a slow majority.
#[test]
fn client_waits_for_slow_reply() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    start("slow", move || {
        for stream in listener.incoming().flatten() {
            start("slow", move || {
                let mut lines = BufReader::new(stream.try_clone().unwrap()).lines();
                assert_eq!(lines.next().unwrap().unwrap(), CLIENT_HANDSHAKE);
                assert_eq!(lines.next().unwrap().unwrap(), CLUSTER_ID_REQUEST);
                (&stream).write_all(b"done 0000000000000007\n").unwrap();
                while let Some(Ok(_)) = lines.next() {
                    sleep_ms(1_500);
                    let _ = (&stream).write_all(b"done ok\n");
                }
            });
        }
    });
    assert_eq!(Client::new(ClientId(1), vec![address]).ask(set(1), PATIENCE).unwrap(), "ok");
}

#[test]
fn unreachable_server_gives_not_done() {
    let unreachable = vec!["127.0.0.1:1".to_owned()];
    let outcome = Client::new(ClientId(1), unreachable).ask(set(1), Duration::from_millis(200));
    assert!(matches!(outcome, Err(NoAnswer::NotDone(None))), "{outcome:?}");
}

#[test]
fn killed_server_gives_not_done() {
    let single = SingleServer::new("ended");
    let server = single.start();
    let mut connection = client(&server, 1);
    connection.ask(set(1), PATIENCE).unwrap();
    server.kill();
    let outcome = connection.ask(set(2), Duration::from_millis(300));
    assert!(matches!(outcome, Err(NoAnswer::NotDone(None))), "{outcome:?}");
}

/// Connects as a client, sends `line`, and returns the reply. Unlike a [`Client`], does not give up on a slow
/// server after a second.
fn reply_to(address: SocketAddr, line: &str) -> String {
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(PATIENCE)).unwrap();
    stream.write_all(format!("{CLIENT_HANDSHAKE}\n{line}\n").as_bytes()).unwrap();
    BufReader::new(stream).lines().next().expect("a reply").unwrap()
}

#[test]
fn error_names_leader_whose_address_is_unknown() {
    let cluster = Cluster::start("elsewhere", 3);
    Client::new(ClientId(1), cluster.addresses()).ask(set(1), PATIENCE).unwrap();
    cluster.converged();
    let redirect = reply_to(cluster.process(1).address, "set x 2");
    assert_eq!(redirect, "redirect S3");
    // The outcome is unknown if the timeout expires while a command is in flight. So a mock server repeats the
    // follower's reply already to the request for the cluster ID.
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    start("follower", move || {
        for stream in listener.incoming().flatten() {
            let _request = BufReader::new(&stream).lines().nth(1);
            let _ = (&stream).write_all(format!("{redirect}\n").as_bytes());
        }
    });
    let error = Client::new(ClientId(2), vec![address]).ask(set(2), Duration::from_secs(2)).unwrap_err();
    assert!(error.to_string().contains("cannot reach the leader, S3"), "{error}");
}

#[test]
fn a_command_is_one_line_of_a_limited_length() {
    let single = SingleServer::new("lines");
    let server = single.start();
    let mut connection = client(&server, 1);
    for (value, reason) in [("1\nset y 2".to_owned(), "line break"), ("x".repeat(20_000), "(limit 16383)")] {
        let refused =
            connection.ask(Command::Set { key: "x".into(), value }, PATIENCE).unwrap_err().to_string();
        assert!(refused.contains(reason), "{refused}");
    }
    assert_eq!(connection.ask(Command::Get { key: "y".into() }, PATIENCE).unwrap(), "not found");
}

#[test]
fn idle_clients_do_not_block_peers() {
    assert_idle_clients_do_not_block_peers(1024, 448);
}

/// This is the default limit on macOS.
#[test]
fn client_limit_is_lowered_to_fit_the_open_files() {
    assert_idle_clients_do_not_block_peers(256, 159)
        .wait_for_log("serves at most 159 clients instead of 448");
}

fn assert_idle_clients_do_not_block_peers(open_files: usize, clients: usize) -> Process {
    let dir = place(&format!("silent-{open_files}"));
    let mut command = std::process::Command::new(program());
    command.args(["--id", "1", "--peers", "2=127.0.0.1:1", "--listen", "127.0.0.1:0", "--data"]);
    prepare("create", command.arg(dir.join("S1"))).unwrap();
    let mut limited = std::process::Command::new("sh");
    limited
        .args(["-c", &format!("ulimit -n {open_files}; exec \"$@\""), "sh"])
        .arg(program())
        .args(command.get_args());
    let server = Process::start(&mut limited, &dir.join("journal"));
    let connect = |handshake: &str| {
        let mut stream = TcpStream::connect(server.address).unwrap();
        stream.write_all(handshake.as_bytes()).unwrap();
        stream
    };
    let silent: Vec<TcpStream> =
        (0..clients + 72).map(|_| connect(&format!("{CLIENT_HANDSHAKE}\n"))).collect();
    // While the surplus clients hold the reserved connections, a new one is closed without a reply.
    silent.iter().for_each(|stream| stream.set_nonblocking(true).unwrap());
    let is_open = |stream: &&TcpStream| {
        stream.peek(&mut [0]).is_err_and(|error| error.kind() == std::io::ErrorKind::WouldBlock)
    };
    wait_for("the surplus to be closed", || (silent.iter().filter(is_open).count() <= clients).then_some(()));
    // The server replies to an accepted peer, and closes the connection of a rejected one.
    let peer = connect(&peer_handshake(2, 1, 2));
    peer.set_read_timeout(Some(PATIENCE)).unwrap();
    let mut text = String::new();
    BufReader::new(&peer).read_line(&mut text).unwrap();
    assert_eq!(text, "welcome\n");
    // Idle connections are closed to make room for active clients.
    let reply = reply_to(server.address, "status");
    assert!(reply == format!("busy {clients}") || reply.starts_with("done S1 "), "{reply}");
    wait_for("room", || Client::new(ClientId(1), vec![server.address.to_string()]).status().ok());
    drop(silent);
    server
}

/// Models a suspended machine. After SIGSTOP and SIGCONT, Linux interrupts the process's blocking reads.
#[test]
fn idle_connection_survives_server_suspension() {
    let single = SingleServer::new("stopped");
    let server = single.start();
    let mut stream = TcpStream::connect(server.address).unwrap();
    stream.write_all(format!("{CLIENT_HANDSHAKE}\n").as_bytes()).unwrap();
    let mut answers = BufReader::new(stream.try_clone().unwrap()).lines();
    for _ in 0..3 {
        stream.write_all(b"status\n").unwrap();
        let answer = answers.next().expect("the connection is there").unwrap();
        assert!(answer.starts_with("done S1 "), "{answer}");
        // The server must be blocked on the next line when it is suspended.
        server.wait_for_thread_state('S');
        server.signal("STOP");
        server.wait_for_thread_state('T');
        server.signal("CONT");
        server.wait_for_thread_state('S');
    }
}

#[test]
fn a_first_start_with_the_wrong_peers_can_be_corrected() {
    let dir = place("corrected");
    for (id, peers) in [("2", "1=127.0.0.1:1,3=127.0.0.1:1"), ("1", "2=127.0.0.1:1,3=127.0.0.1:1")] {
        let mut command = std::process::Command::new(program());
        command.args(["--id", id, "--peers", peers, "--listen", "127.0.0.1:0", "--data"]);
        Process::start_new(command.arg(dir.join("disk")), &dir.join("journal")).kill();
    }
}

#[test]
fn connects_to_host_name_with_several_addresses() {
    let single = SingleServer::new("localhost");
    let server = single.start();
    let name = format!("localhost:{}", server.address.port());
    let status = wait_for("its status", || Client::new(ClientId(0), vec![name.clone()]).status().ok());
    assert!(status.starts_with("S1 "), "{status}");
}

/// The listener closes each connection at once, as an unrelated program at the address might.
#[test]
fn client_retries_until_timeout_without_overflow() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    start("rude", move || listener.incoming().flatten().for_each(drop));
    // At 20 ms per attempt, there are enough attempts to overflow a duration that is doubled each time.
    let outcome = Client::new(ClientId(1), vec![address]).ask(set(1), Duration::from_secs(3));
    assert!(outcome.is_err(), "{outcome:?}");
}

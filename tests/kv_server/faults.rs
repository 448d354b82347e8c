//! Networks, clients and command lines that are not as they should be.

use super::client::Client;
use super::cluster::Cluster;
use super::process::{Process, place, program};
use super::proxy::start;
use super::starting::{Alone, client, set};
use super::waiting::{PATIENCE, rest, wait_for};
use super::wire::{CLIENT, CLUSTER, greeting};
use raftglass::kv::{ClientId, Command};
use raftglass::node::tcp::NoAnswer;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{TcpListener, TcpStream};
use std::time::Duration;

#[test]
fn a_server_is_back_after_a_network_has_lost_its_connections() {
    let cluster = Cluster::start("dropped", 3);
    let mut asking = Client::new(ClientId(1), cluster.addresses());
    asking.ask(set(1), PATIENCE).unwrap();
    let follower = cluster.leader() % 3 + 1;
    cluster.cables_of(follower).for_each(|cable| cable.set_dropping(true));
    (2..9).for_each(|value| _ = asking.ask(set(value), PATIENCE).unwrap());
    rest(300);
    cluster.cables_of(follower).for_each(|cable| cable.set_dropping(false));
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

/// Stands for a server whose disk or majority is slow.
#[test]
fn an_answer_that_takes_longer_than_a_second_is_waited_for() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    start("slow", move || {
        for stream in listener.incoming().flatten() {
            start("slow", move || {
                let mut lines = BufReader::new(stream.try_clone().unwrap()).lines();
                assert_eq!(lines.next().unwrap().unwrap(), CLIENT);
                assert_eq!(lines.next().unwrap().unwrap(), CLUSTER);
                (&stream).write_all(b"done 0000000000000007\n").unwrap();
                while let Some(Ok(_)) = lines.next() {
                    rest(1_500);
                    let _ = (&stream).write_all(b"done ok\n");
                }
            });
        }
    });
    assert_eq!(Client::new(ClientId(1), vec![address]).ask(set(1), PATIENCE).unwrap(), "ok");
}

#[test]
fn a_command_that_no_server_has_taken_is_not_done() {
    let nobody = vec!["127.0.0.1:1".to_owned()];
    let outcome = Client::new(ClientId(1), nobody).ask(set(1), Duration::from_millis(200));
    assert!(matches!(outcome, Err(NoAnswer::NotDone(None))), "{outcome:?}");
}

#[test]
fn a_command_for_a_server_that_has_ended_is_not_done() {
    let alone = Alone::new("ended");
    let server = alone.start();
    let mut asking = client(&server, 1);
    asking.ask(set(1), PATIENCE).unwrap();
    server.kill();
    let outcome = asking.ask(set(2), Duration::from_millis(300));
    assert!(matches!(outcome, Err(NoAnswer::NotDone(None))), "{outcome:?}");
}

#[test]
fn a_client_that_does_not_know_the_leader_s_address_is_told_who_leads() {
    let cluster = Cluster::start("elsewhere", 3);
    let leader = cluster.leader();
    let follower = cluster.addresses().remove(leader % 3);
    let outcome = Client::new(ClientId(1), vec![follower]).ask(set(1), Duration::from_millis(500));
    let said = outcome.expect_err("a follower takes no command").to_string();
    assert!(said.contains("cannot reach the leader, S"), "{said}");
}

#[test]
fn a_command_is_one_line_of_a_limited_length() {
    let alone = Alone::new("lines");
    let server = alone.start();
    let mut asking = client(&server, 1);
    for (value, why) in [("1\nset y 2".to_owned(), "line break"), ("x".repeat(20_000), "(limit 16383)")] {
        let refused = asking.ask(Command::Set { key: "x".into(), value }, PATIENCE).unwrap_err().to_string();
        assert!(refused.contains(why), "{refused}");
    }
    assert_eq!(asking.ask(Command::Get { key: "y".into() }, PATIENCE).unwrap(), "not found");
}

#[test]
fn silent_clients_do_not_keep_peers_out() {
    let place = place("silent");
    let mut command = std::process::Command::new(program());
    command.args(["--id", "1", "--peers", "2=127.0.0.1:1", "--listen", "127.0.0.1:0", "--data"]);
    let server = Process::start(command.arg(place.join("S1")), &place.join("journal"));
    let connect = |greeting: &str| {
        let mut stream = TcpStream::connect(server.address).unwrap();
        stream.write_all(greeting.as_bytes()).unwrap();
        stream
    };
    let silent: Vec<TcpStream> = (0..520).map(|_| connect(&format!("{CLIENT}\n"))).collect();
    // A peer that is let in is listened to; one that is not has its connection closed.
    let peer = connect(&greeting(2, 1, 2));
    peer.set_read_timeout(Some(Duration::from_secs(3))).unwrap();
    let mut said = String::new();
    BufReader::new(&peer).read_line(&mut said).unwrap();
    assert_eq!(said, "welcome\n");
    // Those who say nothing make room for those who want something.
    let asked = Client::new(ClientId(1), vec![server.address.to_string()]).status();
    wait_for("room", || Client::new(ClientId(1), vec![server.address.to_string()]).status().ok());
    assert!(asked.is_ok() || asked.is_err_and(|error| error.to_string() == "busy 448"), "it is told why");
    drop(silent);
}

/// As that of a suspended machine is. Linux then ends what a process was waiting for.
#[test]
fn a_client_that_says_nothing_stays_while_the_server_is_stopped() {
    let alone = Alone::new("stopped");
    let server = alone.start();
    let mut stream = TcpStream::connect(server.address).unwrap();
    stream.write_all(format!("{CLIENT}\n").as_bytes()).unwrap();
    let mut answers = BufReader::new(stream.try_clone().unwrap()).lines();
    for _ in 0..3 {
        stream.write_all(b"status\n").unwrap();
        let answer = answers.next().expect("the connection is there").unwrap();
        assert!(answer.starts_with("done S1 "), "{answer}");
        // Until it waits for the next line.
        rest(50);
        ["STOP", "CONT"].into_iter().for_each(|signal| server.signal(signal));
        rest(50);
    }
}

#[test]
fn a_first_start_with_the_wrong_peers_can_be_corrected() {
    let place = place("corrected");
    for (id, peers) in [("2", "1=127.0.0.1:1,3=127.0.0.1:1"), ("1", "2=127.0.0.1:1,3=127.0.0.1:1")] {
        let mut command = std::process::Command::new(program());
        command.args(["--id", id, "--peers", peers, "--listen", "127.0.0.1:0", "--data"]);
        Process::start(command.arg(place.join("disk")), &place.join("journal")).kill();
    }
}

#[test]
fn a_name_with_several_addresses_is_reached() {
    let alone = Alone::new("localhost");
    let server = alone.start();
    let name = format!("localhost:{}", server.address.port());
    let status = wait_for("its status", || Client::new(ClientId(0), vec![name.clone()]).status().ok());
    assert!(status.starts_with("S1 "), "{status}");
}

/// As any other program at the address does.
#[test]
fn a_server_that_never_answers_is_asked_for_as_long_as_was_said() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    start("rude", move || listener.incoming().flatten().for_each(drop));
    // At 20 ms for each attempt, more of them than a duration can be doubled.
    let outcome = Client::new(ClientId(1), vec![address]).ask(set(1), Duration::from_secs(3));
    assert!(outcome.is_err(), "{outcome:?}");
}

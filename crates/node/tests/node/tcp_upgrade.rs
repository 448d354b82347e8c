//! Tests of the rule for panics in entries that an earlier version logged.
//!
//! A directory without the file `upgrade` is one of an earlier version. `tests/released/services` in the
//! repository's root runs those versions themselves.

use super::tcp_cluster::{Cluster, TIMEOUT, wait_for};
use raftglass_node::node::Service;
use raftglass_node::node::tcp::{ClientRequest, LineClient, TextService};
use raftglass_raft::{Apply, Payload};
use std::collections::BTreeSet;
use std::fs;

/// A service that adds distinct numbers, so that a retry changes nothing. It panics at other text, and at the number `fails_at`.
#[derive(Default)]
struct Sum {
    numbers: BTreeSet<u64>,
    fails_at: Option<u64>,
}

impl Service for Sum {
    type Answer = u64;

    fn apply(&mut self, apply: &Apply) -> u64 {
        if let Payload::Command(command) = &apply.entry.payload {
            let text = String::from_utf8_lossy(command);
            let number = text.parse().unwrap_or_else(|_| panic!("{text} is not a number"));
            assert_ne!(Some(number), self.fails_at, "the database has failed");
            self.numbers.insert(number);
        }
        self.numbers.iter().sum()
    }
}

impl TextService for Sum {
    fn parse_request(line: &str) -> Result<ClientRequest, String> {
        Ok(if line == "sum" { ClientRequest::Read } else { ClientRequest::Command(line.into()) })
    }

    fn format_reply(total: u64) -> Option<String> {
        Some(total.to_string())
    }

    fn read(&self, _: &str) -> String {
        self.numbers.iter().sum::<u64>().to_string()
    }
}

/// A [`Sum`] that overrides `continues_after_panic`. With `true`, it behaves as under version 0.2.
struct Decided(Sum, bool);

impl Service for Decided {
    type Answer = u64;

    fn apply(&mut self, apply: &Apply) -> u64 {
        self.0.apply(apply)
    }
}

impl TextService for Decided {
    fn parse_request(line: &str) -> Result<ClientRequest, String> {
        Sum::parse_request(line)
    }

    fn format_reply(total: u64) -> Option<String> {
        Sum::format_reply(total)
    }

    fn read(&self, line: &str) -> String {
        self.0.read(line)
    }

    fn continues_after_panic(&self, _: &Apply) -> bool {
        self.1
    }
}

/// Returns a stopped cluster whose directories an earlier version has filled with `commands`.
fn old_cluster(test: &str, size: u8, commands: &[&str]) -> Cluster {
    let mut cluster = Cluster::new(test, size);
    (1..=size).for_each(|number| _ = cluster.start(number, Decided(Sum::default(), true), |_| {}));
    cluster.elect(&[size]);
    let mut client = LineClient::new(cluster.addresses());
    commands.iter().for_each(|command| _ = client.ask(command, TIMEOUT));
    (1..=size).for_each(|number| _ = sum(&cluster, number));
    cluster.wait_until_all_have_met();
    for number in 1..=size {
        cluster.stop(number);
        fs::remove_file(cluster.data(number).join("upgrade")).unwrap();
    }
    cluster
}

fn sum(cluster: &Cluster, number: u8) -> String {
    LineClient::new([cluster.proxy(number).address.to_string()]).ask("sum", TIMEOUT).unwrap()
}

fn assert_stops_at(cluster: &mut Cluster, number: u8, expected: &str) {
    let failure = cluster.failure(number).to_string();
    assert!(failure.contains(expected) && failure.contains("`continues_after_panic`"), "{failure}");
}

/// Sends a command that stops the server, without waiting for a reply.
fn send_fatal_command(cluster: &Cluster) {
    let mut client = LineClient::new(cluster.addresses());
    wait_for("the command to be logged", || {
        let _ = client.ask("six", TIMEOUT / 300);
        fs::read_to_string(cluster.data(1).join("log")).unwrap().contains("six").then_some(())
    });
}

#[test]
fn old_panic_is_skipped_and_a_newer_one_stops_the_server_at_every_start() {
    let mut cluster = old_cluster("old-panic", 1, &["5", "five", "7"]);
    cluster.start(1, Sum::default(), |_| {});
    assert_eq!(sum(&cluster, 1), "12");
    let warning = cluster.wait_for_log("continues as version 0.2 did");
    assert!(warning.contains("five is not a number"), "{warning}");

    send_fatal_command(&cluster);
    assert_stops_at(&mut cluster, 1, "six is not a number");
    cluster.start(1, Sum::default(), |_| {});
    assert_stops_at(&mut cluster, 1, "six is not a number");
}

#[test]
fn panic_in_a_log_of_this_version_stops_the_server_even_if_commands_follow() {
    let mut cluster = Cluster::new("new-panic", 1);
    cluster.start(1, Decided(Sum::default(), true), |_| {});
    let mut client = LineClient::new(cluster.addresses());
    assert_eq!(["five", "7"].map(|command| client.ask(command, TIMEOUT).ok()), [None, Some("7".into())]);
    cluster.start(1, Sum::default(), |_| {});
    assert_stops_at(&mut cluster, 1, "five is not a number");
}

/// Version 0.3 leaves such a log when it stops at the command.
#[test]
fn old_panic_that_only_retries_follow_stops_the_server() {
    let mut cluster = old_cluster("last-panic", 1, &["5", "five", "five"]);
    cluster.start(1, Sum::default(), |_| {});
    assert_stops_at(&mut cluster, 1, "five is not a number");
}

#[test]
fn override_of_continues_after_panic_also_decides_old_entries() {
    let mut cluster = old_cluster("overridden", 1, &["5", "five", "7"]);
    cluster.start(1, Decided(Sum::default(), false), |_| {});
    assert_stops_at(&mut cluster, 1, "five is not a number");
}

#[test]
fn damaged_upgrade_file_stops_the_server_at_an_old_panic() {
    let mut cluster = old_cluster("damaged-upgrade", 1, &["5", "five", "7"]);
    fs::write(cluster.data(1).join("upgrade"), b"index \xff").unwrap();
    cluster.start(1, Sum::default(), |_| {});
    assert_stops_at(&mut cluster, 1, "five is not a number");
}

#[test]
fn replaced_disk_learns_from_its_peers_which_panics_are_old() {
    let mut cluster = old_cluster("old-panic-replaced", 3, &["5", "five", "7"]);
    (1..=3).for_each(|number| _ = cluster.start(number, Sum::default(), |_| {}));
    cluster.elect(&[3, 2, 1]);
    assert_eq!([1, 2, 3].map(|number| sum(&cluster, number)), ["12"; 3]);
    cluster.lose_disk(1);
    cluster.start(1, Sum::default(), |settings| settings.replace = true);
    cluster.elect(&[3, 2]);
    assert_eq!(sum(&cluster, 1), "12");
    assert!(fs::read_to_string(cluster.data(1).join("upgrade")).unwrap().contains("skips panics"));
}

#[test]
fn server_stops_at_an_old_entry_that_a_peer_has_executed() {
    let mut cluster = old_cluster("executed-by-peer", 3, &["5", "6", "7"]);
    [2, 3].into_iter().for_each(|number| _ = cluster.start(number, Sum::default(), |_| {}));
    cluster.elect(&[3, 2]);
    [2, 3].into_iter().for_each(|number| _ = sum(&cluster, number));
    cluster.start(1, Sum { fails_at: Some(6), ..Sum::default() }, |_| {});
    assert_stops_at(&mut cluster, 1, "has applied this entry");
}

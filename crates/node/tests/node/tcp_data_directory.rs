//! Tests of the files in a TCP server's data directory.

use super::tcp_cluster::Cluster;
use super::tcp_divergence::counter;
use std::fs;

#[cfg(unix)]
#[test]
fn new_directory_and_files_are_private() {
    use std::os::unix::fs::PermissionsExt as _;
    let mut cluster = Cluster::new("private", 1);
    cluster.start(1, counter(0), |_| {});
    cluster.client().ask("add").unwrap();
    cluster.stop(1);
    let mode = |name| fs::metadata(cluster.data(1).join(name)).unwrap().permissions().mode() & 0o777;
    assert_eq!(mode("."), 0o700);
    assert_eq!(["lock", "log", "member", "state"].map(mode), [0o600; 4]);
}

#[test]
fn creation_keeps_an_operators_files() {
    let cluster = Cluster::new("kept-copies", 3);
    let copies = ["log.new", "member.new"].map(|name| cluster.data(1).join(name));
    fs::create_dir_all(cluster.data(1)).unwrap();
    copies.iter().for_each(|copy| fs::write(copy, "a copy").unwrap());
    cluster.settings(1).create_replacement().unwrap();
    assert_eq!(copies.map(|copy| fs::read_to_string(copy).unwrap()), ["a copy"; 2]);
}

/// Each write to `/dev/full` fails as on a full disk.
#[cfg(target_os = "linux")]
#[test]
fn server_stops_if_its_disk_is_too_full_to_record_a_peer() {
    use std::io::{Read as _, Write as _};
    let mut cluster = Cluster::new("peer-unrecorded", 2);
    // S1 cannot reach S2, so it neither joins nor connects.
    let unreachable = raftglass_test_support::proxy::Proxy::start().address.to_string();
    cluster.start(1, counter(0), |settings| _ = settings.peers.insert(super::id(2), unreachable));
    cluster.start(2, counter(0), |_| {});
    cluster.wait_for_log("starting as a new server");
    std::os::unix::fs::symlink("/dev/full", cluster.data(2).join("member.raftglass-temp")).unwrap();

    let mut peer = std::net::TcpStream::connect(cluster.proxy(2).address).unwrap();
    peer.write_all(b"raftglass peer S1 to S2 of S1 S2 in a new cluster\n").unwrap();
    let mut reply = String::new();
    peer.read_to_string(&mut reply).unwrap();
    assert!(reply.starts_with("S2 cannot record S1 in its data directory: No space"), "{reply}");
    let failure = cluster.failure(2).to_string();
    assert!(failure.contains("Free disk space"), "{failure}");
}

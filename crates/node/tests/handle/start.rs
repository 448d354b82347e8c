//! Tests that a start recovers the disk, and refuses mistakes with a message.

use super::{List, config, contents, single};
use raftglass_node::handle::{
    Config, FileDisk, Handle, LocalNetwork, MemoryDisk, Persister, propose_to_leader,
};
use raftglass_node::node::Replicated;
use raftglass_node::node::tcp::{Server, Settings};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

#[track_caller]
fn assert_refused(config: Config, network: &LocalNetwork, disk: impl Persister, reason: &str) {
    let error = Handle::start(config, network.clone(), disk, List::default()).unwrap_err().to_string();
    assert!(error.starts_with("cannot start server ") && error.contains(reason), "{error}");
}

fn empty_directory(name: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("handle-{name}"));
    let _ = fs::remove_dir_all(&directory);
    directory
}

#[test]
fn refuses_a_configuration_that_cannot_work() {
    let mut slow_heartbeat = Config::new(1, [1]);
    slow_heartbeat.heartbeat = Duration::from_secs(1);
    for (config, reason) in [
        (Config::new(1, [2, 3]), "the members [2, 3] must include this server too"),
        (Config::new(1, 0..3), "numbered from 1 to 63, not 0"),
        (Config::new(1, [1, 2, 2]), "list 2 twice"),
        (slow_heartbeat, "below `election_timeout`"),
    ] {
        assert_refused(config, &LocalNetwork::new(), MemoryDisk::new(), reason);
    }
}

fn assert_recovers_only_for_its_owner<D: Persister>(disk: impl Fn() -> D) {
    let network = LocalNetwork::new();
    for count in 1..=3 {
        let server = single(disk());
        assert_eq!(server.propose(b"\0\xff\n").wait(), Ok(count));
        assert_refused(config(1, 1), &network, disk(), "in use");
    }
    assert_refused(config(1, 3), &network, disk(), "belongs to S1 of S1, not to S1 of S1 S2 S3");
    assert_refused(Config::new(2, [2]), &network, disk(), "not to S2 of S2");
    assert_eq!(contents(&single(disk())), [b"\0\xff\n"; 3]);
}

#[test]
fn disks_recover_only_for_their_owner() {
    let (disk, directory) = (MemoryDisk::new(), empty_directory("owner"));
    assert_recovers_only_for_its_owner(|| disk.clone());
    assert_recovers_only_for_its_owner(|| FileDisk::new(&directory));
}

#[test]
fn file_disk_refuses_a_damaged_or_missing_log() {
    let (directory, network) = (empty_directory("damaged"), LocalNetwork::new());
    single(FileDisk::new(&directory)).propose("x").wait().unwrap();
    let log = directory.join("log");
    fs::write(&log, fs::read_to_string(&log).unwrap().replace("register", "regixter")).unwrap();
    assert_refused(config(1, 1), &network, FileDisk::new(&directory), "checksum");
    fs::remove_file(log).unwrap();
    assert_refused(config(1, 1), &network, FileDisk::new(&directory), "missing");
}

#[test]
fn local_network_refuses_duplicates_other_members_and_forgotten_disks() {
    let (network, disk) = (LocalNetwork::new(), MemoryDisk::new());
    let start = |id, disk| Handle::start(config(id, 3), network.clone(), disk, List::default()).unwrap();
    let servers = [start(1, disk.clone()), start(2, MemoryDisk::new())];
    assert_eq!(propose_to_leader(&servers, "x"), Ok(1));
    assert_refused(config(1, 3), &network, MemoryDisk::new(), "already running");
    assert_refused(config(3, 5), &network, MemoryDisk::new(), "S1 has the members S1 S2 S3");
    servers[0].kill().wait().unwrap();
    assert_refused(config(1, 3), &network, MemoryDisk::new(), "with the same disk");
    assert_eq!(contents(&start(1, disk)), [b"x"]);
}

#[test]
fn tcp_server_takes_over_a_file_disk() {
    let directory = empty_directory("to-tcp");
    let server = single(FileDisk::new(&directory));
    assert_eq!((server.propose("x").wait(), server.stop().wait()), (Ok(1), Ok(())));
    let settings = Settings::new(server.status().id, "127.0.0.1:0", [], &directory);
    let server = Server::start(settings, Replicated::new(List::default())).unwrap().spawn().unwrap();
    assert_eq!((server.propose("y").wait(), server.stop().wait()), (Ok(2), Ok(())));
    assert_refused(config(1, 1), &LocalNetwork::new(), FileDisk::new(&directory), "belongs to a TCP server");
}

//! Tests that a start recovers the disk, and refuses mistakes with a message.

use super::{List, config, contents, single};
use raftglass_node::handle::{
    Config, FileDisk, Handle, LocalNetwork, MemoryDisk, Persister, propose_to_leader,
};
use raftglass_node::node::Replicated;
use raftglass_node::node::tcp::{Failure, Server, Settings};
use raftglass_node::store::LogFile;
use raftglass_raft::{Durable, Entry, Index, ServerId, ServerSet, Term, Write};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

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
    let disk = MemoryDisk::new();
    let directory = empty_directory("owner");
    assert_recovers_only_for_its_owner(|| disk.clone());
    drop(single(FileDisk::create(&directory)));
    assert_recovers_only_for_its_owner(|| FileDisk::open(&directory));
}

#[test]
fn file_disk_refuses_a_damaged_or_missing_log() {
    let directory = empty_directory("damaged");
    let network = LocalNetwork::new();
    single(FileDisk::create(&directory)).propose("x").wait().unwrap();
    let log = directory.join("log");
    fs::write(&log, fs::read_to_string(&log).unwrap().replace("register", "regixter")).unwrap();
    assert_refused(config(1, 1), &network, FileDisk::open(&directory), "checksum");
    fs::remove_file(log).unwrap();
    assert_refused(config(1, 1), &network, FileDisk::open(&directory), "missing");
}

#[test]
fn local_network_refuses_duplicates_other_members_and_forgotten_disks() {
    let network = LocalNetwork::new();
    let disk = MemoryDisk::new();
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
    let server = single(FileDisk::create(&directory));
    assert_eq!((server.propose("x").wait(), server.stop().wait()), (Ok(1), Ok(())));
    let settings = Settings::new(server.status().id, "127.0.0.1:0", [], &directory);
    let server = Server::start(settings, Replicated::new(List::default())).unwrap().spawn().unwrap();
    assert_eq!((server.propose("y").wait(), server.stop().wait()), (Ok(2), Ok(())));
    assert_refused(config(1, 1), &LocalNetwork::new(), FileDisk::open(&directory), "belongs to a TCP server");
}

#[test]
fn restart_needs_a_disk_and_a_first_start_needs_none() {
    let directory = empty_directory("first-start");
    let network = LocalNetwork::new();
    assert_refused(config(1, 1), &network, FileDisk::open(&directory), "it has no disk. Is the path right");
    assert!(!directory.exists());
    // A mount point is an empty directory.
    fs::create_dir(&directory).unwrap();
    assert_refused(config(1, 1), &network, FileDisk::open(&directory), "it has no disk");
    assert!(files(&directory).is_empty());

    assert_eq!(single(FileDisk::create(&directory)).propose("x").wait(), Ok(1));
    assert_refused(config(1, 1), &network, FileDisk::create(&directory), "already has a disk");
    assert_eq!(single(FileDisk::open(&directory)).propose("y").wait(), Ok(2));

    fs::remove_file(directory.join("member")).unwrap();
    assert_refused(config(1, 1), &network, FileDisk::create(&directory), "already has a disk");
    assert_eq!(single(FileDisk::open(&directory)).propose("z").wait(), Ok(3));
    fs::remove_file(directory.join("log")).unwrap();
    assert_refused(config(1, 1), &network, FileDisk::open(&directory), "missing");
    assert_refused(config(1, 1), &network, FileDisk::create(&directory), "already has a disk");
}

fn files(directory: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path());
    paths.map(|path| (path.clone(), fs::read(path).unwrap())).collect()
}

/// Returns a directory whose log has `commands`, as a `Node` writes it. With `owner`, it also has a member file.
fn directory_with(name: &str, commands: &[&[u8]], owner: Option<&str>) -> PathBuf {
    let directory = empty_directory(name);
    let log = commands.iter().map(|command| Entry::command(Term(1), *command)).collect();
    let write = Write { term: Term(1), vote: None, log, changed_from: Index(1) };
    LogFile::create(&directory).unwrap().write(&write).unwrap();
    if let Some(owner) = owner {
        fs::write(directory.join("member"), owner).unwrap();
    }
    directory
}

/// Starts S1 of two as a TCP server, without running it.
fn start_tcp(directory: &Path, applied: Option<Index>) -> Result<(), Failure> {
    let peer = (ServerId::new(2).unwrap(), "127.0.0.1:0".to_owned());
    let mut settings = Settings::new(ServerId::new(1).unwrap(), "127.0.0.1:0", [peer], directory);
    (settings.applied, settings.generation) = (applied, Some(0));
    Server::start(settings, Replicated::new(List::default())).map(drop)
}

#[test]
fn takeover_refuses_a_log_that_it_would_skip() {
    let logs: [(&[&[u8]], _, u64); 4] = [
        (&[b"increment"], None, 1),
        (&[b"register", b"c1#1 x", b"increment"], None, 3),
        (&[b"c7#1 set x 5"], None, 1),
        (&[b"c7#1 set x 5"], Some("S1 of S1 S2\n"), 1),
    ];
    for (commands, owner, index) in logs {
        let directory = directory_with("skipped", commands, owner);
        let reason = format!("entry {index} is not the command of a registered client");
        let before = files(&directory);
        assert_refused(config(1, 2), &LocalNetwork::new(), FileDisk::open(&directory), &reason);
        assert_eq!(files(&directory), before);

        fs::write(directory.join("member"), "S1 of S1 S2\n").unwrap();
        let before = files(&directory);
        let failure = start_tcp(&directory, None).unwrap_err().to_string();
        assert!(
            failure.starts_with("cannot take over the log in ") && failure.contains(&reason),
            "{failure}"
        );
        assert_eq!(files(&directory), before);
        // A database that has these commands needs none of them again.
        start_tcp(&directory, Some(Index(index))).unwrap();
    }
}

#[test]
fn own_persister_with_a_log_that_no_handle_wrote_is_refused() {
    struct Foreign;

    impl Persister for Foreign {
        fn load(&mut self, _: ServerId, _: ServerSet) -> io::Result<Durable> {
            let log = [Entry::noop(Term(1)), Entry::command(Term(1), *b"increment")].into_iter().collect();
            Ok(Durable::recovered(Term(1), None, log))
        }

        fn save(&mut self, _: &Write) -> io::Result<()> {
            Ok(())
        }
    }

    assert_refused(
        config(1, 1),
        &LocalNetwork::new(),
        Foreign,
        "entry 2 is not the command of a registered client",
    );
}

#[test]
fn takeover_accepts_the_log_of_a_replicated_service() {
    let directory = directory_with("replicated", &[b"register", b"c1#1 x", b"c9#1 refused", b"c1#1 x"], None);
    assert_eq!(contents(&single(FileDisk::open(&directory))), [b"x"]);
}

#[test]
fn directory_that_a_handle_has_used_opens_in_spite_of_skipped_commands() {
    let directory = directory_with("used", &[b"increment", b"register", b"c2#1 x"], Some("S1 of S1\n"));
    assert_eq!(contents(&single(FileDisk::open(&directory))), [b"x"]);
}

#[test]
fn takeover_refuses_a_command_that_it_could_not_replicate() {
    let command = |bytes| [&b"c1#1 "[..], &vec![b'x'; bytes]].concat();
    let directory = directory_with("large", &[b"register", &command(300_000)], None);
    let before = files(&directory);
    let mut small = config(1, 2);
    small.max_command_bytes = 299_999;
    let reason = "entry 2 has 300000 bytes, but this server can replicate only 299999";
    assert_refused(small.clone(), &LocalNetwork::new(), FileDisk::open(&directory), reason);
    assert_eq!(files(&directory), before);
    small.max_command_bytes = 300_000;
    Handle::start(small, LocalNetwork::new(), FileDisk::open(&directory), List::default()).unwrap();

    let before = files(&directory);
    let failure = start_tcp(&directory, None).unwrap_err().to_string();
    assert!(
        failure.contains("entry 2 has 300000 bytes, but this server can replicate only 261120"),
        "{failure}"
    );
    assert_eq!(files(&directory), before);
    // Version 0.6 took such a log over, and it works as long as no server lacks that command.
    fs::write(directory.join("member"), "S1 of S1 S2\ncluster 52b0c6a1f3d94e77\n").unwrap();
    start_tcp(&directory, None).unwrap();
    start_tcp(&directory_with("largest", &[b"register", &command(261_120)], Some("S1 of S1 S2\n")), None)
        .unwrap();
}

#[test]
fn stop_kill_and_drop_remove_the_padding_of_the_log() {
    let ends: [fn(Handle<List>); 3] =
        [|server| _ = server.stop().wait(), |server| _ = server.kill().wait(), drop];
    for end in ends {
        let directory = empty_directory("padding");
        let last_byte = || fs::read(directory.join("log")).unwrap().pop();
        let server = single(FileDisk::create(&directory));
        server.propose("x").wait().unwrap();
        assert_eq!(last_byte(), Some(0));
        end(server);
        assert_eq!(last_byte(), Some(b'\n'));
    }
}

#[test]
fn start_keeps_copies_of_the_log() {
    let directory = empty_directory("copies");
    single(FileDisk::create(&directory)).propose("x").wait().unwrap();
    // The numbers 1 and 20270209 could be those of a block in the format of 0.1.
    let copies = ["log-1", "log-20270101", "log-20270101.new", "log-20270209", "log-20270209.new", "log.new"];
    let log = fs::read(directory.join("log")).unwrap();
    for name in copies {
        fs::write(directory.join(name), &log).unwrap();
    }
    assert_eq!(single(FileDisk::open(&directory)).propose("y").wait(), Ok(2));
    assert_eq!(LogFile::open(&directory).unwrap().foreign(), [&copies[..], &["member"]].concat());
    // They also survive the refused start after a loss of the log.
    fs::remove_file(directory.join("log")).unwrap();
    assert_refused(config(1, 1), &LocalNetwork::new(), FileDisk::open(&directory), "missing or damaged");
    for name in copies {
        assert_eq!(fs::read(directory.join(name)).unwrap(), log, "{name}");
    }
}

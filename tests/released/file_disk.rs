//! The directories that three handles of release 0.6.0 wrote with `FileDisk`. Server 3 was killed before the last
//! command.

use raftglass::handle::{Config, FileDisk, Handle, LocalNetwork, StateMachine, propose_to_leader};
use std::path::Path;
use std::{fs, process};

struct Words(Vec<String>);

impl StateMachine for Words {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        self.0.push(String::from_utf8_lossy(command).into_owned());
        self.0.join(" ")
    }
}

#[test]
fn handles_recover_every_command_from_their_own_directories() {
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/disks/file-disk");
    let copy = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("released-file-disk-{}", process::id()));
    for server in ["S1", "S2", "S3"] {
        fs::create_dir_all(copy.join(server)).unwrap();
        for file in fs::read_dir(released.join(server)).unwrap().map(Result::unwrap) {
            fs::copy(file.path(), copy.join(server).join(file.file_name())).unwrap();
        }
    }
    let network = LocalNetwork::new();
    let start = |config, directory| {
        Handle::start(config, network.clone(), FileDisk::open(copy.join(directory)), Words(Vec::new()))
    };
    assert!(start(Config::new(1, 1..=5), "S1").is_err(), "the recorded members are ignored");

    // Without server 1, a commit needs server 3 to catch up.
    let servers = [start(Config::new(2, 1..=3), "S2").unwrap(), start(Config::new(3, 1..=3), "S3").unwrap()];
    // On a busy machine, an election can leave the outcome unknown.
    let answer = (0..10).find_map(|_| propose_to_leader(&servers, "new").ok()).unwrap();
    assert!(answer.starts_with("one two\nlines 三 last new"), "{answer}");
    drop(servers);
    fs::remove_dir_all(copy).unwrap();
}

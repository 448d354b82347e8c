//! The data directories of services other than `kv_server`, most of them with a command that panics.

use raftglass::node::tcp::{
    Client, ClientRequest, Failure, Journal, LineClient, Server, Settings, Stopper, TextService,
};
use raftglass::node::{Replicated, Service, StateMachine};
use raftglass::raft::{Apply, Index, Payload, ServerSet};
use raftglass_test_support::proxy::Proxy;
use std::collections::BTreeSet;
use std::fs;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(60);

fn parse(command: &[u8]) -> u64 {
    String::from_utf8_lossy(command).parse().expect("a number")
}

/// The `TextService` of the directories of 0.2 to 0.4: it adds distinct numbers, and panics at other text.
struct Sum {
    numbers: BTreeSet<u64>,
    /// The upgrade step: panics up to this index are caught.
    last_old_index: Index,
}

fn sum(last_old_index: u64) -> impl Fn(&mut Settings) -> Sum {
    move |_| Sum { numbers: BTreeSet::new(), last_old_index: Index(last_old_index) }
}

impl Service for Sum {
    type Answer = u64;

    fn apply(&mut self, apply: &Apply) -> u64 {
        if let Payload::Command(command) = &apply.entry.payload {
            let mut add = || _ = self.numbers.insert(parse(command));
            if apply.index <= self.last_old_index { drop(catch_unwind(AssertUnwindSafe(add))) } else { add() }
        }
        self.numbers.iter().sum()
    }
}

impl TextService for Sum {
    fn parse_request(line: &str) -> Result<ClientRequest, String> {
        Ok(if line == "sum" { ClientRequest::Read } else { ClientRequest::Command(line.into()) })
    }

    fn format_reply(sum: u64) -> Option<String> {
        Some(sum.to_string())
    }

    fn read(&self, _: &str) -> String {
        self.numbers.iter().sum::<u64>().to_string()
    }
}

/// The `StateMachine` of 0.9.1, with the guide's upgrade step: it adds numbers, and panics at other text.
struct Total {
    total: u64,
    last_old_index: Index,
}

fn total(last_old_index: u64) -> impl Fn(&mut Settings) -> Replicated<Total> {
    move |_| Replicated::new(Total { total: 0, last_old_index: Index(last_old_index) })
}

impl StateMachine for Total {
    type Answer = u64;

    fn run(&mut self, command: &[u8]) -> u64 {
        self.total += parse(command);
        self.total
    }

    fn run_at(&mut self, index: Index, command: &[u8]) -> u64 {
        if index > self.last_old_index {
            return self.run(command);
        }
        catch_unwind(AssertUnwindSafe(|| self.run(command))).unwrap_or_default()
    }

    fn read(&self, _: &[u8]) -> Option<u64> {
        Some(self.total)
    }
}

/// Three servers on copies of a fixture's directories.
struct Cluster {
    fixture: PathBuf,
    copy: PathBuf,
    proxies: [Proxy; 3],
    stoppers: Vec<Stopper>,
    failures: Receiver<Failure>,
    server_log: Receiver<String>,
}

impl Cluster {
    fn start<S: TextService + Send + 'static>(name: &str, service: impl Fn(&mut Settings) -> S) -> Cluster {
        let fixture = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/disks").join(name);
        let unique = raftglass::node::tcp::random_number();
        let copy = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("released-{name}-{unique}"));
        let ((failure_sender, failures), (log_sender, server_log)) = (channel(), channel());
        let proxies = [(); 3].map(|()| Proxy::start_scoped());
        let mut cluster = Cluster { fixture, copy, proxies, stoppers: Vec::new(), failures, server_log };
        for id in ServerSet::up_to(3).iter() {
            let data = cluster.copy.join(id.to_string());
            fs::create_dir_all(&data).unwrap();
            for file in fs::read_dir(cluster.fixture.join(id.to_string())).unwrap().map(Result::unwrap) {
                fs::copy(file.path(), data.join(file.file_name())).unwrap();
            }
            let mut settings =
                Settings::new(id, "127.0.0.1:0", ServerSet::up_to(3).iter().zip(cluster.addresses()), data);
            settings.election_timeout = Duration::from_millis(250)..=Duration::from_millis(500);
            let (failure_sender, log_sender) = (failure_sender.clone(), log_sender.clone());
            settings.journal = Journal::new(move |line| _ = log_sender.send(line));
            let service = service(&mut settings);
            let server = Server::start(settings, service).unwrap();
            cluster.proxies[id.position()].set_target(Some(server.address()));
            cluster.stoppers.push(server.stopper());
            thread::Builder::new().spawn(move || _ = failure_sender.send(server.run())).unwrap();
        }
        cluster
    }

    fn addresses(&self) -> [String; 3] {
        self.proxies.each_ref().map(|proxy| proxy.address.to_string())
    }

    /// Asserts that each server answers `line` with `prefix` and the fixture's state, and ignores its `upgrade` file.
    fn assert_expected_state(&self, line: &str, prefix: &str) {
        let expected = fs::read_to_string(self.fixture.join("expected")).unwrap();
        for (number, address) in (1..).zip(self.addresses()) {
            assert_eq!(
                LineClient::new([address]).ask(line, TIMEOUT),
                Ok(format!("{prefix}{}", expected.trim()))
            );
            let upgrade = |folder: &Path| fs::read(folder.join(format!("S{number}/upgrade"))).ok();
            assert_eq!(upgrade(&self.copy), upgrade(&self.fixture));
        }
        assert_eq!(self.server_log.try_iter().find(|line| line.contains("upgrade")), None);
    }

    fn assert_stops_with(&self, text: &str) {
        let failure = self.failures.recv_timeout(TIMEOUT).expect("a server stops").to_string();
        assert!(failure.contains(text), "{failure}");
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.stoppers.iter().for_each(Stopper::stop);
        // The channel closes once all servers have stopped.
        self.failures.iter().for_each(drop);
        let _ = fs::remove_dir_all(&self.copy);
    }
}

#[test]
fn logs_of_a_text_service_open_whole_once_it_catches_the_old_panic() {
    for name in ["panic-0.2", "last-panic-0.2", "old-panic-0.4", "stopped-0.3"] {
        Cluster::start(name, sum(3))
            .assert_stops_with("cannot apply entry 4: the service panicked: a number");
        Cluster::start(name, sum(4)).assert_expected_state("sum", "");
    }
}

#[test]
fn log_of_a_state_machine_opens_whole_once_it_catches_the_old_panic_but_no_newer_one() {
    Cluster::start("panic-0.9.1", total(0)).assert_stops_with("cannot apply entry 6: the service panicked");
    let cluster = Cluster::start("panic-0.9.1", total(6));
    cluster.assert_expected_state("read ", "done ");
    let mut client = Client::new(cluster.addresses(), TIMEOUT);
    assert_eq!(client.ask("1"), Ok("13".into()));
    thread::Builder::new().spawn(move || client.ask("six")).unwrap();
    cluster.assert_stops_with("the service panicked: a number");
}

#[test]
fn replaced_disk_opens() {
    Cluster::start("replaced-0.9.1", sum(0)).assert_expected_state("sum", "");
}

/// Its commands are `add`, so executing one again would panic.
#[test]
fn database_without_a_generation_resumes_once_it_is_given_one() {
    let resume = |settings: &mut Settings| {
        let file =
            format!("{}/tests/released/disks/database-0.2/{}.db", env!("CARGO_MANIFEST_DIR"), settings.id);
        let database = fs::read_to_string(file).unwrap();
        let (applied, count) = database.split_once(' ').unwrap();
        settings.applied = Some(Index(applied.parse().unwrap()));
        settings.generation = Some(0);
        Replicated::new(Total { total: count.parse().unwrap(), last_old_index: Index::ZERO })
    };
    Cluster::start("database-0.2", resume).assert_expected_state("read ", "done ");
}

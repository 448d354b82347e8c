//! Tests that a TCP server stops when its replica could differ from the others.

use super::tcp_cluster::{Cluster, TIMEOUT};
use raftglass_node::node::tcp::{
    ClientRequest, Failure, Json, LineClient, Settings, TextService, TypedStateMachine,
};
use raftglass_node::node::{Replicated, Service, StateMachine};
use raftglass_raft::{Apply, Index, Payload};
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// A counter that accepts any text as a command.
#[derive(Default)]
pub struct Counter(pub u64);

impl StateMachine for Counter {
    type Answer = String;

    fn run(&mut self, _: &[u8]) -> String {
        self.0 += 1;
        self.0.to_string()
    }

    fn read(&self, _: &[u8]) -> Option<String> {
        Some(self.0.to_string())
    }
}

pub fn counter(start: u64) -> Replicated<Counter> {
    Replicated::new(Counter(start))
}

/// An earlier version of `Counter`, which can parse only numbers.
struct OldCounter;

impl TypedStateMachine for OldCounter {
    type Command = u8;
    type Query = ();
    type Reply = ();

    fn run(&mut self, _: u8) {}
}

/// Stops S1, and returns the indexes of its entries that end with `command`. They cannot be predicted, because a
/// client sends a request again if the reply is late.
fn indexes_of(cluster: &mut Cluster, command: &str) -> Vec<Index> {
    cluster.stop(1);
    let durable = raftglass_node::store::LogFile::open(&cluster.data(1)).unwrap().recover().unwrap();
    let is_match =
        |payload: &Payload| matches!(payload, Payload::Command(bytes) if bytes.ends_with(command.as_bytes()));
    durable
        .log()
        .iter_from(Index(1))
        .filter(|(_, entry)| is_match(&entry.payload))
        .map(|(index, _)| index)
        .collect()
}

#[test]
fn rolled_back_server_stops_at_a_command_that_it_cannot_parse() {
    let mut cluster = Cluster::new("rolled-back", 1);
    cluster.start(1, counter(0), |_| {});
    let mut client = cluster.client();
    for command in ["1", "\"new variant\""] {
        client.ask(command).unwrap();
    }
    let index = indexes_of(&mut cluster, "variant\"")[0];
    cluster.start(1, Replicated::new(Json(OldCounter)), |_| {});
    let failure = cluster.failure(1).to_string();
    assert!(
        failure.contains(&format!("cannot apply entry {index}:")) && failure.contains("another version"),
        "{failure}"
    );
}

/// A version of an account that knows no fees, with its setting for unknown fields.
struct Account {
    cents: u64,
    ignore_up_to: Index,
}

#[derive(serde::Serialize, serde::Deserialize)]
#[serde(tag = "type")]
enum AccountCommand {
    Deposit { cents: u64 },
}

impl TypedStateMachine for Account {
    type Command = AccountCommand;
    type Query = ();
    type Reply = u64;

    fn run(&mut self, AccountCommand::Deposit { cents }: AccountCommand) -> u64 {
        self.cents += cents;
        self.cents
    }

    fn ignore_unknown_fields_up_to(&self) -> Index {
        self.ignore_up_to
    }
}

#[test]
fn server_stops_at_an_unknown_field_unless_it_is_told_to_ignore_it_up_to_that_index() {
    let account = |ignore_up_to| Replicated::new(Json(Account { cents: 0, ignore_up_to }));
    let with_fee = r#"{"type":"Deposit","cents":500,"fee":100}"#;
    let mut cluster = Cluster::new("unknown-field", 1);
    let quickly = |settings: &mut Settings| {
        settings.election_timeout = Duration::from_millis(20)..=Duration::from_millis(40)
    };
    cluster.start(1, counter(0), quickly);
    cluster.client().ask(with_fee).unwrap();
    let index = indexes_of(&mut cluster, "100}")[0];

    cluster.start(1, account(index.previous()), quickly);
    let failure = cluster.failure(1).to_string();
    for part in [
        &format!("cannot apply entry {index}:"),
        "unknown field `fee`",
        &format!("return at least {index} from"),
    ] {
        assert!(failure.contains(part), "{failure}");
    }

    cluster.start(1, account(index), quickly);
    let mut client = cluster.client();
    let refusal = client.ask(with_fee).unwrap_err().to_string();
    assert!(refusal.starts_with("refused: invalid command: unknown field `fee`"), "{refusal}");
    assert_eq!(client.ask(r#"{"cents":1,"type":"Deposit"}"#).as_deref(), Ok("501"));
}

/// A service that records commands in a database, and panics or reports a failure at the command `fail`.
struct Database {
    commands: Arc<Mutex<Vec<String>>>,
    panics: bool,
    has_failed: bool,
}

impl Service for Database {
    type Answer = ();

    fn apply(&mut self, apply: &Apply) {
        let Payload::Command(command) = &apply.entry.payload else { return };
        if **command == *b"fail" {
            assert!(!self.panics, "the disk is full");
            self.has_failed = true;
        } else {
            self.commands.lock().unwrap().push(String::from_utf8_lossy(command).into());
        }
    }
}

impl TextService for Database {
    fn parse_request(line: &str) -> Result<ClientRequest, String> {
        Ok(ClientRequest::Command(line.into()))
    }

    fn format_reply((): ()) -> Option<String> {
        Some("ok".into())
    }

    fn read(&self, _: &str) -> String {
        String::new()
    }

    fn failure(&self) -> Option<String> {
        self.has_failed.then(|| "the disk is full".into())
    }
}

/// Such a service may store its own index without `Settings::applied`, which did not always exist.
#[test]
fn custom_service_gets_no_entry_after_a_panic_or_failure() {
    let mut cluster = Cluster::new("custom-service", 1);
    cluster.start(1, counter(0), |_| {});
    cluster.client().read("").unwrap();
    cluster.stop(1);
    let mut file = raftglass_node::store::LogFile::open(&cluster.data(1)).unwrap();
    let durable = file.recover().unwrap();
    let (term, mut log) = (durable.term(), durable.log().clone());
    let changed_from = log.last_index().next();
    for command in ["before", "fail", "after"] {
        log.append(raftglass_raft::Entry::command(term, command.as_bytes()));
    }
    file.write(&raftglass_raft::Write { term, vote: durable.vote(), log, changed_from }).unwrap();
    drop(file);
    for panics in [true, false] {
        let commands = Arc::default();
        cluster.start(1, Database { commands: Arc::clone(&commands), panics, has_failed: false }, |_| {});
        let failure = cluster.failure(1).to_string();
        assert!(failure.contains("the disk is full"), "{failure}");
        assert_eq!(*commands.lock().unwrap(), ["before"]);
    }
}

/// A counter whose own file cannot be written.
struct BrokenCounter;

impl StateMachine for BrokenCounter {
    type Answer = String;

    fn run(&mut self, _: &[u8]) -> String {
        panic!("the file is read-only")
    }

    fn read(&self, _: &[u8]) -> Option<String> {
        Some("0".into())
    }
}

#[test]
fn panic_on_one_server_stops_it_until_the_cause_is_fixed() {
    let mut cluster = Cluster::new("one-panics", 3);
    cluster.start(1, Replicated::new(BrokenCounter), |_| {});
    [2, 3].into_iter().for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.elect(&[3]);
    assert_eq!(cluster.client_of(3).ask("add").as_deref(), Ok("1"));
    let failure = cluster.failure(1).to_string();
    let advice =
        "read-only. Fix the cause, and restart the server. Only if this command has panicked on every server";
    assert!(failure.contains(advice), "{failure}");
    cluster.start(1, counter(0), |_| {});
    assert_eq!(cluster.client_of(1).read("").as_deref(), Ok("1"));
}

/// Returns a function that configures a server whose service has a database.
fn database(applied: u64, generation: u64) -> impl Fn(&mut Settings) {
    move |settings| (settings.applied, settings.generation) = (Some(Index(applied)), Some(generation))
}

/// Starts three servers whose databases hold 200, elects S3, and executes one command.
fn start_new_log(test: &str) -> Cluster {
    let mut cluster = Cluster::new(test, 3);
    for number in 1..=3 {
        cluster.start(number, counter(200), database(0, 1));
    }
    cluster.elect(&[3]);
    assert_eq!(cluster.client().ask("add").as_deref(), Ok("201"));
    cluster.wait_until_all_have_met();
    cluster
}

/// Like [`start_new_log`], but the directories record no generation, as up to 0.10.0, and the servers have no database.
fn start_log_without_generation(test: &str) -> Cluster {
    let mut cluster = start_new_log(test);
    for number in 1..=3 {
        cluster.stop(number);
        let member = cluster.data(number).join("member");
        let text = std::fs::read_to_string(&member).unwrap();
        std::fs::write(member, text.replace("generation 1\n", "")).unwrap();
        cluster.start(number, counter(200), |_| {});
    }
    cluster.elect(&[3, 2]);
    cluster
}

/// Returns the last index that S2 has applied after a linearizable read.
fn applied_index(cluster: &Cluster) -> u64 {
    cluster.client_of(2).read("").unwrap();
    let status =
        super::tcp_cluster::wait_for("a status", || Some(cluster.status(2)).filter(|s| !s.is_empty()));
    status.split(' ').nth(5).unwrap().parse().unwrap()
}

#[test]
fn applied_index_beyond_the_log_is_refused_even_after_the_log_has_grown() {
    let mut cluster = start_new_log("beyond");
    cluster.start(1, counter(7), database(30, 1));
    let failure = cluster.failure(1);
    assert!(matches!(failure, Failure::AppliedBeyondLog(_, Index(30))), "{failure}");
    let mut client = cluster.client();
    (0..30).for_each(|_| _ = client.ask("add").unwrap());
    let failure = cluster.start(1, counter(7), database(30, 1));
    assert!(matches!(failure, Some(Failure::AppliedBeyondLog(_, Index(30)))), "{failure:?}");

    // A copy of another server's database is ahead of this server's log, but not of the cluster's.
    let applied = applied_index(&cluster);
    assert!(cluster.start(1, counter(231), database(applied, 1)).is_none());
    client.ask("add").unwrap();
    assert_eq!(cluster.client_of(1).read("").as_deref(), Ok("232"));
}

#[test]
fn replaced_server_needs_a_copy_of_the_state_if_the_log_has_no_generation() {
    let mut cluster = start_log_without_generation("unverified");
    cluster.replace_disk(1);
    cluster.start(1, counter(0), database(0, 0));
    let failure = cluster.failure(1);
    assert!(matches!(failure, Failure::UnverifiedState), "{failure}");
    let applied = applied_index(&cluster);
    cluster.start(1, counter(201), database(applied, 1));
    cluster.elect(&[3, 2]);
    assert_eq!(cluster.client_of(1).read("").as_deref(), Ok("201"));
}

#[test]
fn generation_is_recorded_for_an_existing_log() {
    let mut cluster = start_log_without_generation("generation-later");
    let applied = applied_index(&cluster);
    for number in [2, 3] {
        cluster.start(number, counter(201), database(applied, 1));
        cluster.elect(&[3, 2]);
        cluster.client_of(number).read("").unwrap();
    }
    cluster.replace_disk(1);
    cluster.start(1, counter(0), database(0, 0));
    let failure = cluster.failure(1);
    assert!(matches!(failure, Failure::Generation { state: 0, log: 1 }), "{failure}");
    cluster.start(1, counter(200), database(0, 1));
    cluster.elect(&[3, 2]);
    assert_eq!(cluster.client_of(1).read("").as_deref(), Ok("201"));
}

#[test]
fn state_of_another_generation_is_refused() {
    let mut cluster = start_new_log("generation");
    // A backup from the earlier log, with an index that the new log has, too.
    let failure = cluster.start(1, counter(1), database(3, 0));
    assert!(matches!(failure, Some(Failure::Generation { state: 0, log: 1 })), "{failure:?}");
    let failure = cluster.start(1, counter(1), |settings| settings.applied = Some(Index(3)));
    assert!(matches!(failure, Some(Failure::NoGeneration)), "{failure:?}");
    let failure = cluster.start(1, counter(0), |_| {});
    assert!(matches!(failure, Some(Failure::Generation { state: 0, log: 1 })), "{failure:?}");
    cluster.replace_disk(1);
    cluster.start(1, counter(0), database(0, 0));
    let failure = cluster.failure(1);
    assert!(matches!(failure, Failure::Generation { state: 0, log: 1 }), "{failure}");

    // The state with which the log began is enough.
    cluster.start(1, counter(200), database(0, 1));
    cluster.elect(&[3, 2]);
    assert_eq!(cluster.client_of(1).read("").as_deref(), Ok("201"));
}

#[test]
fn new_log_waits_until_all_have_the_same_generation() {
    let mut cluster = Cluster::new("mixed-generations", 3);
    cluster.start(1, counter(0), database(0, 0));
    for number in [2, 3] {
        cluster.start(number, counter(200), database(0, 1));
    }
    let waiting = cluster.wait_for_log("its state is of generation 0, and this server's of 1");
    assert!(waiting.contains("is waiting for S1"), "{waiting}");
    cluster.start(1, counter(200), database(0, 1));
    cluster.elect(&[3]);
    assert_eq!(LineClient::new(cluster.addresses()).ask("read ", TIMEOUT).as_deref(), Ok("done 200"));
}

#[test]
fn refusal_of_an_empty_directory_is_remembered() {
    let mut cluster = Cluster::new("remembered", 3);
    (1..=3).for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.elect(&[3]);
    cluster.client().ask("add").unwrap();
    cluster.wait_until_all_have_met();
    for number in [1, 2] {
        cluster.lose_disk(number);
        cluster.start(number, counter(0), |_| {});
        let failure = cluster.failure(number);
        assert!(matches!(failure, Failure::Lost(..)), "{failure}");
    }
    cluster.stop(3);
    for number in [1, 2] {
        let failure = cluster.start(number, counter(0), |_| {});
        assert!(matches!(failure, Some(Failure::Lost(..))), "{failure:?}");
        assert!(matches!(cluster.settings(number).create_directory(), Err(Failure::Lost(..))));
        cluster.settings(number).create_replacement().unwrap();
        assert!(cluster.start(number, counter(0), |_| {}).is_none());
    }
}

#[test]
fn replaced_server_has_a_disk_only_once_it_has_caught_up() {
    let mut cluster = Cluster::new("replaced-twice", 3);
    (1..=3).for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.elect(&[3]);
    cluster.client().ask("add").unwrap();
    cluster.wait_until_all_have_met();
    cluster.replace_disk(2);
    // Without a leader, S2 cannot catch up.
    [1, 3].into_iter().for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.start(2, counter(0), |_| {});
    cluster.wait_for_log("S2 replaces the lost data");
    cluster.replace_disk(3);
    cluster.start(3, counter(0), |_| {});
    let outcome = super::tcp_cluster::wait_for("the decision of S3", || {
        cluster.logged("S3 cannot replace").or_else(|| cluster.logged("S3 replaces the lost data"))
    });
    assert!(outcome.contains("cannot replace") && outcome.contains("start a new log"), "{outcome}");
}

#[test]
fn replaced_server_of_two_reports_that_it_has_caught_up_only_when_it_has() {
    let mut cluster = Cluster::new("replaced-of-two", 2);
    (1..=2).for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.elect(&[1]);
    cluster.client().ask("kept").unwrap();
    cluster.wait_until_all_have_met();
    cluster.replace_disk(2);
    cluster.start(2, counter(0), |_| {});
    cluster.elect(&[1]);
    cluster.wait_for_log("caught up after replacement");
    assert!(std::fs::read_to_string(cluster.data(2).join("log")).unwrap().contains("kept"));
}

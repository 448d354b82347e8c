//! The check of the answers that a simulated cluster gives to its clients.

use raftglass_node::kv::ClientId;
use raftglass_script::script::{Script, run};
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{
    Action, ClientSettings, Generator, HistoryVerdict, LegOutcome, Micros, Place, Setup, WhyUnchecked, World,
};

fn world(lines: &str) -> World {
    run(&Script::parse(lines).expect("a script")).unwrap_or_else(|failure| panic!("{failure}"))
}

/// Returns the commands that got wrong answers, and the reason why others were not checked.
fn verdict(world: &World) -> (Vec<String>, Option<WhyUnchecked>) {
    let verdict = world.check_client_history();
    (verdict.wrong.iter().map(|wrong| wrong.request.command.to_string()).collect(), verdict.unchecked)
}

/// S3 is cut off with x = 5, and c1 knows that x is 7.
const LAGGING: &str = "raftglass servers=3 local-reads=on\nelect S1\npropose S1 \"set x 5\"\n\
                       wait until all key x 5\ndisconnect S3\nask c1 \"set x 7\"\nwait until c1 answered ok\n";

/// Runs clients of all kinds under tolerated faults, and calls `watch` between the faults.
fn run_with_faults(seed: u64, clients: ClientSettings, mut watch: impl FnMut(&World)) -> World {
    let clients = ClientSettings {
        count: 2,
        per_second: 20,
        patience: Micros::from_millis(150),
        attempts: 8,
        ..clients
    };
    let mut world = World::new(Setup { clients, ..chaos::setup(seed) }).expect("a world");
    let (mut chaos, mut random) = (Chaos::new(seed), Generator::new(seed, b"readers", 0));
    for round in 1..=40 {
        chaos.run(&mut world, Micros::from_millis(100 * round), |_| ());
        let key = ["x", "y", "z"][random.below(3) as usize].to_owned();
        // The client may still be waiting.
        let _ = world.act(Action::AskRead { client: ClientId(3 + random.below(3)), key });
        watch(&world);
    }
    chaos::heal(&mut world);
    world.advance_to(Micros::from_millis(5_000));
    world
}

#[test]
fn tolerated_faults_never_give_a_wrong_answer() {
    let (mut checked, mut reads) = (0, 0);
    for seed in 0..150 {
        let world = run_with_faults(seed, ClientSettings::default(), |_| ());
        let verdict = world.check_client_history();
        assert_eq!(verdict.wrong, [], "seed {seed}");
        checked += usize::from(verdict.unchecked.is_none());
        let is_read = |fate| matches!(fate, LegOutcome::Read { .. });
        reads += world.journeys().filter(|journey| journey.legs.iter().any(|leg| is_read(leg.fate))).count();
    }
    assert!(checked >= 140 && reads >= 1_000, "{checked} runs were checked, with {reads} reads by clients");
}

#[test]
fn unsafe_settings_give_wrong_answers_however_often_they_are_checked() {
    let local_reads = ClientSettings { local_reads: true, ..ClientSettings::default() };
    let no_table = ClientSettings { duplicate_table: false, ..ClientSettings::default() };
    for (clients, at_least) in [(local_reads, 20), (no_table, 1)] {
        let mut caught = 0;
        for seed in 0..30 {
            let often = run_with_faults(seed, clients.clone(), |world| _ = world.check_client_history());
            let once = often.record().replay(Place::of(&often)).expect("a replay");
            assert_eq!(often.digest(), once.digest());
            assert_eq!(often.check_client_history(), once.check_client_history(), "seed {seed}");
            caught += usize::from(!once.check_client_history().wrong.is_empty());
        }
        assert!(caught >= at_least, "{caught} runs with {clients:?}");
    }
}

#[test]
fn stale_read_names_the_answer_that_it_contradicts() {
    let world = world(&format!(
        "{LAGGING}expect history linearizable\nread S3 \"x\"\nexpect history not-linearizable\nexpect invariants hold"
    ));
    let [wrong] = world.check_client_history().wrong else { panic!("not one wrong answer") };
    let before = wrong.before.as_ref().expect("an earlier answer");
    assert_eq!((wrong.request.revealed_value(), wrong.request.server.number()), (Some(Some("5")), 3));
    assert_eq!((before.client, before.revealed_value()), (Some(ClientId(1)), Some(Some("7"))));
    assert_eq!(before.reply.as_ref().and_then(|reply| Some(reply.entry?.index.0)), Some(3));
    assert_eq!(wrong.others.iter().map(|other| other.command.to_string()).collect::<Vec<_>>(), ["set x 5"]);
}

#[test]
fn each_stale_read_is_wrong_and_the_others_are_not() {
    let world = world(&format!("{LAGGING}read S3 \"x\"\nread S1 \"x\"\nread S3 \"y\"\nread S3 \"x\""));
    assert_eq!(verdict(&world), (vec!["get x".to_owned(); 2], None));
}

#[test]
fn old_value_is_right_while_the_write_has_no_answer() {
    world(
        "raftglass servers=3 local-reads=on\nelect S1\nask c1 \"set x 7\"\nwait until S1 key x 7\nread S3 \"x\"\n\
         expect read answered \"not found\"\nwait until c1 answered ok\nexpect history linearizable",
    );
}

#[test]
fn proposals_with_one_serial_number_are_one_request() {
    let twice = "elect S1\npropose S1 \"c1#1 incr x\"\nwait 50ms\npropose S1 \"c1#1 incr x\"\nwait 50ms\n\
                 read S1 \"x\"\nwait 50ms\n";
    assert_eq!(verdict(&world(twice)), (vec![], None));
    assert_eq!(
        verdict(&world(&format!("raftglass duplicate-table=off\n{twice}"))),
        (vec!["incr x".into(), "get x".into()], None)
    );
    for other in ["propose S1 \"c1#1 get x\"", "ask c1 \"incr x\""] {
        let world = world(&format!("{twice}{other}\nwait 100ms"));
        assert_eq!(verdict(&world), (vec![], Some(WhyUnchecked::ReusedSerial)), "{other}");
    }
}

#[test]
fn answers_after_a_disk_was_set_are_not_checked() {
    let preset = world(
        "raftglass servers=1\ndisk S1 holds term 1 log 1:\"set x 9\"\nelect S1\nwait 50ms\nread S1 \"x\"\n\
         expect read answered 9\nexpect history not-checked",
    );
    assert_eq!(verdict(&preset), (vec![], Some(WhyUnchecked::DiskEdited)));
    world(&format!("{LAGGING}read S3 \"x\"\ndisk S2 holds term 9\nexpect history not-linearizable"));
}

#[test]
fn answers_beyond_the_limits_are_not_checked() {
    let reads = |count| "read S1 \"x\"\n".repeat(count);
    let with_reads = |count| world(&format!("raftglass servers=1\nelect S1\nwait 50ms\n{}", reads(count)));
    assert_eq!(verdict(&with_reads(HistoryVerdict::MAX_REQUESTS)), (vec![], None));
    let too_many = with_reads(HistoryVerdict::MAX_REQUESTS + 1);
    assert_eq!(verdict(&too_many), (vec![], Some(WhyUnchecked::TooManyRequests)));

    let writes: String = (10..30).map(|value| format!("propose S1 \"set x {value}\"\n")).collect();
    let concurrent = world(&format!("{LAGGING}{writes}wait 100ms\nread S3 \"x\""));
    assert_eq!(verdict(&concurrent), (vec![], Some(WhyUnchecked::SearchLimit)));
}

#[test]
fn a_request_has_one_answer_unless_it_only_reads() {
    for (table, command, is_wrong) in
        [("off", "incr x", true), ("on", "incr x", false), ("off", "get x", false), ("off", "set x 1", false)]
    {
        let attempt = format!("propose S1 \"c1#1 {command}\"\nwait 99ms\n");
        let world = world(&format!(
            "raftglass duplicate-table={table}\nelect S1\n{attempt}propose S1 \"set x 5\"\n{attempt}"
        ));
        assert_eq!(verdict(&world), (Vec::from_iter(is_wrong.then(|| command.to_owned())), None), "{table}");
    }
}

#[test]
fn a_proposal_explains_a_read_only_until_it_is_reported_as_lost() {
    let world = world(
        "raftglass servers=3 local-reads=on\nelect S1\npropose S1 \"set x 1\"\nwait until all key x 1\n\
         disconnect S1\npropose S1 \"set x 1\"\nelect S2\npropose S2 \"set x 2\"\nwait until request answered ok\n\
         read S1 \"x\"\nexpect history linearizable\nconnect S1\nwait 200ms",
    );
    assert_eq!(verdict(&world), (vec!["get x".to_owned()], None));
}

#[test]
fn the_retry_of_a_lost_proposal_counts() {
    let world = world(
        "raftglass servers=3\nelect S1\nwait 99ms\ndisconnect S1\npropose S1 \"c1#1 incr x\"\nelect S2\n\
         propose S2 \"c1#1 incr x\"\nconnect S1\nwait 200ms\nread S2 \"x\"\nwait until read answered 1",
    );
    assert_eq!(verdict(&world), (Vec::new(), None));
}

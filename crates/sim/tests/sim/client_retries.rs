//! Tests of simulated clients: redirects, retries and deduplication (§8).

use super::helpers::{advance_ms, cluster_with_leader, follower, leader, propose, server};
use raftglass_node::kv::{Answer, ClientId, RequestTag};
use raftglass_raft::{Index, Payload, ServerId};
use raftglass_script::script;
use raftglass_sim::chaos::run_until;
use raftglass_sim::{
    Action, ActionError, ClientMessageBody, ClientSettings, ClientStep, Dials, Micros, NotificationKind,
    Outcome, Place, Setup, SetupError, Span, WhyGaveUp, World,
};

const CLIENT: ClientId = ClientId(1);

fn ask(world: &mut World, client: ClientId, command: &str) -> RequestTag {
    match world.act(Action::Ask { client, command: command.into() }) {
        Ok(Outcome::Asked { tag }) => tag,
        other => panic!("{client} did not send {command}: {other:?}"),
    }
}

/// Advances by `millis` milliseconds, and returns the client steps from the last action on.
fn collect_steps(world: &mut World, millis: u64) -> Vec<(RequestTag, ClientStep)> {
    let (mut seen, mut steps) = (0, Vec::new());
    let mut watch = |world: &World| {
        for notification in world.since(seen).filter(|notification| notification.event >= world.events()) {
            seen = notification.number;
            if let NotificationKind::Client { tag, step } = &notification.what {
                steps.push((*tag, step.clone()));
            }
        }
    };
    watch(world);
    let end = world.now().plus(Micros::from_millis(millis));
    run_until(world, end, watch);
    steps
}

/// Returns the server and attempt number of each request in `steps`.
fn contacted(steps: &[(RequestTag, ClientStep)]) -> Vec<(ServerId, u32)> {
    let asks = |(_, step): &(RequestTag, ClientStep)| match step {
        ClientStep::Asks { server, attempt } => Some((*server, *attempt)),
        _ => None,
    };
    steps.iter().filter_map(asks).collect()
}

fn answers(steps: &[(RequestTag, ClientStep)]) -> Vec<String> {
    let answer = |(tag, step): &(RequestTag, ClientStep)| match step {
        ClientStep::Answered { answer } => Some(format!("{tag}: {answer}")),
        _ => None,
    };
    steps.iter().filter_map(answer).collect()
}

fn value(world: &World, id: ServerId, key: &str) -> Option<String> {
    world.server(id).unwrap().kv().unwrap().get(key).map(str::to_owned)
}

/// Advances until a reply to a client is in flight, and drops it.
fn drop_reply(world: &mut World) {
    let reply_in_flight = |world: &World| {
        let answer = world
            .client_messages()
            .iter()
            .find(|message| matches!(message.says, ClientMessageBody::Answer(_)));
        answer.map(|answer| answer.id)
    };
    for _ in 0..1000 {
        if let Some(message) = reply_in_flight(world) {
            world.act(Action::Drop { message }).unwrap();
            return;
        }
        world.step();
    }
    panic!("no reply was sent");
}

/// Asserts that the record, printed and parsed, reproduces `world`.
fn assert_replays(world: &World) {
    let record = script::parse(&script::print(world.record())).unwrap();
    let again = record.replay(Place::of(world)).unwrap();
    assert_eq!((again.digest(), again.running_digest()), (world.digest(), world.running_digest()));
}

#[test]
fn client_is_redirected_to_the_leader_and_remembers_it() {
    let mut redirected = 0;
    for seed in 0..10 {
        let (mut world, leader) = cluster_with_leader(seed, 5);
        let tag = ask(&mut world, CLIENT, "set x 5");
        assert_eq!(tag.to_string(), "c1#1");
        let first = world.clients()[0].contact();
        let client_steps = collect_steps(&mut world, 300);
        assert_eq!(answers(&client_steps), ["c1#1: ok"]);
        let expected = if first == leader { vec![(leader, 1)] } else { vec![(first, 1), (leader, 1)] };
        assert_eq!(contacted(&client_steps), expected, "a follower redirects to the leader");
        redirected += usize::from(first != leader);
        ask(&mut world, CLIENT, "get x");
        let client_steps = collect_steps(&mut world, 300);
        assert_eq!(
            (contacted(&client_steps), answers(&client_steps)),
            (vec![(leader, 1)], vec!["c1#2: 5".to_owned()])
        );
        assert_eq!(world.clients()[0].call(), None);
        assert_replays(&world);
    }
    assert!((1..10).contains(&redirected));
}

#[test]
fn a_server_that_knows_no_leader_sends_the_client_to_the_next_one() {
    let mut world = World::new(Setup::new(1, 3)).unwrap();
    ask(&mut world, CLIENT, "incr x");
    let client_steps = collect_steps(&mut world, 100);
    let servers: Vec<u8> = contacted(&client_steps).iter().map(|(server, _)| server.number()).collect();
    assert!(servers.len() > 3, "{servers:?}");
    assert!(servers.windows(2).all(|pair| pair[1] == pair[0] % 3 + 1), "{servers:?}");
    assert_eq!(answers(&collect_steps(&mut world, 2000)), ["c1#1: 1"]);
}

/// Runs the same scenario with and without the duplicate table.
#[test]
fn retried_command_executes_twice_only_without_the_duplicate_table() {
    for (duplicate_table, counted) in [(true, "1"), (false, "2")] {
        let clients = ClientSettings { duplicate_table, ..ClientSettings::default() };
        let mut world = World::new(Setup { clients, ..Setup::new(1, 3) }).unwrap();
        advance_ms(&mut world, 2000);
        ask(&mut world, CLIENT, "incr x");
        drop_reply(&mut world);
        let client_steps = collect_steps(&mut world, 2000);
        assert!(contacted(&client_steps).iter().any(|(_, attempt)| *attempt == 2));
        assert_eq!(answers(&client_steps), [format!("c1#1: {counted}")]);
        assert!(world.members().iter().all(|id| value(&world, id, "x").as_deref() == Some(counted)));
        let log = world.server(server(1)).unwrap().raft().unwrap().log();
        let commands =
            log.iter_from(Index(1)).filter(|(_, entry)| matches!(entry.payload, Payload::Command(_)));
        assert_eq!(commands.count(), 2, "the command is in the log twice in both cases");
        assert_replays(&world);
    }
}

#[test]
fn a_client_asks_another_server_when_the_leader_crashes() {
    let mut taken_before = 0;
    for seed in 0..20 {
        let (mut world, old) = cluster_with_leader(seed, 3);
        ask(&mut world, CLIENT, "incr x");
        advance_ms(&mut world, 30 + seed);
        taken_before += usize::from(world.server(old).unwrap().raft().unwrap().log().last_index().0 > 1);
        let answered = world.clients()[0].call().is_none();
        world.act(Action::Crash { server: old }).unwrap();
        let client_steps = collect_steps(&mut world, 5000);
        if !answered {
            assert_eq!(answers(&client_steps), ["c1#1: 1"], "seed {seed}");
        }
        let new = leader(&world).unwrap();
        assert!(new != old && value(&world, new, "x").as_deref() == Some("1"));
        world.act(Action::Restart { server: old }).unwrap();
        advance_ms(&mut world, 1000);
        assert_eq!(value(&world, old, "x").as_deref(), Some("1"));
        assert_replays(&world);
    }
    assert!(taken_before > 5);
}

/// Pending replies are volatile state.
#[test]
fn restart_discards_pending_replies() {
    let (mut world, only) = cluster_with_leader(1, 1);
    ask(&mut world, CLIENT, "incr x");
    let taken = |world: &World| world.recent().iter().any(|notification| is_taken(&notification.what));
    while !taken(&world) {
        world.step();
    }
    advance_ms(&mut world, 1);
    world.act(Action::Reload { server: only }).unwrap();
    let client_steps = collect_steps(&mut world, 3000);
    assert_eq!(
        (contacted(&client_steps).len(), answers(&client_steps)),
        (1, vec!["c1#1: 1".to_owned()]),
        "{client_steps:?}"
    );
    assert_eq!(contacted(&client_steps)[0].1, 2);
}

fn is_taken(kind: &NotificationKind) -> bool {
    matches!(kind, NotificationKind::Client { step: ClientStep::Taken { .. }, .. })
}

#[test]
fn abandoned_command_may_or_may_not_be_executed() {
    let (mut world, _) = cluster_with_leader(1, 3);
    let committed = ask(&mut world, CLIENT, "incr x");
    drop_reply(&mut world);
    for server in world.members().iter() {
        world.act(Action::Crash { server }).unwrap();
    }
    let never_sent = ask(&mut world, ClientId(2), "incr x");
    let client_steps = collect_steps(&mut world, 9000);
    let gave_up = ClientStep::GaveUp { why: WhyGaveUp::NoAnswer };
    assert!(
        client_steps.contains(&(committed, gave_up.clone())) && client_steps.contains(&(never_sent, gave_up))
    );
    let attempts = contacted(&client_steps).iter().map(|(_, attempt)| *attempt).max();
    assert_eq!(attempts, Some(ClientSettings::default().attempts));
    // Only the first command was executed. The client's next command has a new serial number.
    for server in world.members().iter() {
        world.act(Action::Restart { server }).unwrap();
    }
    ask(&mut world, CLIENT, "get x");
    assert_eq!(answers(&collect_steps(&mut world, 5000)), ["c1#2: 1"]);
    assert_replays(&world);
}

#[test]
fn page_reload_makes_waiting_clients_give_up() {
    let (mut world, _) = cluster_with_leader(1, 3);
    let tag = ask(&mut world, CLIENT, "incr x");
    world.act(Action::ReloadAll).unwrap();
    assert_eq!((world.client_messages(), world.clients()[0].call()), (&[][..], None));
    let client_steps = collect_steps(&mut world, 3000);
    assert_eq!(client_steps.last(), Some(&(tag, ClientStep::GaveUp { why: WhyGaveUp::Reloaded })));
    assert_eq!(contacted(&client_steps).len(), 1, "the client does not retry");
    assert_eq!(ask(&mut world, CLIENT, "incr x").serial, 2);
    assert_replays(&world);
}

#[test]
fn a_client_has_one_command_at_a_time() {
    let (mut world, _) = cluster_with_leader(1, 3);
    ask(&mut world, CLIENT, "incr x");
    let before = (world.digest(), world.record().clone());
    let again = Action::Ask { client: CLIENT, command: "incr x".into() };
    assert_eq!(world.act(again), Err(ActionError::ClientWaits { client: CLIENT }));
    let command = "x".repeat(Action::MAX_COMMAND_BYTES + 1);
    let long = Action::Ask { client: ClientId(2), command };
    assert!(matches!(world.act(long), Err(ActionError::CommandTooLong { .. })));
    assert_eq!((world.digest(), world.record().clone()), before);
    ask(&mut world, ClientId(2), "incr x");
    let client_steps = collect_steps(&mut world, 1000);
    assert_eq!(answers(&client_steps).len(), 2);
}

#[test]
fn invalid_command_gets_an_error_reply() {
    let (mut world, _) = cluster_with_leader(1, 3);
    ask(&mut world, CLIENT, "boil x");
    let client_steps = collect_steps(&mut world, 1000);
    let answer = client_steps.last().map(|(_, step)| step);
    assert!(matches!(answer, Some(ClientStep::Answered { answer: Answer::Invalid(_) })), "{client_steps:?}");
}

/// The old leader accepts commands but cannot commit them. Clients still reach it, because disconnection does
/// not affect them.
#[test]
fn a_client_of_a_leader_that_is_cut_off_finds_the_new_one() {
    let (mut world, old) = cluster_with_leader(1, 3);
    ask(&mut world, CLIENT, "incr x");
    advance_ms(&mut world, 500);
    world.act(Action::Disconnect { server: old }).unwrap();
    ask(&mut world, CLIENT, "incr x");
    let client_steps = collect_steps(&mut world, 3000);
    assert_eq!(contacted(&client_steps).first(), Some(&(old, 1)));
    assert!(contacted(&client_steps).len() > 1);
    assert_eq!(answers(&client_steps), ["c1#2: 2"]);
    world.act(Action::Connect { server: old }).unwrap();
    advance_ms(&mut world, 1000);
    assert_eq!(value(&world, old, "x").as_deref(), Some("2"));
}

/// With zero latency, servers that redirect to each other must not cause an infinite loop.
#[test]
fn redirects_are_limited() {
    let dials = Dials { latency: Span::millis(0, 0), ..Dials::default() };
    let mut world = World::new(Setup { dials, ..Setup::new(1, 5) }).unwrap();
    ask(&mut world, CLIENT, "incr x");
    advance_ms(&mut world, 1);
    assert!(world.events() < 30, "{} events", world.events());
    assert!(world.clients()[0].call().is_some());
    assert_eq!(answers(&collect_steps(&mut world, 3000)), ["c1#1: 1"]);
}

/// The table is rebuilt from the log, like the rest of the service's state.
#[test]
fn the_duplicate_table_survives_restarts() {
    let (mut world, leader_before) = cluster_with_leader(1, 3);
    for (client, command) in [(1, "incr x"), (2, "incr x"), (1, "incr x"), (3, "get x")] {
        ask(&mut world, ClientId(client), command);
        advance_ms(&mut world, 300);
    }
    let table = |world: &World, id| {
        let kv = world.server(id).unwrap().kv().unwrap();
        kv.latest_requests().map(|(tag, answer)| format!("{tag}: {answer}")).collect::<Vec<_>>()
    };
    let rows = ["c1#2: 3", "c2#1: 2", "c3#1: 3"];
    assert!(world.members().iter().all(|id| table(&world, id) == rows));
    world.act(Action::ReloadAll).unwrap();
    assert_eq!(table(&world, leader_before), [""; 0]);
    advance_ms(&mut world, 2000);
    assert!(world.members().iter().all(|id| table(&world, id) == rows));
    // A command that was executed before the restart is not executed again.
    let new = leader(&world).unwrap();
    propose(&mut world, new, "c2#1 incr x");
    advance_ms(&mut world, 300);
    assert_eq!(value(&world, new, "x").as_deref(), Some("3"));
    let other = follower(&world, new);
    assert_eq!(table(&world, other), rows);
}

#[test]
fn duplicate_tables_converge_after_random_faults() {
    for seed in 0..10 {
        let clients = ClientSettings { count: 4, per_second: 40, ..ClientSettings::default() };
        let setup = Setup { clients, ..raftglass_sim::chaos::setup(seed) };
        let mut world = World::new(setup).unwrap();
        world.disregard_invariants();
        raftglass_sim::chaos::Chaos::new(seed).run(&mut world, Micros::from_millis(3000), |_| {});
        raftglass_sim::chaos::heal(&mut world);
        for _ in 0..1000 {
            advance_ms(&mut world, 10);
            let applied = |id| world.server(id).unwrap().kv().unwrap().last_applied();
            let first = applied(server(1));
            if first.0 > 20 && world.members().iter().all(|id| applied(id) == first) {
                break;
            }
        }
        let stores: Vec<_> = world.servers().map(|server| server.kv().unwrap()).collect();
        assert!(stores.windows(2).all(|pair| pair[0] == pair[1]), "seed {seed}");
        assert!(stores[0].latest_requests().count() >= 3, "seed {seed}");
        assert_replays(&world);
    }
}

#[test]
fn generated_workload_runs_at_the_configured_rate() {
    let clients = ClientSettings { count: 5, per_second: 50, ..ClientSettings::default() };
    let setup = Setup {
        clients,
        dials: Dials { latency: Span::millis(0, 1), ..Dials::default() },
        ..Setup::new(1, 3)
    };
    let mut world = World::new(setup).unwrap();
    advance_ms(&mut world, 2000);
    let client_steps = collect_steps(&mut world, 10_000);
    let count = answers(&client_steps).len();
    assert!((430..550).contains(&count), "{count} in ten seconds");
    assert_eq!(world.clients().len(), 5);
    // Workload clients also accept explicit commands.
    while world.clients()[2].call().is_some() {
        world.step();
    }
    ask(&mut world, ClientId(3), "set mine 1");
    assert!(!answers(&collect_steps(&mut world, 1000)).is_empty());
    assert_eq!(value(&world, server(1), "mine").as_deref(), Some("1"));
    assert_replays(&world);
}

#[test]
fn rejects_out_of_range_client_settings() {
    let error = |clients| World::new(Setup { clients, ..Setup::new(1, 3) }).err();
    let defaults = ClientSettings::default;
    assert_eq!(error(defaults()), None);
    assert_eq!(error(ClientSettings { count: 100, ..defaults() }), Some(SetupError::Clients { found: 100 }));
    assert_eq!(error(ClientSettings { attempts: 0, ..defaults() }), Some(SetupError::IdleClients));
    assert_eq!(error(ClientSettings { per_second: 0, ..defaults() }), Some(SetupError::IdleClients));
    let impatient = ClientSettings { patience: Micros(999), ..defaults() };
    assert!(matches!(error(impatient), Some(SetupError::Dial { .. })));
}

#[test]
fn the_size_of_a_run_counts_long_answers() {
    let (mut world, leader) = cluster_with_leader(1, 1);
    propose(&mut world, leader, &format!("set x {}", "y".repeat(65_000)));
    advance_ms(&mut world, 100);
    let mut requests = 0;
    while !world.is_too_large() && requests < 5_000 {
        requests += 1;
        ask(&mut world, CLIENT, "get x");
        while world.clients()[0].call().is_some() {
            world.step();
        }
    }
    // 256 MiB are 4,129.8 values. The write is one of them, and each request adds about 50 bytes.
    assert!((4_120..4_130).contains(&requests), "{requests}");
}

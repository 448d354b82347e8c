//! Tests of `Cluster`, which runs a user's state machine on simulated servers.

use raftglass_node::node::{NoAnswer, StateMachine};
use raftglass_raft::{Index, ServerId, ServerSet};
use raftglass_script::script;
use raftglass_sim::chaos::Dose;
use raftglass_sim::{Action, Cluster, Micros, Place, Setup};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// State machine that sells consecutively numbered tickets and records their buyers.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Tickets(Vec<String>);

impl StateMachine for Tickets {
    type Answer = usize;

    fn run(&mut self, buyer: &[u8]) -> usize {
        self.0.push(String::from_utf8_lossy(buyer).into());
        self.0.len()
    }

    fn check(buyer: &[u8]) -> Result<(), String> {
        if buyer.is_empty() { Err("nobody buys".into()) } else { Ok(()) }
    }

    fn read(&self, buyer: &[u8]) -> Option<usize> {
        Some(self.0.iter().filter(|owner| owner.as_bytes() == buyer).count())
    }
}

fn tickets(seed: u64, servers: u8) -> Cluster<Tickets> {
    Cluster::new(Setup::new(seed, servers), Tickets::default).expect("the setup is valid")
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

/// Runs two concurrent buyers under random faults, checks the result, and returns the number of acknowledged
/// purchases.
fn sell_under_faults<M: StateMachine<Answer = usize>>(
    cluster: &mut Cluster<M>,
    tickets: impl Fn(&M) -> Tickets,
) -> usize {
    let seed = cluster.world().setup().seed;
    let clients = ["Ann", "Bob"].map(|name| (name, cluster.client().expect("the client registers")));
    cluster.disturb(Dose::Wild);
    let mut sold = BTreeSet::new();
    for round in 0..12 {
        for (name, client) in clients {
            cluster.send(client, &format!("{name} {round}")).expect("the client is idle");
        }
        for (name, client) in clients {
            match cluster.answer(client) {
                Ok(ticket) => assert!(sold.insert((ticket, format!("{name} {round}"))), "seed {seed}"),
                Err(why) => assert!(matches!(why, NoAnswer::Maybe), "seed {seed}: {why}"),
            }
        }
    }
    cluster.heal();
    assert_eq!(cluster.read("Ann 0").expect("a leader"), 1, "seed {seed}");
    // Let disks that were slow finish their queued writes.
    cluster.pass(Micros::from_millis(60_000));
    let all: Vec<Tickets> =
        (1..=5).filter_map(|number| Some(tickets(cluster.machine(id(number))?))).collect();
    assert!(all.len() == 5 && all.iter().all(|one| *one == all[0]), "seed {seed}");
    let buyers = &all[0].0;
    assert_eq!(
        buyers.iter().collect::<BTreeSet<_>>().len(),
        buyers.len(),
        "seed {seed}: no purchase is executed twice"
    );
    for (ticket, buyer) in &sold {
        assert_eq!(buyers[ticket - 1], *buyer, "seed {seed}: an acknowledged ticket belongs to its buyer");
    }
    sold.len()
}

#[test]
fn acknowledged_commands_execute_exactly_once_under_faults() {
    let sold: usize = (1..=25).map(|seed| sell_under_faults(&mut tickets(seed, 5), Clone::clone)).sum();
    assert!((300..600).contains(&sold), "{sold} of 600: most purchases succeed, but faults make some fail");
}

/// Ticket database with its last applied index, which survives restarts of its server.
#[derive(Clone, Default)]
struct Database(Rc<RefCell<(Index, Tickets)>>);

impl StateMachine for Database {
    type Answer = usize;

    fn run(&mut self, buyer: &[u8]) -> usize {
        self.0.borrow_mut().1.run(buyer)
    }

    fn run_at(&mut self, index: Index, buyer: &[u8]) -> usize {
        self.0.borrow_mut().0 = index;
        self.run(buyer)
    }

    fn read(&self, buyer: &[u8]) -> Option<usize> {
        self.0.borrow().1.read(buyer)
    }
}

#[test]
fn persistent_state_machine_does_not_reapply_after_restarts() {
    for seed in 1..=25 {
        let databases: BTreeMap<ServerId, Database> =
            (1..=5).map(|number| (id(number), Database::default())).collect();
        let open = move |server| {
            let database = databases[&server].clone();
            let applied = database.0.borrow().0;
            (database, applied)
        };
        let mut cluster = Cluster::resuming(Setup::new(seed, 5), open).expect("the setup is valid");
        sell_under_faults(&mut cluster, |database| database.0.borrow().1.clone());
    }
}

#[test]
fn the_same_seed_gives_the_same_run_which_can_be_shown_as_a_script() {
    let [cluster, again] = [(); 2].map(|()| {
        let mut cluster = tickets(3, 5);
        sell_under_faults(&mut cluster, Clone::clone);
        cluster
    });
    let world = cluster.world();
    assert_eq!(world.digest(), again.world().digest());
    let record = script::parse(&script::print(world.record())).expect("a script");
    assert_eq!(record.replay(Place::of(world)).expect("the same run").digest(), world.digest());
}

#[test]
fn majority_serves_requests_while_the_leader_is_isolated() {
    let mut cluster = tickets(1, 3);
    let [ann, bob] = [(); 2].map(|()| cluster.client().expect("the client registers"));
    assert_eq!(cluster.ask(ann, "Ann"), Ok(1));
    let old = cluster.leader().expect("there is a leader");
    cluster
        .act(Action::Partition { groups: vec![[old].into_iter().collect::<ServerSet>()] })
        .expect("the partition is accepted");
    assert_eq!(cluster.ask(ann, "Ann"), Ok(2));
    assert_eq!(cluster.read("Ann"), Ok(2));
    assert_ne!(cluster.leader(), Some(old));
    assert_eq!(cluster.machine(old).map(|machine| machine.0.len()), Some(1));
    cluster.act(Action::Crash { server: old }).expect("the server is running");
    assert_eq!(cluster.machine(old), None);
    cluster.heal();
    assert_eq!(cluster.ask(bob, "Bob"), Ok(3));
    cluster.pass(Micros::from_millis(500));
    assert_eq!(cluster.machine(old).map(|machine| machine.0.len()), Some(3));
}

#[test]
fn reports_rejected_and_unanswered_requests() {
    let mut cluster = tickets(1, 3);
    let client = cluster.client().expect("the client registers");
    let refused =
        |outcome: Result<usize, NoAnswer>| outcome.expect_err("the request is rejected").to_string();
    assert_eq!(refused(cluster.ask(client, "")), "refused: nobody buys");
    assert_eq!(refused(cluster.answer(client)), "refused: no request is pending");
    cluster.send(client, "Ann").expect("the client is idle");
    assert!(refused(cluster.ask(client, "Ann")).contains("still waiting"));
    for number in 1..=2 {
        cluster.act(Action::Crash { server: id(number) }).expect("the server is running");
    }
    assert_eq!(cluster.answer(client), Err(NoAnswer::Maybe));
    assert_eq!(cluster.read("Ann"), Err(NoAnswer::NotDone(None)));
}

/// Nondeterministic state machine: its counter is shared by all servers.
struct SharedCounter(Rc<Cell<u64>>);

impl StateMachine for SharedCounter {
    type Answer = u64;

    fn run(&mut self, _: &[u8]) -> u64 {
        self.0.set(self.0.get() + 1);
        self.0.get()
    }
}

#[test]
#[should_panic(expected = "`run` must depend only on the command and the state")]
fn detects_a_nondeterministic_state_machine() {
    let shared = Rc::default();
    let make = move || SharedCounter(Rc::clone(&shared));
    let mut cluster = Cluster::new(Setup::new(1, 3), make).expect("the setup is valid");
    let client = cluster.client().expect("the client registers");
    let _ = cluster.ask(client, "count");
    cluster.pass(Micros::from_millis(500));
}

//! A service of one's own on the simulated cluster.

use raftglass_node::node::{NoAnswer, StateMachine};
use raftglass_raft::{Index, ServerId, ServerSet};
use raftglass_script::script;
use raftglass_sim::chaos::Dose;
use raftglass_sim::{Action, Cluster, Micros, Place, Setup};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Sells tickets, one after the other, and keeps who has bought them.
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
        Some(self.0.iter().filter(|it| it.as_bytes() == buyer).count())
    }
}

fn tickets(seed: u64, servers: u8) -> Cluster<Tickets> {
    Cluster::new(Setup::new(seed, servers), Tickets::default).expect("a usual setup")
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

/// Two clients buy at a time while servers crash and links fail. Returns how many were answered.
fn sell_in_trouble<M: StateMachine<Answer = usize>>(
    cluster: &mut Cluster<M>,
    tickets: impl Fn(&M) -> Tickets,
) -> usize {
    let seed = cluster.world().setup().seed;
    let clients = ["Ann", "Bob"].map(|name| (name, cluster.client().expect("a name")));
    cluster.disturb(Dose::Wild);
    let mut sold = BTreeSet::new();
    for round in 0..12 {
        for (name, client) in clients {
            cluster.send(client, &format!("{name} {round}")).expect("it waits for nothing");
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
    // A disk that was slow has writes to finish.
    cluster.pass(Micros::from_millis(60_000));
    let all: Vec<Tickets> =
        (1..=5).filter_map(|number| Some(tickets(cluster.machine(id(number))?))).collect();
    assert!(all.len() == 5 && all.iter().all(|one| *one == all[0]), "seed {seed}");
    let buyers = &all[0].0;
    assert_eq!(buyers.iter().collect::<BTreeSet<_>>().len(), buyers.len(), "seed {seed}: nobody has two");
    for (ticket, buyer) in &sold {
        assert_eq!(buyers[ticket - 1], *buyer, "seed {seed}: whoever was told has it");
    }
    sold.len()
}

#[test]
fn what_was_answered_is_done_once_whatever_fails() {
    let sold: usize = (1..=25).map(|seed| sell_in_trouble(&mut tickets(seed, 5), Clone::clone)).sum();
    assert!((300..600).contains(&sold), "{sold} of 600: there is trouble, and the service gets over it");
}

/// A database of tickets, and up to which index it has applied the log. It outlives its server.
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
fn a_service_that_keeps_its_state_does_nothing_twice_after_restarts() {
    for seed in 1..=25 {
        let databases: BTreeMap<ServerId, Database> =
            (1..=5).map(|number| (id(number), Database::default())).collect();
        let open = move |server| {
            let database = databases[&server].clone();
            let applied = database.0.borrow().0;
            (database, applied)
        };
        let mut cluster = Cluster::resuming(Setup::new(seed, 5), open).expect("a usual setup");
        sell_in_trouble(&mut cluster, |database| database.0.borrow().1.clone());
    }
}

#[test]
fn the_same_seed_gives_the_same_run_which_can_be_shown_as_a_script() {
    let [cluster, again] = [(); 2].map(|()| {
        let mut cluster = tickets(3, 5);
        sell_in_trouble(&mut cluster, Clone::clone);
        cluster
    });
    let world = cluster.world();
    assert_eq!(world.digest(), again.world().digest());
    let record = script::parse(&script::print(world.record())).expect("a script");
    assert_eq!(record.replay(Place::of(world)).expect("the same run").digest(), world.digest());
}

#[test]
fn a_leader_that_is_cut_off_answers_nobody_and_the_others_go_on() {
    let mut cluster = tickets(1, 3);
    let [ann, bob] = [(); 2].map(|()| cluster.client().expect("a name"));
    assert_eq!(cluster.ask(ann, "Ann"), Ok(1));
    let old = cluster.leader().expect("it has answered");
    cluster
        .act(Action::Partition { groups: vec![[old].into_iter().collect::<ServerSet>()] })
        .expect("a network");
    assert_eq!(cluster.ask(ann, "Ann"), Ok(2));
    assert_eq!(cluster.read("Ann"), Ok(2));
    assert_ne!(cluster.leader(), Some(old));
    assert_eq!(cluster.machine(old).map(|machine| machine.0.len()), Some(1));
    cluster.act(Action::Crash { server: old }).expect("it runs");
    assert_eq!(cluster.machine(old), None);
    cluster.heal();
    assert_eq!(cluster.ask(bob, "Bob"), Ok(3));
    cluster.pass(Micros::from_millis(500));
    assert_eq!(cluster.machine(old).map(|machine| machine.0.len()), Some(3));
}

#[test]
fn a_client_is_told_what_cannot_be() {
    let mut cluster = tickets(1, 3);
    let client = cluster.client().expect("a name");
    let refused = |outcome: Result<usize, NoAnswer>| outcome.expect_err("it is refused").to_string();
    assert_eq!(refused(cluster.ask(client, "")), "refused: nobody buys");
    assert_eq!(refused(cluster.answer(client)), "refused: no request is pending");
    cluster.send(client, "Ann").expect("it waits for nothing");
    assert!(refused(cluster.ask(client, "Ann")).contains("still waiting"));
    for number in 1..=2 {
        cluster.act(Action::Crash { server: id(number) }).expect("it runs");
    }
    assert_eq!(cluster.answer(client), Err(NoAnswer::Maybe));
    assert_eq!(cluster.read("Ann"), Err(NoAnswer::NotDone(None)));
}

/// Counts what all servers of the process have done, as one that draws a random number does.
struct Shared(Rc<Cell<u64>>);

impl StateMachine for Shared {
    type Answer = u64;

    fn run(&mut self, _: &[u8]) -> u64 {
        self.0.set(self.0.get() + 1);
        self.0.get()
    }
}

#[test]
#[should_panic(expected = "`run` must depend only on the command and the state")]
fn a_service_that_answers_differently_on_two_servers_is_found() {
    let shared = Rc::default();
    let make = move || Shared(Rc::clone(&shared));
    let mut cluster = Cluster::new(Setup::new(1, 3), make).expect("a usual setup");
    let client = cluster.client().expect("a name");
    let _ = cluster.ask(client, "count");
    cluster.pass(Micros::from_millis(500));
}

//! Test support: generates, exports and reopens sample runs.

use raftglass_raft::{Role, ServerId, ServerSet};
use raftglass_run::share::{Export, Reopened, Reopening, SharedRun, View, from_fragment, to_fragment};
use raftglass_sim::{Action, Generator, Micros, Place, Setup, World};

/// Simulates a user who applies `actions` random actions, about twenty per virtual second: mostly commands,
/// but also crashes, restarts, timeouts, dropped messages and partitions.
pub fn random_run(seed: u64, actions: usize) -> World {
    let mut world = World::new(Setup::new(seed, 5)).expect("a valid setup");
    let mut rng = Generator::new(seed, b"busy", 0);
    while world.record().actions().len() < actions {
        world.advance_to(world.now().plus(Micros(rng.below(100_000))));
        // Skip actions that are rejected.
        let _ = world.act(random_action(&world, &mut rng));
    }
    world
}

fn random_action(world: &World, rng: &mut Generator) -> Action {
    let number = rng.below(1000);
    let server = random_server(world, rng);
    match rng.below(10) {
        0 => Action::Crash { server },
        1 => world
            .servers()
            .find(|server| server.raft().is_none())
            .map_or(Action::Timeout { server }, |server| Action::Restart { server: server.id() }),
        2 => {
            let flights = world.in_flight().count() as u64;
            let flight = world.in_flight().nth(rng.below(flights) as usize);
            flight.map_or(Action::HealAll, |flight| Action::Drop { message: flight.id })
        }
        3 => {
            let (some, others): (ServerSet, ServerSet) = {
                let sides = world.members().iter().map(|server| (server, rng.below(2) == 0));
                let sides: Vec<(ServerId, bool)> = sides.collect();
                let side = |wanted| sides.iter().filter(move |(_, side)| *side == wanted).map(|(id, _)| *id);
                (side(true).collect(), side(false).collect())
            };
            Action::Partition {
                groups: [some, others].into_iter().filter(|group| !group.is_empty()).collect(),
            }
        }
        4 => Action::HealAll,
        _ => {
            let leads = |server: &&raftglass_sim::Server| {
                server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)))
            };
            let server = world.servers().find(leads).map_or(server, |server| server.id());
            let command = match rng.below(3) {
                0 => format!("incr {}", ["x", "y", "hits"][rng.below(3) as usize]),
                _ => format!("set {} {number}", ["x", "y", "name"][rng.below(3) as usize]),
            };
            Action::Propose { server, command }
        }
    }
}

fn random_server(world: &World, rng: &mut Generator) -> ServerId {
    let number = rng.below(u64::from(world.setup().servers));
    world.servers().nth(number as usize).expect("the index is in range").id()
}

pub fn export_with(world: &World, others: &[(&str, &World)], shown: Option<Place>, view: View) -> SharedRun {
    let mut export =
        Export::new(("", world), others.iter().copied(), shown, view).expect("the record replays");
    while !export.advance(100).expect("the record replays") {}
    export.into_run()
}

pub fn export_world(world: &World) -> SharedRun {
    export_with(world, &[], None, View::default())
}

/// Encodes `run` as a link, decodes it, and replays it incrementally.
pub fn reopen_via_link(run: &SharedRun) -> Reopened {
    let read = from_fragment(&to_fragment(run)).expect("a run").expect("a valid link");
    assert_eq!(&read, run);
    let mut reopening = Reopening::new(read).expect("not too large");
    loop {
        match reopening.advance(37).expect("the record replays") {
            Ok(reopened) => return reopened,
            Err(unfinished) => {
                let (done, total) = unfinished.progress();
                assert!(done <= total);
                reopening = unfinished;
            }
        }
    }
}

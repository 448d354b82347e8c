//! Test fixture: a run with crashes, restarts and elections.

use super::views;
use raftglass_raft::ServerId;
use raftglass_sim::{Action, Micros, Setup, World};

pub fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

pub fn setup() -> Setup {
    Setup::new(7, 5)
}

/// Simulates `quarters` rounds of 250 ms, with a crash, restart, command or timeout after each. Calls
/// `observe` with the initial cluster, and after each event and each action.
pub fn run_with_faults(quarters: u32, mut observe: impl FnMut(&World)) -> World {
    let mut world = World::new(setup()).expect("a world");
    observe(&world);
    for round in 0..quarters {
        let end = world.now().plus(Micros::from_millis(250));
        while world.next_event_at().is_some_and(|at| at <= end) {
            world.step();
            observe(&world);
        }
        world.advance_to(end);
        let leader = views::newest_leader(&world).map(|(leader, _)| leader);
        let stopped = world.servers().find(|server| server.running().is_none()).map(|server| server.id());
        let action = match (round % 8, leader, stopped) {
            (3, Some(server), _) => Action::Crash { server },
            (6, _, Some(server)) => Action::Restart { server },
            (_, Some(server), _) => Action::Propose { server, command: format!("set x {round}") },
            _ => Action::Timeout { server: id(2) },
        };
        // The timeout is rejected while S2 is down.
        let _ = world.act(action);
        observe(&world);
    }
    world
}

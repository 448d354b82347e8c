//! Measures the speed of the simulation, with invariant checking, for five servers with 50 ms heartbeats.
//!
//! `./dev bench sim` runs it natively and on wasm32. Natively, `simulator_speed SECONDS REQUESTS_A_SECOND`
//! prints the number of events and the elapsed milliseconds. On wasm32, the module exports `run`, and the
//! host measures the time.

use raftglass::raft::{Role, ServerId};
use raftglass::sim::{Action, Micros, Server, Setup, World};

/// Creates an idle cluster and runs it for two seconds, so that it elects a leader.
fn cluster_with_leader() -> Option<World> {
    let mut world = World::new(Setup::new(1, 5)).ok()?;
    world.advance_to(Micros::from_millis(2000));
    Some(world)
}

/// Simulates `seconds` of virtual time at the given request rate, and returns the number of events.
///
/// Returns 0 if there is no leader, a request is not applied, or an invariant is violated.
fn simulate(seconds: u64, requests_per_second: u64) -> u64 {
    let Some(mut world) = cluster_with_leader() else { return 0 };
    let before = world.events();
    for _ in 0..seconds {
        let second = world.now();
        for request in 0..requests_per_second {
            world.advance_to(second.plus(Micros::from_millis(1000 * request / requests_per_second)));
            let Some(server) = leader(&world) else { return 0 };
            let command = "incr n".to_owned();
            if world.act(Action::Propose { server, command }).is_err() {
                return 0;
            }
        }
        world.advance_to(second.plus(Micros::from_millis(1000)));
    }
    let applied = leader(&world).and_then(|leader| Some(world.server(leader)?.raft()?.last_applied().0));
    // The first entry is the leader's no-op.
    let all_applied = applied == Some(1 + seconds * requests_per_second);
    if all_applied && world.violations().is_empty() { world.events() - before } else { 0 }
}

fn leader(world: &World) -> Option<ServerId> {
    let is_leader =
        |server: &Server| server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
    world.servers().find(|server| is_leader(server)).map(Server::id)
}

#[cfg(not(target_arch = "wasm32"))]
#[expect(clippy::disallowed_methods, reason = "real time is what is measured")]
fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut arguments = std::env::args().skip(1);
    let usage = "simulator_speed SECONDS REQUESTS_A_SECOND";
    let seconds: u64 = arguments.next().ok_or(usage)?.parse()?;
    let requests: u64 = arguments.next().ok_or(usage)?.parse()?;
    let start = std::time::Instant::now();
    let events = simulate(seconds, requests);
    println!("{events} {}", start.elapsed().as_secs_f64() * 1000.0);
    Ok(())
}

#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(target_arch = "wasm32")]
mod exports {
    /// Calls `simulate` and returns the number of events.
    #[unsafe(no_mangle)]
    pub extern "C" fn run(seconds: u32, requests_per_second: u32) -> u32 {
        let events = super::simulate(u64::from(seconds), u64::from(requests_per_second));
        u32::try_from(events).unwrap_or(u32::MAX)
    }
}

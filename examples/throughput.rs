//! Measures the simulation's events per second for several log lengths, with and without invariant checking.
//!
//! Run it with `cargo run --release --example throughput`.

use raftglass::raft::{Role, ServerId};
use raftglass::sim::{Action, Micros, Server, Setup, World};
use std::error::Error;
use std::time::{Duration, Instant};

/// Virtual time between two commands of the busy workload, well above the duration of a disk write.
const COMMAND_INTERVAL: Micros = Micros::from_millis(10);

fn main() -> Result<(), Box<dyn Error>> {
    println!("{:>10} {:>14} {:>14} {:>14} {:>14}", "", "idle", "idle", "busy", "busy");
    println!(
        "{:>10} {:>14} {:>14} {:>14} {:>14}",
        "entries", "events/s", "unchecked", "events/s", "unchecked"
    );
    let mut world = World::new(Setup::new(1, 5))?;
    world.advance_to(Micros::from_millis(2000));
    for entries in [0, 100, 1_000, 10_000, 100_000] {
        while entries > last_index(&world) {
            propose(&mut world)?;
        }
        let mut unchecked = world.clone();
        unchecked.disregard_invariants();
        print!("{entries:>10}");
        for workload in [idle, busy] {
            print!(
                " {:>14} {:>14}",
                events_per_second(world.clone(), workload)?,
                events_per_second(unchecked.clone(), workload)?
            );
        }
        println!();
    }
    Ok(())
}

/// Runs one minute of virtual time with only heartbeats.
fn idle(world: &mut World) -> Result<(), Box<dyn Error>> {
    world.advance_to(world.now().plus(Micros::from_millis(60_000)));
    Ok(())
}

/// Proposes 1,000 commands, one every `COMMAND_INTERVAL`.
fn busy(world: &mut World) -> Result<(), Box<dyn Error>> {
    (0..1000).try_for_each(|_| propose(world))
}

/// Proposes a command, then advances the virtual time by `COMMAND_INTERVAL`.
fn propose(world: &mut World) -> Result<(), Box<dyn Error>> {
    let server = leader(world).ok_or("no leader")?;
    world.act(Action::Propose { server, command: "incr n".to_owned() })?;
    world.advance_to(world.now().plus(COMMAND_INTERVAL));
    Ok(())
}

fn leader(world: &World) -> Option<ServerId> {
    let is_leader =
        |server: &Server| server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
    world.servers().find(|server| is_leader(server)).map(Server::id)
}

fn last_index(world: &World) -> u64 {
    world.servers().filter_map(|server| Some(server.raft()?.log().last_index().0)).max().unwrap_or(0)
}

/// Repeats `workload` for at least half a second, and returns the events processed per second of real time.
#[expect(clippy::disallowed_methods, reason = "real time is what is measured")]
fn events_per_second(
    mut world: World,
    workload: fn(&mut World) -> Result<(), Box<dyn Error>>,
) -> Result<u128, Box<dyn Error>> {
    let (start, before) = (Instant::now(), world.events());
    while start.elapsed() < Duration::from_millis(500) {
        workload(&mut world)?;
    }
    let events = u128::from(world.events() - before);
    Ok(events * 1_000_000 / start.elapsed().as_micros().max(1))
}

//! The recovery phase of a swarm run: a majority is healed, and must commit a new entry within a time limit.
//!
//! Healed servers are running, neither paused nor frozen, and have working disks of normal speed. The links
//! among them are restored, and the settings are the defaults, so that broadcastTime ≪ electionTimeout
//! (§5.6). No further faults are injected. Every other server keeps its faults, and is either stopped or cut
//! off from them in both directions: without pre-vote and check-quorum, a server that can send but not
//! receive can depose leaders indefinitely, and Raft guarantees no progress (§5.6, and Howard and Abraham's
//! five servers in crates/raft/tests/raft/partitions.rs).
//!
//! The limit, in virtual time, is derived as follows. A timer from the fault phase may run for one more
//! second, the maximum that `Chaos` sets. After that, a server with the most up-to-date log times out at
//! least every 300 ms. It is elected if no other server times out before its RequestVote arrives, which takes
//! at most 20 ms including the disk write. With nine servers and timeouts spread uniformly over 150 ms, a
//! round succeeds with probability (1 − 20/150)⁸ ≈ 0.3, so fewer than one run in 10¹⁵ has 100 failed rounds,
//! which take 30 s. That leaves 9 s for backtracking entry by entry. The slowest of 1,500 runs takes 2.9 s.

use super::observer::Observer;
use super::plan::Plan;
use raftglass_raft::{EntryId, Role, ServerId, ServerSet};
use raftglass_sim::{Action, DialValue, Dials, Micros, Outcome, Span, World, chaos};

/// Virtual time allowed for committing and applying a new entry.
pub const TIME_LIMIT: Micros = Micros::from_millis(40_000);

/// Error: no new entry was committed within the time limit.
pub struct Stuck;

/// Heals a majority and runs until it has applied a new entry. Returns the virtual time that this took.
pub fn recover(plan: &Plan, world: &mut World, observer: &mut Observer) -> Result<Micros, Stuck> {
    let (healthy, mut rng) = plan.healthy();
    if plan.heals {
        for action in healing_actions(world, healthy, |_| rng.below(2) == 0) {
            // Unnecessary repairs are rejected, which is harmless.
            let _ = world.act(action);
        }
        observer.observe(world);
    }
    let begun = world.now();
    let mut proposed: Option<(ServerId, EntryId)> = None;
    while world.now().since(begun) < TIME_LIMIT && plan.terminating_violation(world).is_none() {
        let next = world.now().plus(Micros::from_millis(10));
        chaos::run_until(world, next, |world| observer.observe(world));
        if proposed.is_some_and(|(_, entry)| applied_by(world, healthy, entry)) {
            return Ok(world.now().since(begun));
        }
        if let Some(leader) = leader(world, healthy)
            && proposed.is_none_or(|(server, entry)| server != leader || !has_entry(world, server, entry))
            && let Ok(Outcome::Proposed { entry, .. }) =
                world.act(Action::Propose { server: leader, command: "set well yes".into() })
        {
            proposed = Some((leader, entry));
        }
    }
    Err(Stuck)
}

/// Returns the actions that heal the servers in `healthy`, and stop or isolate the others.
fn healing_actions(
    world: &World,
    healthy: ServerSet,
    mut stops: impl FnMut(ServerId) -> bool,
) -> Vec<Action> {
    let mut actions = Vec::new();
    for server in healthy.iter() {
        actions.extend([
            Action::FreeDisk { server },
            Action::SlowDisk { server, extra: Span::NONE },
            Action::Resume { server },
            Action::Thaw { server },
            Action::Restart { server },
            Action::Connect { server },
        ]);
        actions.extend(healthy.iter().map(|to| Action::Heal { from: server, to }));
        if has_write_backlog(world, server) {
            actions.push(Action::Reload { server });
        }
    }
    for other in world.members().iter().filter(|server| !healthy.contains(*server)) {
        if stops(other) {
            actions.push(Action::Crash { server: other });
        } else {
            let both = |server| [(server, other), (other, server)];
            actions.extend(healthy.iter().flat_map(both).map(|(from, to)| Action::Cut { from, to }));
        }
    }
    let held = world.in_flight().filter(|flight| flight.held.is_some());
    actions.extend(held.map(|flight| Action::Release { message: flight.id }));
    let defaults = Dials::default();
    let dials = [
        DialValue::Loss(0),
        DialValue::Duplication(0),
        DialValue::Latency(defaults.latency),
        DialValue::Disk(defaults.disk),
        DialValue::ElectionTimeout(defaults.election_timeout),
        DialValue::Heartbeat(defaults.heartbeat),
    ];
    actions.extend(dials.map(|dial| Action::Turn { dial }));
    actions
}

/// Returns whether a server has a backlog of writes from a slow disk, which a restart discards.
fn has_write_backlog(world: &World, server: ServerId) -> bool {
    let soon = world.now().plus(Micros::from_millis(50));
    let last = world.server(server).and_then(|server| server.disk().pending().last());
    last.is_some_and(|write| write.done > soon)
}

fn leader(world: &World, healthy: ServerSet) -> Option<ServerId> {
    let running = world.servers().filter(|server| healthy.contains(server.id()));
    let leaders = running.filter_map(|server| {
        let raft = server.raft()?;
        matches!(raft.role(), Role::Leader(_)).then_some((raft.term(), server.id()))
    });
    leaders.max().map(|(_, id)| id)
}

fn has_entry(world: &World, server: ServerId, entry: EntryId) -> bool {
    world.server(server).and_then(|server| server.raft()).is_some_and(|raft| raft.log().contains(entry))
}

fn applied_by(world: &World, servers: ServerSet, entry: EntryId) -> bool {
    servers
        .iter()
        .filter_map(|id| world.server(id)?.raft())
        .all(|raft| raft.last_applied() >= entry.index && raft.log().contains(entry))
}

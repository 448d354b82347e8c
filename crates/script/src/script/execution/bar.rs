//! The actions of the web app's bar that depend on the cluster's state. A script's buttons can have them too.

use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Action, Journey, World, facts};
use std::sync::Arc;

/// Returns a command that overwrites the value of the one before it: `set x 1`, `set x 2`, and so on.
#[must_use]
pub fn next_command(world: &World) -> String {
    let value = |command: &str| command.strip_prefix("set x ")?.parse::<u32>().ok();
    let proposed = world.requests().iter().rev().find_map(|request| value(&request.command));
    let asked = user_journeys(world).find_map(|journey| value(&journey.command));
    format!("set x {}", proposed.max(asked).map_or(1, |value| value.wrapping_add(1)))
}

/// Returns the latest commands of clients outside the generated workload, newest first.
pub fn user_journeys(world: &World) -> impl Iterator<Item = &Arc<Journey>> {
    world.journeys().rev().filter(|journey| journey.tag.client.0 > u64::from(world.setup().clients.count))
}

/// Returns an action that partitions the network with the leader in a minority, or `None` without a leader or
/// a second server. Each group is contiguous on the ring, so that one line separates them.
#[must_use]
pub fn two_groups(world: &World) -> Option<Action> {
    let (leader, _) = facts::newest_leader(world)?;
    let ring: Vec<ServerId> = world.members().iter().collect();
    // The leader and its neighbours, fewer than a majority.
    let size = ((ring.len() - 1) / 2).max(1);
    let group_from =
        |first: usize| ring.iter().cycle().skip(first).take(size).copied().collect::<ServerSet>();
    let with_leader = (0..ring.len()).map(group_from).filter(|minority| minority.contains(leader));
    // Prefer stopped servers for the minority: they cannot help the majority to elect a leader.
    let stopped =
        |minority: &ServerSet| stopped_servers(world).filter(|server| minority.contains(*server)).count();
    let minority = with_leader.max_by_key(stopped)?;
    let majority = world.members().iter().filter(|server| !minority.contains(*server)).collect::<ServerSet>();
    (!majority.is_empty()).then(|| Action::Partition { groups: vec![minority, majority] })
}

pub fn stopped_servers(world: &World) -> impl Iterator<Item = ServerId> {
    world.servers().filter(|server| server.running().is_none()).map(|server| server.id())
}

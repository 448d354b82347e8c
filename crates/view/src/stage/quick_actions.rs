//! The actions that the bar offers in the cluster's current state.

use crate::common::views;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Action, World};

/// The actions that the bar offers. Those that are `None` are not possible now.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct QuickActions {
    /// The leader, which can get a command or be crashed.
    pub leader: Option<ServerId>,
    /// The first server that is not running.
    pub stopped: Option<ServerId>,
    /// Whether a link is cut or slow. The bar then offers to heal the network instead of partitioning it.
    pub has_faulty_link: bool,
    /// The partition that leaves the leader in a minority.
    pub partition: Option<Action>,
}

impl QuickActions {
    #[must_use]
    pub fn of(world: &World) -> QuickActions {
        let is_whole = |link: &views::LinkView| [link.there, link.back] == [views::LinkState::Whole; 2];
        QuickActions {
            leader: views::leader(world).map(|(leader, _)| leader),
            stopped: world.servers().find(|server| server.running().is_none()).map(|server| server.id()),
            has_faulty_link: !views::LinkView::all(world).iter().all(is_whole),
            partition: two_groups(world),
        }
    }
}

/// Returns a command that differs from those sent before: `set x 1`, `set y 2`, and so on.
#[must_use]
pub fn next_command(world: &World) -> String {
    let sent = world.requests().last().map_or(0, |request| request.id.0);
    format!("set {} {}", ["x", "y", "z"][(sent % 3) as usize], sent + 1)
}

/// Returns an action that partitions the network with the leader in a minority, or `None` without a leader or
/// a second server. Each group is contiguous on the ring, so that one line separates them.
#[must_use]
pub fn two_groups(world: &World) -> Option<Action> {
    let (leader, _) = views::leader(world)?;
    let ring: Vec<ServerId> = world.members().iter().collect();
    // The leader and its neighbours, fewer than a majority.
    let size = ((ring.len() - 1) / 2).max(1);
    let group_from =
        |first: usize| ring.iter().cycle().skip(first).take(size).copied().collect::<ServerSet>();
    let with_leader = (0..ring.len()).map(group_from).filter(|minority| minority.contains(leader));
    // Prefer stopped servers for the minority: they cannot help the majority to elect a leader.
    let minority = with_leader
        .max_by_key(|minority| stopped_servers(world).filter(|server| minority.contains(*server)).count())?;
    let majority = world.members().iter().filter(|server| !minority.contains(*server)).collect::<ServerSet>();
    (!majority.is_empty()).then(|| Action::Partition { groups: vec![minority, majority] })
}

pub(crate) fn stopped_servers(world: &World) -> impl Iterator<Item = ServerId> {
    world.servers().filter(|server| server.running().is_none()).map(|server| server.id())
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::{Script, run};
    use raftglass_sim::{Micros, Setup};

    fn led_cluster() -> (World, ServerId) {
        let mut world = World::new(Setup::new(4, 5)).expect("a world");
        world.advance_to(Micros::from_millis(600));
        let leader = QuickActions::of(&world).leader.expect("a leader");
        (world, leader)
    }

    #[test]
    fn a_fault_is_followed_by_its_repair() {
        let (mut world, leader) = led_cluster();
        let offered = QuickActions::of(&world);
        assert_eq!((offered.stopped, offered.has_faulty_link), (None, false));
        world.act(offered.partition.expect("a partition")).expect("it is accepted");
        world.act(Action::Crash { server: leader }).expect("it runs");
        let offered = QuickActions::of(&world);
        assert_eq!((offered.leader, offered.stopped, offered.has_faulty_link), (None, Some(leader), true));
        world.act(Action::HealAll).expect("it is accepted");
        assert!(!QuickActions::of(&world).has_faulty_link);
    }

    #[test]
    fn healing_is_offered_only_if_it_changes_something() {
        let (mut world, server) = led_cluster();
        world.act(Action::Disconnect { server }).expect("it is connected");
        world.act(Action::HealAll).expect("it is accepted");
        assert!(!QuickActions::of(&world).has_faulty_link);
    }

    #[test]
    fn commands_differ() {
        let (mut world, server) = led_cluster();
        for expected in ["set x 1", "set y 2", "set z 3", "set x 4"] {
            let command = next_command(&world);
            assert_eq!(command, expected);
            world.act(Action::Propose { server, command }).expect("it is accepted");
        }
    }

    fn world(lines: &str) -> World {
        let script = Script::parse(lines).map_err(|errors| errors[0].to_string()).expect("a script");
        run(&script).expect("a run")
    }

    #[test]
    fn the_leader_is_left_with_a_minority() {
        let Some(Action::Partition { groups }) = two_groups(&world("raftglass servers=5\nelect S1")) else {
            panic!("no partition")
        };
        assert_eq!(groups.iter().map(|group| group.len()).collect::<Vec<_>>(), [2, 3]);
        assert!(groups[0].contains(ServerId::new(1).expect("a server")));
        let crashed = world("raftglass servers=5\nelect S1\ncrash S5");
        let Some(Action::Partition { groups }) = two_groups(&crashed) else { panic!("no partition") };
        assert!(groups[0].contains(ServerId::new(5).expect("a server")), "the majority runs");
        assert_eq!(two_groups(&world("raftglass servers=5")), None);
        assert_eq!(two_groups(&world("raftglass servers=1\nelect S1")), None);
    }
}

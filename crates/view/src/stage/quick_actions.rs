//! The actions that the bar offers in the cluster's current state.

use crate::common::views;
use raftglass_node::kv::ClientId;
use raftglass_raft::ServerId;
pub use raftglass_script::script::bar::{next_command, two_groups};
pub(crate) use raftglass_script::script::bar::{stopped_servers, user_journeys};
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
            leader: views::newest_leader(world).map(|(leader, _)| leader),
            stopped: world.servers().find(|server| server.running().is_none()).map(|server| server.id()),
            has_faulty_link: !views::LinkView::all(world).iter().all(is_whole),
            partition: two_groups(world),
        }
    }
}

/// The number of clients that take turns to send the user's commands, unless more are waiting.
const CLIENTS: u64 = 3;

/// Returns an idle client for the user's next command or read. It is not one of the generated workload.
#[must_use]
pub fn next_client(world: &World) -> ClientId {
    let first = u64::from(world.setup().clients.count) + 1;
    let turn = user_journeys(world).next().map_or(0, |journey| (journey.tag.client.0 - first) % CLIENTS + 1);
    let is_idle =
        |id: &ClientId| !world.clients().iter().any(|client| client.id() == *id && client.call().is_some());
    let numbers = (turn..turn + CLIENTS).map(|number| number % CLIENTS).chain(CLIENTS..);
    numbers.map(|number| ClientId(first + number)).find(is_idle).unwrap_or(ClientId(first))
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
    fn commands_overwrite_one_key() {
        let (mut world, server) = led_cluster();
        for expected in ["set x 1", "set x 2", "set x 3"] {
            let command = next_command(&world);
            assert_eq!(command, expected);
            world.act(Action::Propose { server, command }).expect("it is accepted");
        }
    }

    #[test]
    fn three_clients_take_turns_and_a_waiting_one_is_skipped() {
        let next = |lines: &str| {
            let world = world(lines);
            (next_client(&world).0, next_command(&world))
        };
        assert_eq!(next("raftglass clients=2\nwait 5s"), (3, "set x 1".into()));
        assert_eq!(next("ask c1 \"set x 7\"\nask-read c2 \"x\""), (3, "set x 8".into()));
        assert_eq!(next("ask c3 \"a\"\nwait 2s").0, 1);
        assert_eq!(next("ask c1 \"a\"\nask c2 \"a\"\nask c3 \"a\"").0, 4);
    }

    fn world(lines: &str) -> World {
        let script = Script::parse(lines).map_err(|errors| errors[0].to_string()).expect("a script");
        run(&script).expect("a run")
    }

    #[test]
    fn a_client_of_the_minority_retries_on_the_other_side() {
        for leader in 1..=5 {
            let mut world = world(&format!("elect S{leader}\nask c1 \"set x 1\"\nwait until c1 answered ok"));
            world.act(two_groups(&world).expect("a partition")).expect("it is accepted");
            world.act(Action::AskAny { client: ClientId(1), command: "set x 2".into() }).expect("it is idle");
            world.advance_to(world.now().plus(Micros::from_millis(2_000)));
            assert!(world.journeys().all(|journey| journey.end.is_some()), "S{leader}");
        }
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

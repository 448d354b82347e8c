//! Network partitions: the current groups of servers, and the groups that result from drawing a line or
//! dragging a server.

mod boundary;
mod line;
mod stroke;

pub use boundary::{boundaries, boundary_path};
pub use line::other_side;
pub use stroke::Stroke;

use crate::common::sorting::sort_by_numbers;
use crate::stage::geometry::Point;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::facts::is_link_open;
use raftglass_sim::{Action, World};

/// Groups of servers that reach only each other. A network without a partition is one group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Groups {
    /// The groups, sorted by their first server. They are non-empty and disjoint.
    groups: Vec<ServerSet>,
}

impl Groups {
    /// Returns an unpartitioned network: a single group of all `members`.
    #[must_use]
    pub fn whole(members: ServerSet) -> Groups {
        Groups { groups: vec![members] }
    }

    /// Returns the connected components of the cluster's network. No message passes between two groups in
    /// either direction; links within a group may be cut, too.
    #[must_use]
    pub fn of(world: &World) -> Groups {
        let linked = |one, other| is_link_open(world, one, other) || is_link_open(world, other, one);
        let mut groups: Vec<ServerSet> = Vec::new();
        for server in world.members().iter() {
            let (joined, others): (Vec<_>, Vec<_>) =
                groups.into_iter().partition(|group| group.iter().any(|member| linked(member, server)));
            let group = joined.into_iter().flat_map(ServerSet::iter).chain([server]).collect();
            groups = others;
            groups.push(group);
        }
        groups.into_iter().collect()
    }

    /// Returns whether the network is unpartitioned.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.groups.len() < 2
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = ServerSet> {
        self.groups.iter().copied()
    }

    #[must_use]
    pub fn as_slice(&self) -> &[ServerSet] {
        &self.groups
    }

    #[must_use]
    pub fn index_of(&self, server: ServerId) -> usize {
        self.groups.iter().position(|group| group.contains(server)).unwrap_or_default()
    }

    /// Returns the groups between which partition boundaries are drawn. An isolated server (in `cut_off`)
    /// needs no boundary, so it joins the group of the next server on the ring.
    #[must_use]
    pub fn drawn(&self, cut_off: ServerSet) -> Groups {
        let members: ServerSet = self.iter().flat_map(ServerSet::iter).collect();
        let anchor = |server: ServerId| {
            let mut around = members.iter().chain(members.iter()).skip_while(|other| *other != server);
            around.find(|other| !cut_off.contains(*other))
        };
        let with_cut_off = |group: ServerSet| -> ServerSet {
            let belongs = |server: &ServerId| anchor(*server).is_some_and(|other| group.contains(other));
            members.iter().filter(belongs).collect()
        };
        self.iter().map(with_cut_off).collect()
    }

    /// Splits every group into its members of `side` and the rest.
    #[must_use]
    pub fn split(&self, side: ServerSet) -> Groups {
        let part = |group: ServerSet, within: bool| -> ServerSet {
            group.iter().filter(|server| side.contains(*server) == within).collect()
        };
        self.iter().flat_map(|group| [part(group, false), part(group, true)]).collect()
    }

    /// Returns the groups after moving `server` into the group of `to`, or into a new group if `to` is
    /// `None`.
    #[must_use]
    pub fn moved(&self, server: ServerId, to: Option<ServerId>) -> Groups {
        let change = |mut group: ServerSet| {
            group.remove(server);
            if to.is_some_and(|other| other != server && group.contains(other)) {
                group.insert(server);
            }
            group
        };
        let alone = to.is_none_or(|other| other == server).then(|| ServerSet::from_iter([server]));
        self.iter().map(change).chain(alone).collect()
    }

    /// Returns the actions that partition the cluster into these groups. Disconnected servers that share a
    /// group are reconnected first.
    #[must_use]
    pub fn actions(&self, world: &World) -> Vec<Action> {
        let together = self.iter().filter(|group| group.len() > 1).flat_map(ServerSet::iter);
        let disconnected = world.disconnected();
        let connected = together.filter(|server| disconnected.contains(*server));
        let partition = Action::Partition { groups: self.groups.clone() };
        connected.map(|server| Action::Connect { server }).chain([partition]).collect()
    }
}

pub fn midpoint(one: &Point, other: &Point) -> Point {
    Point { x: (one.x + other.x) / 2.0, y: (one.y + other.y) / 2.0 }
}

impl FromIterator<ServerSet> for Groups {
    fn from_iter<I: IntoIterator<Item = ServerSet>>(groups: I) -> Groups {
        let mut groups: Vec<ServerSet> = groups.into_iter().filter(|group| !group.is_empty()).collect();
        sort_by_numbers(&mut groups, |group| {
            (group.iter().next().map_or(0, |first| first.number().into()), 0)
        });
        groups.dedup();
        Groups { groups }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::test_fixture::id;
    use crate::common::views::cut_off;
    use raftglass_sim::Setup;

    fn set(numbers: &[u8]) -> ServerSet {
        numbers.iter().map(|number| id(*number)).collect()
    }

    fn world() -> World {
        World::new(Setup::new(1, 5)).expect("a usual setup")
    }

    #[test]
    fn split_subdivides_existing_groups() {
        let once = Groups::whole(set(&[1, 2, 3, 4, 5])).split(set(&[3, 4, 5]));
        assert_eq!(once, Groups::from_iter([set(&[1, 2]), set(&[3, 4, 5])]));
        let twice = once.split(set(&[2, 3]));
        assert_eq!(twice, Groups::from_iter([set(&[1]), set(&[2]), set(&[3]), set(&[4, 5])]));
        assert_eq!(twice.index_of(id(5)), 3);
    }

    #[test]
    fn moved_server_joins_another_group_or_forms_its_own() {
        let groups = Groups::from_iter([set(&[1, 2]), set(&[3, 4, 5])]);
        assert_eq!(groups.moved(id(3), Some(id(1))), Groups::from_iter([set(&[1, 2, 3]), set(&[4, 5])]));
        assert_eq!(groups.moved(id(2), Some(id(1))), groups);
        assert_eq!(groups.moved(id(1), None), Groups::from_iter([set(&[1]), set(&[2]), set(&[3, 4, 5])]));
        assert!(Groups::from_iter([set(&[1]), set(&[2])]).moved(id(1), Some(id(2))).is_whole());
    }

    #[test]
    fn link_in_one_direction_joins_two_groups() {
        let mut world = world();
        assert_eq!(Groups::of(&world), Groups::whole(world.members()));
        let groups = Groups::from_iter([set(&[1, 4]), set(&[2, 3, 5])]);
        for action in groups.actions(&world) {
            world.act(action).expect("a partition");
        }
        assert_eq!(Groups::of(&world), groups);
        world.act(Action::Cut { from: id(2), to: id(3) }).expect("it is whole");
        world.act(Action::Cut { from: id(3), to: id(2) }).expect("it is whole");
        assert_eq!(Groups::of(&world), groups, "both are linked to S5");
        world.act(Action::Heal { from: id(1), to: id(5) }).expect("it is cut");
        assert!(Groups::of(&world).is_whole());
    }

    #[test]
    fn lines_are_drawn_between_groups_and_not_around_single_servers() {
        let partitioned = Groups::from_iter([set(&[1, 2]), set(&[3, 5]), set(&[4])]);
        assert_eq!(partitioned.drawn(set(&[4])), Groups::from_iter([set(&[1, 2]), set(&[3, 4, 5])]));
        assert_eq!(partitioned.drawn(ServerSet::EMPTY), partitioned);
        let singletons = Groups::from_iter([set(&[1]), set(&[2]), set(&[3])]);
        assert!(singletons.drawn(set(&[1, 2, 3])).is_whole() && singletons.drawn(set(&[2, 3])).is_whole());
    }

    #[test]
    fn disconnected_server_is_its_own_group_and_can_rejoin() {
        let mut world = world();
        world.act(Action::Disconnect { server: id(2) }).expect("it is connected");
        let groups = Groups::of(&world);
        assert_eq!(groups, Groups::from_iter([set(&[2]), set(&[1, 3, 4, 5])]));
        assert!(groups.drawn(cut_off(&world)).is_whole(), "no line is needed to show it");
        for action in groups.moved(id(2), Some(id(3))).moved(id(5), None).actions(&world) {
            world.act(action).expect("possible");
        }
        assert_eq!(Groups::of(&world), Groups::from_iter([set(&[1, 2, 3, 4]), set(&[5])]));
        assert_eq!(cut_off(&world), set(&[5]), "a partition can cut off one server, too");
    }
}

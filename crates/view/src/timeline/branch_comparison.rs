//! Compares two branches by showing the states of their servers side by side.

use crate::common::views::{LogView, ServerView};
use raftglass_raft::{EntryId, Index, ServerId};
use raftglass_run::travel::{Difference, contrast};
use raftglass_sim::{Server, World};

/// The state of a server in one of the two compared branches.
#[derive(Clone, PartialEq, Debug)]
pub struct Column {
    pub view: ServerView,
    /// The last entries of the server's log, oldest first; at most [`Column::TAIL`].
    pub tail: Vec<EntryId>,
}

/// A row of the branch comparison: one server in both branches.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub server: ServerId,
    pub sides: [Column; 2],
    /// The differences between the two sides, most important first.
    pub differs: Vec<Difference>,
}

impl Column {
    /// Maximum number of log entries shown per server.
    pub const TAIL: u64 = 4;

    fn new(server: &Server, world: &World) -> Column {
        let connected = !world.disconnected().contains(server.id());
        let log = LogView::new(server, world, None).log;
        let last = log.last_index().0;
        let first = last.saturating_sub(Column::TAIL - 1).max(1);
        let entry = |index: u64| Some(EntryId { index: Index(index), term: log.term_at(Index(index))? });
        Column {
            view: ServerView::new(server, world.members(), connected),
            tail: (first..=last).filter_map(entry).collect(),
        }
    }
}

/// Returns a comparison row for each server, given two states of the same cluster.
#[must_use]
pub fn rows(one: &World, other: &World) -> Vec<Row> {
    let found = contrast(one, other);
    let differences = |server| Some(found.iter().find(|contrast| contrast.server == server)?.differs.clone());
    let pairs = one.servers().zip(other.servers());
    let row = |(left, right): (&Server, &Server)| Row {
        server: left.id(),
        sides: [Column::new(left, one), Column::new(right, other)],
        differs: differences(left.id()).unwrap_or_default(),
    };
    pairs.map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views;
    use raftglass_sim::{Action, Micros, Setup};

    #[test]
    fn rows_list_the_differences_of_each_server() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let leader = views::newest_leader(&world).expect("a leader").0;
        assert!(rows(&world, &world.clone()).iter().all(|row| row.differs.is_empty()));
        let mut other = world.clone();
        other.act(Action::Crash { server: leader }).expect("it runs");
        for row in rows(&world, &other) {
            assert_eq!(row.differs.first(), (row.server == leader).then_some(&Difference::Runs(true, false)));
        }
        world.act(Action::Propose { server: leader, command: "set x 1".to_string() }).expect("it leads");
        world.advance_to(Micros::from_millis(1_400));
        other.advance_to(Micros::from_millis(1_400));
        let later = rows(&world, &other);
        assert!(
            later
                .iter()
                .any(|row| row.differs.iter().any(|differs| matches!(differs, Difference::Log { .. })))
        );
        assert!(later.iter().all(|row| row.sides[0].tail.last() == Some(&row.sides[0].view.last)));
    }
}

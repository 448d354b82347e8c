//! The view model of a log entry in the inspector.

use super::log_view::LogView;
use crate::shared_models::quorum::{EntryPresence, Quorum};
use raftglass_raft::{Index, ServerId};
use raftglass_sim::{Milestone, World};
use raftglass_text as text;

/// The inspector's view of a log entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EntryDetail {
    pub quorum: Quorum,
    pub command: String,
    /// Whether the leader has a different entry at this index.
    pub conflicts: bool,
    /// The server at which the entry was proposed, and the time. `None` if the entry was on a disk before the
    /// run, or was edited into one.
    pub proposed: Option<Milestone>,
    /// The server that committed the entry first, and the virtual time; `None` if no commit is known.
    pub committed: Option<Milestone>,
    /// Status text of the client request that created the entry; `None` if no such request is known.
    pub request: Option<String>,
    /// The last index of the server's log.
    pub last: Index,
}

impl EntryDetail {
    /// Builds the view of the entry at `index` in the log of `server`. Returns `None` if there is no such
    /// entry.
    #[must_use]
    pub fn new(world: &World, logs: &[LogView], server: ServerId, index: Index) -> Option<EntryDetail> {
        let view = logs.iter().find(|view| view.id == server)?;
        let quorum = Quorum::of(logs, server, index)?;
        let mut requests = world.requests().iter().rev();
        let request = requests.find(|request| request.entry == quorum.entry);
        Some(EntryDetail {
            command: text::command(&view.log.get(index)?.payload),
            conflicts: view.conflicts(index),
            proposed: world.proposed(quorum.entry),
            committed: world.committed(quorum.entry),
            request: request.map(|request| text::request(request).1),
            last: view.last().index,
            quorum,
        })
    }

    /// Returns whether any server has ever marked the entry as committed.
    #[must_use]
    pub fn is_committed(&self) -> bool {
        self.committed.is_some() || !self.quorum.committed.is_empty()
    }

    /// Returns whether the entry is committed but no server's commit index covers it, for example after
    /// restarts.
    #[must_use]
    pub fn is_forgotten(&self) -> bool {
        self.committed.is_some() && self.quorum.committed.is_empty()
    }

    /// Returns, for each server, the presence of the entry and whether the server has marked it as committed.
    pub fn rows(&self) -> impl Iterator<Item = (ServerId, EntryPresence, bool)> {
        let committed = self.quorum.committed;
        self.quorum.holds.iter().map(move |(server, holds)| (*server, *holds, committed.contains(*server)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared_models::views;
    use raftglass_sim::{Action, Micros, Place, ReplayEnd, Setup};

    #[test]
    fn shows_replication_and_request_status() {
        let mut world = World::new(Setup::new(7, 5)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (server, _) = views::leader(&world).expect("a leader");
        world.act(Action::Propose { server, command: "set x 5".into() }).expect("it leads");
        let detail = |world: &World| {
            let logs: Vec<LogView> =
                world.servers().map(|one| LogView::new(one, world, Some(server))).collect();
            let index = logs.iter().map(|log| log.last().index).max().expect("there are logs");
            EntryDetail::new(world, &logs, server, index).expect("it is there")
        };
        let fresh = detail(&world);
        assert_eq!((fresh.command.as_str(), fresh.quorum.at(server)), ("set x 5", EntryPresence::InMemory));
        let proposed = Milestone { at: world.now(), by: server };
        assert_eq!((fresh.proposed, fresh.committed, fresh.is_committed()), (Some(proposed), None, false));
        assert!(!fresh.quorum.is_reached());
        world.advance_to(Micros::from_millis(1_040));
        let later = detail(&world);
        assert!(later.quorum.is_reached() && later.quorum.committed.contains(server));
        assert!(
            later.committed.is_some_and(|committed| committed.by == server && committed.at > proposed.at)
        );
        assert!(later.request.is_some_and(|request| request.contains("ok")));
    }

    #[test]
    fn commit_time_survives_restarts_and_replay() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (server, _) = views::leader(&world).expect("a leader");
        world.act(Action::Propose { server, command: "set x 5".into() }).expect("it leads");
        world.advance_to(Micros::from_millis(1_100));
        let detail = |world: &World| {
            let logs: Vec<LogView> = world.servers().map(|one| LogView::new(one, world, None)).collect();
            EntryDetail::new(world, &logs, server, Index(2)).expect("it is there")
        };
        let before = detail(&world);
        assert!(before.committed.is_some());
        // Long after the recent happenings were evicted, and with every commit index reset.
        world.advance_to(Micros::from_millis(60_000));
        world.act(Action::ReloadAll).expect("it can be reloaded");
        let after = detail(&world);
        assert_eq!((after.proposed, after.committed), (before.proposed, before.committed));
        assert!(after.quorum.committed.is_empty() && after.is_committed() && after.is_forgotten());
        let mut replayed = World::new(Setup::new(7, 3)).expect("a world");
        world
            .record()
            .advance_world(&mut replayed, ReplayEnd::Place(Place::of(&world)), u64::MAX)
            .expect("it is its record");
        assert_eq!(detail(&replayed), after, "a replay gives the same details");
    }
}

//! The view model of a log entry in the inspector.

use crate::common::command_status::request_status;
use crate::common::quorum::{EntryPresence, Quorum, superseded_at};
use crate::common::views::LogView;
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
    /// The description of a retry; `None` for any other entry.
    pub retry: Option<String>,
    /// The last index of the server's log.
    pub last: Index,
}

impl EntryDetail {
    /// Builds the view of the entry at `index` in the log of `server`. Returns `None` if there is no such
    /// entry.
    #[must_use]
    pub fn new(world: &World, logs: &[LogView], server: ServerId, index: Index) -> Option<EntryDetail> {
        let view = logs.iter().find(|view| view.id == server)?;
        let mut quorum = Quorum::of(logs, server, index)?;
        quorum.superseded_at = superseded_at(world, quorum.entry).filter(|_| quorum.committed.is_empty());
        let mut requests = world.requests().iter().rev();
        let request = requests.find(|request| request.entry == quorum.entry);
        Some(EntryDetail {
            command: text::command(&view.log.get(index)?.payload),
            conflicts: view.conflicts(index),
            proposed: world.proposed(quorum.entry),
            committed: world.committed(quorum.entry),
            request: request.map(|request| request_status(world, request).1),
            retry: view
                .retry(index)
                .map(|(first, is_skipped)| text::stage::service::retry_of(first, is_skipped)),
            last: view.last().index,
            quorum,
        })
    }

    /// Returns whether any server has ever marked the entry as committed.
    #[must_use]
    pub fn is_committed(&self) -> bool {
        self.committed.is_some() || !self.quorum.committed.is_empty()
    }

    /// Returns [`Quorum::summary`], taking into account commits that the servers have forgotten.
    #[must_use]
    pub fn summary(&self) -> String {
        self.quorum.summary_with(self.is_committed())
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
    use crate::common::views;
    use crate::panels::clients::{Clients, EntryOutcome};
    use raftglass_script::script::{Script, run};
    use raftglass_sim::{Action, Micros, Place, ReplayEnd, Setup};

    #[test]
    fn shows_replication_and_request_status() {
        let mut world = World::new(Setup::new(7, 5)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (server, _) = views::newest_leader(&world).expect("a leader");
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

    /// S1 has entries 4 to 6 of term 1 in a minority. S4 has committed other entries at indexes 4 and 5.
    fn diverged() -> World {
        let script = r#"raftglass servers=5 seed=4
            elect S1
            propose S1 "set x 1"
            propose S1 "set y 2"
            wait 100ms
            partition S1 S2 | S3 S4 S5
            propose S1 "set x 7"
            propose S1 "set z 9"
            propose S1 "incr x"
            wait 60ms
            elect S4
            propose S4 "set x 3"
            wait 70ms
            propose S4 "del y"
            wait 9ms"#;
        run(&Script::parse(script).expect("a script")).expect("a run")
    }

    fn logs_of(world: &World) -> Vec<LogView> {
        world.servers().map(|one| LogView::new(one, world, None)).collect()
    }

    #[test]
    fn entry_that_conflicts_with_a_committed_one_can_never_commit() {
        let mut world = diverged();
        let [s1, s4] = [1, 4].map(|number| ServerId::new(number).expect("a server"));
        let never = "Can never commit: another entry is committed at index 5.";
        let logs = logs_of(&world);
        // Nothing is committed at index 6 yet, but S1's entry 6 follows its entry 5.
        for index in [Index(5), Index(6)] {
            let quorum = Quorum::of(&logs, s1, index).expect("an entry");
            assert_eq!([quorum.summary(), quorum.short_summary()], [never, "can never commit"]);
            let detail = EntryDetail::new(&world, &logs, s1, index).expect("an entry");
            assert_eq!(detail.summary(), never);
            assert!(detail.request.is_some_and(|request| request.ends_with("does not know this yet.")));
        }
        for (server, index) in [(s1, Index(3)), (s4, Index(5)), (s4, Index(6))] {
            let detail = EntryDetail::new(&world, &logs, server, index).expect("an entry");
            assert_eq!(detail.quorum.superseded_at, None, "{server} {index}");
            assert_eq!(Quorum::of(&logs, server, index), Some(detail.quorum));
        }
        world.act(Action::ReloadAll).expect("it can be reloaded");
        let detail = EntryDetail::new(&world, &logs_of(&world), s1, Index(5)).expect("an entry");
        assert_eq!(detail.summary(), never, "restarts reset only the commit indexes");
    }

    #[test]
    fn only_requests_that_can_commit_wait_for_a_majority() {
        let requests = Clients::of(&diverged()).requests;
        let status = |command: &str| {
            let request = requests.iter().find(|one| one.sentence.starts_with(command)).expect("a request");
            (request.sentence.contains("waiting for a majority"), request.entry.fate)
        };
        assert_eq!(["set x 7", "set z 9", "incr x"].map(status), [(false, EntryOutcome::Lost); 3]);
        assert_eq!(status("del y"), (true, EntryOutcome::Uncommitted));
    }

    #[test]
    fn commit_time_survives_restarts_and_replay() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (server, _) = views::newest_leader(&world).expect("a leader");
        world.act(Action::Propose { server, command: "set x 5".into() }).expect("it leads");
        world.advance_to(Micros::from_millis(1_100));
        let detail = |world: &World| {
            let logs: Vec<LogView> = world.servers().map(|one| LogView::new(one, world, None)).collect();
            EntryDetail::new(world, &logs, server, Index(2)).expect("it is there")
        };
        let before = detail(&world);
        assert!(before.committed.is_some());
        // Long after the recent notifications were evicted, and with every commit index reset.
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

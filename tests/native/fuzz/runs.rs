//! Fuzzes recorded runs: a corrupted record must replay consistently or be rejected, and corrupted browser
//! storage must not lose disk contents.

use super::engine::check;
use super::mutation::Mutations;
use bolero::TypeGenerator;
use raftglass::raft::{Role, ServerId};
use raftglass::run::{AlwaysPermit, Header, Opening, Progress, RunId, Session, read_cells};
use raftglass::script;
use raftglass::sim::{Action, ENGINE, Micros, Place, Replay, ReplayError, Setup, World};
use raftglass::store::{Change, KeyValues, Storage, StorageError};
use std::sync::{Arc, Mutex};

/// Event budget of a replay, larger than any run in these tests.
const MAX_REPLAY_EVENTS: u64 = 2_000;

/// Returns a cluster after two commands and a reload of the leader, at `millis` of virtual time.
fn sample_world(millis: u64) -> World {
    let mut world = World::new(Setup::new(7, 3)).expect("a sound setup");
    world.advance_to(Micros::from_millis(400));
    let leader = leader(&world);
    for command in ["set x 1", "incr x"] {
        world.act(Action::Propose { server: leader, command: command.into() }).expect("a leader");
    }
    world.act(Action::Reload { server: leader }).expect("it runs");
    world.advance_to(Micros::from_millis(millis));
    world
}

fn leader(world: &World) -> ServerId {
    let is_leader = |raft: &raftglass::raft::Raft| matches!(raft.role(), Role::Leader(_));
    let mut servers = world.servers();
    servers.find(|server| server.raft().is_some_and(is_leader)).expect("a leader within 400 ms").id()
}

#[test]
fn a_record_is_replayed_as_it_says_or_refused() {
    let world = sample_world(600);
    let text = script::print(world.record());
    let until = Place::of(&world);
    check!(4_000, Mutations, |mutations| {
        let Ok(record) = script::parse(&mutations.to_text(&text)) else { return };
        assert_eq!(script::parse(&script::print(&record)), Ok(record.clone()));
        let mut replay = match Replay::new(record.clone(), until) {
            Ok(replay) => replay,
            Err(error) => return assert!(matches!(error, ReplayError::Setup(_))),
        };
        // A mutated position may be arbitrarily far ahead, so the replay need not finish.
        if let Ok(true) = replay.advance(MAX_REPLAY_EVENTS) {
            let world = replay.into_world();
            assert_eq!(world.record(), &record);
            assert_eq!(Place::of(&world), until);
        }
    });
}

#[test]
fn a_header_is_refused_or_reads_back_as_itself() {
    let text = Header::of(&sample_world(600)).to_string();
    check!(40_000, Mutations, |mutations| {
        let damaged = mutations.to_text(&text);
        match Header::parse(&damaged) {
            Ok(header) => assert_eq!(Header::parse(&header.to_string()), Ok(header)),
            Err(_) => assert_ne!(damaged, text),
        }
    });
}

/// In-memory storage that is shared by all its clones.
#[derive(Clone, Default)]
struct SharedStorage(Arc<Mutex<KeyValues>>);

impl SharedStorage {
    fn cells(&self) -> KeyValues {
        self.0.lock().expect("no panic while it was held").clone()
    }
}

impl Storage for SharedStorage {
    fn get(&self, key: &str) -> Option<Arc<str>> {
        self.cells().get(key)
    }

    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError> {
        self.0.lock().expect("no panic while it was held").set(key, value)
    }

    fn remove(&mut self, key: &str) -> Result<(), StorageError> {
        self.0.lock().expect("no panic while it was held").remove(key)
    }

    fn keys(&self) -> Vec<Arc<str>> {
        self.cells().keys()
    }
}

#[derive(Clone, Debug, TypeGenerator)]
struct Corruption {
    cell: u8,
    /// Mutations of the cell's text, or `None` to remove the cell.
    mutations: Option<Mutations>,
}

#[derive(Clone, Debug, TypeGenerator)]
struct Corruptions(#[generator(bolero::produce::<Vec<Corruption>>().with().len(1..3_usize))] Vec<Corruption>);

#[test]
fn a_saved_run_goes_on_with_what_its_disks_hold_or_is_left_alone() {
    let run = RunId::new("free").expect("a name");
    let saved = saved_cells(&run);
    check!(1_000, Corruptions, |Corruptions(corruptions)| {
        let mut cells = saved.clone();
        for Corruption { cell, mutations } in corruptions {
            let keys: Vec<_> =
                cells.keys().into_iter().filter(|key| key.starts_with("raftglass/1/")).collect();
            let Some(key) = keys.get(usize::from(*cell) % keys.len().max(1)).cloned() else { return };
            let text = cells.get(&key).expect("it is there");
            cells.apply(&[match mutations {
                Some(mutations) => Change::Set { key, value: mutations.to_text(&text).into() },
                None => Change::Remove { key },
            }]);
        }
        let storage = SharedStorage(Arc::new(Mutex::new(cells.clone())));
        let opened = Opening::begin(storage.clone(), run.clone(), Setup::new(8, 3), Box::new(AlwaysPermit));
        // Opening has up to three phases: replay to the header's position, catch up with the disks, and
        // finish.
        let opened = (0..3).fold(opened, |opened, _| match opened {
            Ok(Progress::Replaying(opening)) => opening.advance(MAX_REPLAY_EVENTS),
            done => done,
        });
        if let Ok(Progress::Open(mut session)) = opened {
            assert_disks_match(&session, &cells, &run);
            session.save();
            assert_disks_match(&session, &storage.cells(), &run);
        } else {
            assert!(storage.cells() == cells, "nothing is changed");
        }
    });
}

/// Returns the storage contents of a saved run, with its record and disks.
fn saved_cells(run: &RunId) -> KeyValues {
    let storage = SharedStorage::default();
    let mut session = Session::fresh(storage.clone(), run.clone(), Setup::new(7, 3), Box::new(AlwaysPermit))
        .expect("a sound setup");
    session.pass(Micros::from_millis(400));
    let server = leader(session.world());
    session.act(Action::Propose { server, command: "set x 1".into() }).expect("a leader");
    session.pass(Micros::from_millis(100));
    session.save();
    assert_eq!(session.world().setup().engine, ENGINE);
    storage.cells()
}

/// Asserts that the disks of a session match the cells in storage.
fn assert_disks_match(session: &Session<SharedStorage>, cells: &KeyValues, run: &RunId) {
    for ((server, cell), text) in read_cells(cells, run) {
        let Some(server) = session.world().server(server) else { continue };
        assert_eq!(
            server.disk().cells().get(&cell).as_deref(),
            Some(text.as_str()),
            "{cell} of {}",
            server.id()
        );
    }
}

//! Test support: a storage with fault injection, and helpers that drive a session.

use raftglass_node::store::{KeyValues, Storage, StorageError};
use raftglass_raft::{Index, Log, Payload, Role, ServerId};
use raftglass_run::{AlwaysPermit, OpenError, Opening, Permit, RunId, Session};
use raftglass_sim::{Action, Place, Setup, World};
use std::cell::{Cell, Ref, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// An in-memory storage that counts writes, can have a capacity, and can simulate a crash between any two
/// writes. Clones share the same data.
#[derive(Clone, Default)]
pub struct TestStorage(Rc<RefCell<Inner>>);

#[derive(Default)]
struct Inner {
    cells: KeyValues,
    /// Number of writes (`set` and `remove` calls) applied.
    changes: usize,
    /// Number of writes after which further writes are silently dropped, as if the tab had crashed.
    crash_after: Option<usize>,
    /// Maximum total size of keys and values, in characters.
    capacity: Option<usize>,
    characters: usize,
    /// If recorded, the key and the new value of each write.
    journal: Option<Vec<(String, Option<Arc<str>>)>>,
}

impl TestStorage {
    /// Creates a storage that records its writes for [`after_changes`](Self::after_changes).
    pub fn recording() -> TestStorage {
        let storage = TestStorage::default();
        storage.0.borrow_mut().journal = Some(Vec::new());
        storage
    }

    /// Returns a copy of what a [recording](Self::recording) storage held after its first `changes` writes, as if
    /// the tab had crashed then.
    pub fn after_changes(&self, changes: usize) -> TestStorage {
        let mut copy = TestStorage::default();
        for (key, value) in &self.0.borrow().journal.as_ref().expect("a recording storage")[..changes] {
            match value {
                Some(value) => copy.set(key, value),
                None => copy.remove(key),
            }
            .expect("there is room");
        }
        copy.snapshot()
    }

    /// Makes this storage silently drop all writes after `changes` more.
    pub fn crash_after_more(self, changes: usize) -> TestStorage {
        let mut inner = self.0.borrow_mut();
        inner.crash_after = Some(inner.changes + changes);
        drop(inner);
        self
    }

    /// Sets the capacity in characters, or removes the limit.
    pub fn set_capacity(&self, capacity: Option<usize>) {
        self.0.borrow_mut().capacity = capacity;
    }

    /// Returns an independent copy of the contents, without a crash point or capacity.
    pub fn snapshot(&self) -> TestStorage {
        let inner = self.0.borrow();
        let cells = inner.cells.clone();
        TestStorage(Rc::new(RefCell::new(Inner { cells, characters: inner.characters, ..Inner::default() })))
    }

    pub fn changes(&self) -> usize {
        self.0.borrow().changes
    }

    pub fn characters(&self) -> usize {
        self.0.borrow().characters
    }

    pub fn cells(&self) -> Ref<'_, KeyValues> {
        Ref::map(self.0.borrow(), |inner| &inner.cells)
    }

    /// Returns all key-value pairs of `run`, with its prefix removed from the keys.
    pub fn run_contents(&self, run: &RunId) -> BTreeMap<String, String> {
        let prefix = format!("raftglass/1/{run}/");
        let cells = self.cells();
        let below = cells.iter().filter(|(key, _)| key.starts_with(&prefix));
        below.map(|(key, value)| (key[prefix.len()..].to_owned(), value.to_string())).collect()
    }

    /// Replaces the value of `key`, as a manual edit would.
    pub fn edit(&self, key: &str, edit: impl FnOnce(&str) -> String) {
        let text = self.get(key).expect("there is such a key");
        self.clone().set(key, &edit(&text).into()).expect("there is room");
    }
}

impl Inner {
    fn drops_next_write(&mut self) -> bool {
        let crashed = self.crash_after.is_some_and(|max_changes| self.changes >= max_changes);
        self.changes += usize::from(!crashed);
        crashed
    }

    fn record(&mut self, key: &str, value: Option<&Arc<str>>) {
        if let Some(journal) = &mut self.journal {
            journal.push((key.to_owned(), value.cloned()));
        }
    }

    fn size(&self, key: &str) -> usize {
        self.cells.get(key).map_or(0, |value| key.chars().count() + value.chars().count())
    }
}

impl Storage for TestStorage {
    fn get(&self, key: &str) -> Option<Arc<str>> {
        self.0.borrow().cells.get(key)
    }

    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError> {
        let mut inner = self.0.borrow_mut();
        let characters = inner.characters - inner.size(key) + key.chars().count() + value.chars().count();
        // As in browsers, a write that does not increase the size always succeeds.
        if inner.capacity.is_some_and(|capacity| characters > capacity.max(inner.characters)) {
            return Err(StorageError::Full);
        }
        if !inner.drops_next_write() {
            inner.characters = characters;
            inner.cells.set(key, value)?;
            inner.record(key, Some(value));
        }
        Ok(())
    }

    fn remove(&mut self, key: &str) -> Result<(), StorageError> {
        let mut inner = self.0.borrow_mut();
        if !inner.drops_next_write() {
            inner.characters -= inner.size(key);
            inner.cells.remove(key)?;
            inner.record(key, None);
        }
        Ok(())
    }

    fn keys(&self) -> Vec<Arc<str>> {
        self.0.borrow().cells.keys()
    }
}

pub fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server's number")
}

pub fn run(name: &str) -> RunId {
    RunId::new(name).expect("a run's name")
}

/// Opens the run `free`, creating it with three servers and seed 7 if it does not exist.
pub fn try_open(storage: &TestStorage) -> Result<Session<TestStorage>, OpenError> {
    try_open_as(storage, "free")
}

pub fn try_open_as(storage: &TestStorage, name: &str) -> Result<Session<TestStorage>, OpenError> {
    Opening::begin(storage.clone(), run(name), Setup::new(7, 3), Box::new(AlwaysPermit))?.finish()
}

/// Like [`try_open`], but also saves the run and panics on errors.
pub fn open(storage: &TestStorage) -> Session<TestStorage> {
    let mut session = try_open(storage).expect("a run that can be opened");
    session.save();
    session
}

/// A permit that the test can revoke.
struct RevocablePermit(Rc<Cell<bool>>);

impl Permit for RevocablePermit {
    fn holds(&self) -> bool {
        self.0.get()
    }
}

/// Opens the run `free` with a permit that is held while the returned flag is `true`.
pub fn open_with_revocable_permit(storage: &TestStorage) -> (Session<TestStorage>, Rc<Cell<bool>>) {
    let permit_held = Rc::new(Cell::new(true));
    let permit = Box::new(RevocablePermit(Rc::clone(&permit_held)));
    let progress =
        Opening::begin(storage.clone(), run("free"), Setup::new(7, 3), permit).expect("a fine setup");
    (progress.finish().expect("a new run"), permit_held)
}

/// Advances the session in 16 ms frames at real-time speed, flushing after each and ignoring invariant
/// violations.
pub fn play(session: &mut Session<TestStorage>, milliseconds: u64) {
    for _ in 0..milliseconds / 16 {
        session.ignore_past_violations();
        session.advance(16.0, 1_000_000);
        session.flush();
    }
}

/// Advances until a leader has committed an entry of its own term, and returns that leader.
pub fn elect(session: &mut Session<TestStorage>) -> ServerId {
    for _ in 0..400 {
        if let Some(leader) = leader(session.world()) {
            return leader;
        }
        play(session, 16);
    }
    panic!("no leader after 6 seconds");
}

pub fn leader(world: &World) -> Option<ServerId> {
    let leads = |id: &ServerId| {
        let raft = world.server(*id).and_then(|server| server.raft());
        raft.is_some_and(|raft| {
            matches!(raft.role(), Role::Leader(_))
                && raft.log().term_at(raft.commit_index()) == Some(raft.term())
        })
    };
    world.members().iter().find(leads)
}

/// Proposes a command to the leader and advances long enough for all running servers to commit it.
pub fn commit(session: &mut Session<TestStorage>, command: &str) {
    let leader = elect(session);
    session
        .act(Action::Propose { server: leader, command: command.into() })
        .expect("the leader accepts the command");
    play(session, 160);
}

/// Returns the commands in the log on a server's disk.
pub fn on_disk(world: &World, server: ServerId) -> Vec<String> {
    commands(world.server(server).expect("a server").disk().durable().log())
}

/// Returns the commands that a running server has committed.
pub fn committed(world: &World, server: ServerId) -> Vec<String> {
    let raft = world.server(server).and_then(|server| server.raft()).expect("a running server");
    let mut log = raft.log().clone();
    log.truncate_from(raft.commit_index().next());
    commands(&log)
}

fn commands(log: &Log) -> Vec<String> {
    let entries = log.iter_from(Index(1)).map(|(_, entry)| &entry.payload);
    let text = |payload: &Payload| match payload {
        Payload::Noop => None,
        Payload::Command(bytes) => Some(String::from_utf8_lossy(bytes).into_owned()),
    };
    entries.filter_map(text).collect()
}

/// Asserts that the stored disk cells of the run are exactly those of `world`.
pub fn assert_mirrored(storage: &TestStorage, name: &str, world: &World) {
    let mut expected = BTreeMap::new();
    for server in world.servers() {
        for (key, value) in server.disk().cells().iter() {
            expected.insert(format!("{}/{key}", server.id()), value.to_string());
        }
    }
    let mut found = storage.run_contents(&run(name));
    found.retain(|key, _| key.starts_with('S'));
    assert_eq!(found, expected);
}

/// Asserts that replaying the world's record reproduces its digests.
pub fn assert_replays(world: &World) {
    let replayed = world.record().replay(Place::of(world)).expect("a record of a world");
    assert_eq!(replayed.digest(), world.digest());
    assert_eq!(replayed.running_digest(), world.running_digest());
}

//! A model of localStorage as browsers implement it: each tab has a cache, writes reach the disk late, and
//! the other tabs later still.

use raftglass_node::store::{Storage, StorageError};
use raftglass_run::program::{Program, WRITE_RAFT};
use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::sync::Arc;

type Items = BTreeMap<Arc<str>, Arc<str>>;
/// A key, and its new value or `None` for a removal.
type Write = (Arc<str>, Option<Arc<str>>);

fn apply(items: &mut Items, (key, value): &Write) {
    match value {
        Some(value) => items.insert(key.clone(), value.clone()),
        None => items.remove(key),
    };
}

#[derive(Default)]
pub struct CacheState {
    items: Items,
    /// Maximum total size of the keys and values, in bytes.
    quota: Option<usize>,
    /// Writes that have not reached the disk.
    outgoing: VecDeque<Write>,
    /// The keys of the writes that the disk has not acknowledged. Other tabs' writes to them are older.
    unacknowledged: VecDeque<Arc<str>>,
    /// Writes that have reached the disk; `None` acknowledges the tab's own.
    incoming: VecDeque<Option<Write>>,
}

/// A tab's view of the storage.
#[derive(Clone, Default)]
pub struct Cache(Rc<RefCell<CacheState>>);

impl Cache {
    /// Limits the storage to its present size plus `free` bytes.
    pub fn leave_free(&self, free: usize) {
        let mut state = self.0.borrow_mut();
        state.quota = Some(size(&state.items) + free);
    }

    fn write(&self, write: Write) -> Result<(), StorageError> {
        let mut state = self.0.borrow_mut();
        let mut items = state.items.clone();
        apply(&mut items, &write);
        if state.quota.is_some_and(|quota| size(&items) > quota) {
            return Err(StorageError::Full);
        }
        if items != state.items {
            state.items = items;
            state.unacknowledged.push_back(write.0.clone());
            state.outgoing.push_back(write);
        }
        Ok(())
    }
}

fn size(items: &Items) -> usize {
    items.iter().map(|(key, value)| key.len() + value.len()).sum()
}

impl Storage for Cache {
    fn get(&self, key: &str) -> Option<Arc<str>> {
        self.0.borrow().items.get(key).cloned()
    }

    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError> {
        self.write((key.into(), Some(value.clone())))
    }

    fn remove(&mut self, key: &str) -> Result<(), StorageError> {
        self.write((key.into(), None))
    }

    fn keys(&self) -> Vec<Arc<str>> {
        self.0.borrow().items.keys().cloned().collect()
    }
}

/// Two tabs of this release, and the cache of a third one of release 0.2.0.
pub struct Browser {
    pub caches: [Cache; 3],
    pub tabs: [Program; 2],
    /// Whether a tab gets no storage events, as in the back/forward cache.
    pub frozen: [bool; 2],
    now: u64,
}

impl Browser {
    pub fn new() -> Browser {
        let caches: [Cache; 3] = Default::default();
        let tabs = [0, 1].map(|tab| Program::open(&WRITE_RAFT, Box::new(caches[tab].clone()), tab as u64, 0));
        Browser { caches, tabs, frozen: [false; 2], now: 0 }
    }

    pub fn now(&mut self) -> u64 {
        self.now += 100;
        self.now
    }

    pub fn text(&self, tab: usize) -> String {
        self.tabs[tab].text().to_string()
    }

    pub fn append(&mut self, tab: usize, line: &str) {
        let (text, now) = (self.text(tab) + line, self.now());
        self.tabs[tab].edit(&text, now);
    }

    pub fn write_as_old_release(&mut self, text: &str) {
        self.caches[2].set(WRITE_RAFT.current_key, &text.into()).expect("there is no quota");
    }

    /// Replaces a tab without any notice to it, as a crash or a reload does.
    pub fn reload(&mut self, tab: usize) {
        let now = self.now();
        self.tabs[tab] = Program::open(&WRITE_RAFT, Box::new(self.caches[tab].clone()), now, now);
        self.frozen[tab] = false;
    }

    /// Moves a tab's oldest write to the disk. Returns `false` if there is none.
    pub fn flush(&mut self, tab: usize) -> bool {
        let Some(write) = self.caches[tab].0.borrow_mut().outgoing.pop_front() else { return false };
        for (other, cache) in self.caches.iter().enumerate() {
            cache.0.borrow_mut().incoming.push_back((other != tab).then(|| write.clone()));
        }
        true
    }

    /// Delivers the next write from the disk to a tab. Returns `false` if there is none.
    pub fn deliver(&mut self, tab: usize) -> bool {
        let mut state = self.caches[tab].0.borrow_mut();
        let Some(incoming) = state.incoming.pop_front() else { return false };
        let Some(write) = incoming else { return state.unacknowledged.pop_front().is_some() };
        if !state.unacknowledged.contains(&write.0) {
            apply(&mut state.items, &write);
        }
        drop(state);
        if self.frozen.get(tab) == Some(&false) {
            self.tabs[tab].on_storage_event(&write.0, write.1.as_deref(), self.now);
        }
        true
    }

    /// Delivers writes until there are none. Panics if the tabs keep answering each other.
    pub fn settle(&mut self) {
        for _ in 0..10_000 {
            if !(0..3).any(|tab| self.flush(tab) || self.deliver(tab)) {
                return;
            }
        }
        panic!("the tabs never stop writing");
    }

    /// Returns the texts that a new tab can show: the current one and its versions.
    pub fn reachable(&self) -> Vec<Arc<str>> {
        let items = self.caches[2].0.borrow().items.clone();
        let cache = Cache(Rc::new(RefCell::new(CacheState { items, ..CacheState::default() })));
        let program = Program::open(&WRITE_RAFT, Box::new(cache), u64::MAX, self.now);
        let versions = program.versions().into_iter().map(|version| version.text);
        [program.text().clone()].into_iter().chain(versions).collect()
    }
}

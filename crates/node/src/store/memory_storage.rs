//! In-memory key-value storage, used as the simulated disk.

use super::key::Key;
use super::storage::{Change, Storage, StorageError};
use std::sync::Arc;

/// An in-memory [`Storage`]: a map from keys to text values.
///
/// The pairs are kept in a sorted vector, since there is only one per 64 log entries and most changes affect
/// the last. Cloning is O(1). The first change to a clone copies the references to the values, but not their
/// text.
///
/// ```
/// # mod raftglass { pub use raftglass_node::store; }
/// use raftglass::store::{KeyValues, Storage};
///
/// let mut cells = KeyValues::default();
/// for key in ["log/65", "log/129", "state", "log/1"] {
///     cells.set(key, &"…".into())?;
/// }
/// let keys: Vec<&str> = cells.iter().map(|(key, _)| key).collect();
/// assert_eq!(keys, ["state", "log/1", "log/65", "log/129"]);
/// # Ok::<(), raftglass::store::StorageError>(())
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct KeyValues {
    cells: Arc<Vec<(Key, Cell)>>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Cell {
    key: Arc<str>,
    text: Arc<str>,
}

impl KeyValues {
    /// Returns all keys and values: `state` first, then the blocks of log entries in index order, then any
    /// unrelated keys.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&str, &Arc<str>)> {
        self.cells.iter().map(|(_, cell)| (&*cell.key, &cell.text))
    }

    /// Applies the changes in order. Unlike other storage, this cannot fail.
    pub fn apply(&mut self, changes: &[Change]) {
        for change in changes {
            match change {
                Change::Set { key, value } => self.insert(key.clone(), value.clone()),
                Change::Remove { key } => self.delete(key),
            }
        }
    }

    fn insert(&mut self, key: Arc<str>, text: Arc<str>) {
        let position = self.find(&key);
        let cells = Arc::make_mut(&mut self.cells);
        match position {
            Ok(position) => cells[position].1.text = text,
            Err(position) => cells.insert(position, (Key::parse(&key), Cell { key, text })),
        }
    }

    fn delete(&mut self, key: &str) {
        if let Ok(position) = self.find(key) {
            Arc::make_mut(&mut self.cells).remove(position);
        }
    }

    /// Returns the number of stored keys.
    #[must_use]
    pub fn len(&self) -> usize {
        self.cells.len()
    }

    /// Returns the position of `key` in the sorted vector, or as `Err` the position at which to insert it.
    fn find(&self, key: &str) -> Result<usize, usize> {
        let key = Key::parse(key);
        self.cells.binary_search_by(|(other, _)| other.cmp(&key))
    }

    /// Returns `true` if no key is stored, which denotes a new disk.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.cells.is_empty()
    }
}

impl Storage for KeyValues {
    fn get(&self, key: &str) -> Option<Arc<str>> {
        self.cells.get(self.find(key).ok()?).map(|(_, cell)| cell.text.clone())
    }

    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError> {
        self.apply(&[Change::Set { key: key.into(), value: value.clone() }]);
        Ok(())
    }

    fn remove(&mut self, key: &str) -> Result<(), StorageError> {
        self.apply(&[Change::Remove { key: key.into() }]);
        Ok(())
    }

    fn keys(&self) -> Vec<Arc<str>> {
        self.cells.iter().map(|(_, cell)| cell.key.clone()).collect()
    }
}

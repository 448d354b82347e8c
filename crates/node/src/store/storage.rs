//! The `Storage` trait for cells, with its changes and errors.

use std::fmt;
use std::sync::Arc;

/// A key-value store of text values, called cells. Each [`set`](Storage::set) or [`remove`](Storage::remove)
/// is atomic, but a crash may occur between any two.
pub trait Storage {
    /// Returns the text of a cell, or `None` if it does not exist.
    fn get(&self, key: &str) -> Option<Arc<str>>;

    /// Creates or replaces a cell.
    ///
    /// # Errors
    /// Returns a [`StorageError`] if the cell cannot be written. The cell is then unchanged.
    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError>;

    /// Removes a cell if it exists.
    ///
    /// # Errors
    /// Returns a [`StorageError`] if the cell cannot be removed. The cell is then unchanged.
    fn remove(&mut self, key: &str) -> Result<(), StorageError>;

    /// Returns the keys of all cells, in any order.
    fn keys(&self) -> Vec<Arc<str>>;
}

/// An error from writing to storage.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum StorageError {
    /// The storage is full.
    Full,
    /// Access to the storage is denied, for example in private browsing mode or in a sandboxed frame.
    Blocked,
    /// Any other error, with its message.
    Failed(String),
}

/// An operation that sets or removes one cell.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Change {
    /// Creates or replaces a cell.
    Set {
        /// The cell's key.
        key: Arc<str>,
        /// The cell's new text.
        value: Arc<str>,
    },
    /// Removes a cell.
    Remove {
        /// The cell's key.
        key: Arc<str>,
    },
}

impl Change {
    /// Returns the key of the affected cell.
    #[must_use]
    pub fn key(&self) -> &Arc<str> {
        match self {
            Change::Set { key, .. } | Change::Remove { key } => key,
        }
    }
}

/// Applies the changes to `storage` in order.
///
/// # Errors
/// Returns the error of the first change that fails. Earlier changes stay applied, as after a crash.
pub fn apply<S: Storage + ?Sized>(storage: &mut S, changes: &[Change]) -> Result<(), StorageError> {
    changes.iter().try_for_each(|change| match change {
        Change::Set { key, value } => storage.set(key, value),
        Change::Remove { key } => storage.remove(key),
    })
}

impl fmt::Display for StorageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StorageError::Full => f.write_str("the storage is full"),
            StorageError::Blocked => f.write_str("access to the storage is denied"),
            StorageError::Failed(message) => f.write_str(message),
        }
    }
}

impl std::error::Error for StorageError {}

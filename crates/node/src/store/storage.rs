//! The `Storage` trait for key-value storage, with its changes and errors.

use std::fmt;
use std::io::{self, ErrorKind};
use std::sync::Arc;

/// A key-value store of text values. A key with its value is called a cell. Each [`set`](Storage::set) or
/// [`remove`](Storage::remove) is atomic, but a crash may occur between any two.
///
/// This is the disk of the simulator and the web app. A [`Node`](crate::node::Node) writes to a
/// [`Disk`](crate::node::Disk) instead.
pub trait Storage {
    /// Returns the value of `key`, or `None` if it does not exist.
    fn get(&self, key: &str) -> Option<Arc<str>>;

    /// Atomically creates or replaces the value of `key`.
    ///
    /// # Errors
    /// Returns a [`StorageError`] if the value cannot be written. The key is then unchanged.
    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError>;

    /// Removes `key` and its value, if it exists.
    ///
    /// # Errors
    /// Returns a [`StorageError`] if the key cannot be removed. It is then unchanged.
    fn remove(&mut self, key: &str) -> Result<(), StorageError>;

    /// Returns all stored keys, in any order.
    fn keys(&self) -> Vec<Arc<str>>;

    /// Returns whether `key` exists. Override it if that is cheaper than reading the value.
    #[doc(hidden)]
    fn has_stored_key(&self, key: &str) -> bool {
        self.get(key).is_some()
    }

    /// Returns the number of keys. Override it if that is cheaper than listing them.
    #[doc(hidden)]
    fn stored_key_count(&self) -> usize {
        self.keys().len()
    }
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

/// An operation that sets or removes one key of a [`Storage`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Change {
    /// Creates or replaces the value of a key.
    Set {
        /// The storage key to set.
        key: Arc<str>,
        /// The key's new value.
        value: Arc<str>,
    },
    /// Removes a key and its value.
    Remove {
        /// The storage key to remove.
        key: Arc<str>,
    },
}

impl Change {
    /// Returns the storage key that the change sets or removes.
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

impl From<io::Error> for StorageError {
    fn from(error: io::Error) -> StorageError {
        match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => StorageError::Full,
            _ => StorageError::Failed(error.to_string()),
        }
    }
}

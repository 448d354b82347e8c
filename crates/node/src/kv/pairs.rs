//! A string map with an incrementally updated checksum.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::hash::{Hash, Hasher};
use xxhash_rust::xxh64::xxh64;

/// Key-value pairs with a checksum that is updated on each change, so reading it is O(1).
#[derive(Clone, Debug, Default)]
pub(super) struct Pairs {
    map: BTreeMap<String, String>,
    /// Wrapping sum of the checksums of all pairs, and thus independent of insertion order.
    checksum: u64,
}

impl Pairs {
    pub(super) fn get(&self, key: &str) -> Option<&String> {
        self.map.get(key)
    }

    pub(super) fn insert(&mut self, key: String, value: String) {
        self.checksum = self.checksum.wrapping_add(checksum(&key, &value));
        match self.map.entry(key) {
            Entry::Vacant(entry) => _ = entry.insert(value),
            Entry::Occupied(mut entry) => {
                let old_value = entry.insert(value);
                self.checksum = self.checksum.wrapping_sub(checksum(entry.key(), &old_value));
            }
        }
    }

    pub(super) fn remove(&mut self, key: &str) -> Option<String> {
        let value = self.map.remove(key)?;
        self.checksum = self.checksum.wrapping_sub(checksum(key, &value));
        Some(value)
    }

    pub(super) fn iter(&self) -> impl ExactSizeIterator<Item = (&str, &str)> {
        self.map.iter().map(|(key, value)| (key.as_str(), value.as_str()))
    }

    pub(super) fn checksum(&self) -> u64 {
        self.checksum
    }
}

fn checksum(key: &str, value: &str) -> u64 {
    xxh64(value.as_bytes(), xxh64(key.as_bytes(), 0))
}

impl PartialEq for Pairs {
    fn eq(&self, other: &Pairs) -> bool {
        self.map == other.map
    }
}

impl Eq for Pairs {}

impl Hash for Pairs {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.map.hash(state);
    }
}

//! Pairs of texts, with a checksum of all of them.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::hash::{Hash, Hasher};
use xxhash_rust::xxh64::xxh64;

/// Keys and their values. The checksum follows each change, so that it costs nothing to look at.
#[derive(Clone, Debug, Default)]
pub(super) struct Pairs {
    texts: BTreeMap<String, String>,
    /// The sum of one for each pair, in whatever order they came.
    checksum: u64,
}

impl Pairs {
    pub(super) fn get(&self, key: &str) -> Option<&String> {
        self.texts.get(key)
    }

    pub(super) fn insert(&mut self, key: String, value: String) {
        self.checksum = self.checksum.wrapping_add(checksum(&key, &value));
        match self.texts.entry(key) {
            Entry::Vacant(place) => _ = place.insert(value),
            Entry::Occupied(mut place) => {
                let before = place.insert(value);
                self.checksum = self.checksum.wrapping_sub(checksum(place.key(), &before));
            }
        }
    }

    pub(super) fn remove(&mut self, key: &str) -> Option<String> {
        let value = self.texts.remove(key)?;
        self.checksum = self.checksum.wrapping_sub(checksum(key, &value));
        Some(value)
    }

    pub(super) fn iter(&self) -> impl ExactSizeIterator<Item = (&str, &str)> {
        self.texts.iter().map(|(key, value)| (key.as_str(), value.as_str()))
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
        self.texts == other.texts
    }
}

impl Eq for Pairs {}

impl Hash for Pairs {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.texts.hash(state);
    }
}

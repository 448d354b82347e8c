//! Shares memory between requests that carry the same entries, as retries and broadcasts do.

use raftglass_raft::Entries;

/// Number of distinct recent lists with which a new one is compared.
const RECENT_LISTS: usize = 16;

/// The latest distinct lists of entries, newest first.
#[derive(Default)]
pub(crate) struct RecentEntries(Vec<Entries>);

impl RecentEntries {
    /// Returns a list equal to `entries`, which shares the memory of a recent one if possible.
    pub(crate) fn share(&mut self, entries: Entries) -> Entries {
        if let Some(known) = self.0.iter().find(|known| **known == entries) {
            return known.clone();
        }
        self.0.truncate(RECENT_LISTS - 1);
        self.0.insert(0, entries.clone());
        entries
    }
}

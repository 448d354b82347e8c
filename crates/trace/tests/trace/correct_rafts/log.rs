//! A log whose first entries may have been replaced by a snapshot. The first entry has index 1.

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Entry {
    pub term: u64,
    /// `None` for a no-op.
    pub command: Option<u64>,
}

/// Term and index of an entry. The greater of two last entries belongs to the more up-to-date log (§5.4.1).
#[derive(Clone, Copy, PartialEq, PartialOrd, Default, Debug)]
pub struct EntryId {
    pub term: u64,
    pub index: usize,
}

#[derive(Clone, PartialEq, Default)]
pub struct Log {
    /// The last entry that the snapshot replaces; index 0 if there is no snapshot.
    pub snapshot: EntryId,
    entries: Vec<Entry>,
    /// The deleted entry with the highest index, which stays in a list that is overwritten in place.
    pub deleted: EntryId,
}

impl Log {
    pub fn last(&self) -> EntryId {
        let term = self.entries.last().map_or(self.snapshot.term, |entry| entry.term);
        EntryId { term, index: self.snapshot.index + self.entries.len() }
    }

    /// Returns `None` if `index` is before the snapshot's last entry or after the end of the log.
    pub fn id_at(&self, index: usize) -> Option<EntryId> {
        match index.checked_sub(self.snapshot.index)? {
            0 => Some(self.snapshot),
            offset => self.entries.get(offset - 1).map(|entry| EntryId { term: entry.term, index }),
        }
    }

    pub fn contains(&self, id: EntryId) -> bool {
        self.id_at(id.index) == Some(id)
    }

    /// Returns the entries after `index`, which must not be before the snapshot's last entry.
    pub fn after(&self, index: usize) -> &[Entry] {
        &self.entries[index - self.snapshot.index..]
    }

    /// Stores `entry` at `index`, and deletes the entries from there on. Returns whether there were any.
    pub fn overwrite(&mut self, index: usize, entry: Entry) -> bool {
        let deletes = index <= self.last().index;
        if deletes && self.last().index >= self.deleted.index {
            self.deleted = self.last();
        }
        self.entries.truncate(index - self.snapshot.index - 1);
        self.entries.push(entry);
        deletes
    }

    /// Replaces the entries up to `last` with a snapshot. Later entries stay only if the log contains `last`.
    pub fn compact(&mut self, last: EntryId) {
        self.entries = if self.contains(last) { self.after(last.index).to_vec() } else { Vec::new() };
        self.snapshot = last;
    }
}

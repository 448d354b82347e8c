//! The list of log entries in an AppendEntries request.

use super::entry::Entry;
use std::fmt;
use std::ops::Deref;
use std::slice;
use std::sync::Arc;

/// The entries of an AppendEntries request, in log order. Dereferences to a slice.
///
/// ```
/// # mod raftglass { pub use raftglass_raft as raft; }
/// use raftglass::raft::{Entries, Entry, Term};
///
/// let entries = Entries::from(vec![Entry::noop(Term(1)), Entry::command(Term(1), *b"set x 5")]);
/// assert_eq!(entries.len(), 2);
/// assert!(Entries::default().is_empty());
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub struct Entries(EntryStorage);

/// The representation of [`Entries`]. A single entry is always stored as `One`, so the derived `Eq` and
/// `Hash` are correct.
#[derive(Clone, PartialEq, Eq, Hash)]
enum EntryStorage {
    /// Stored inline. Most messages carry one entry, and an allocation would dominate their cost.
    One(Entry),
    /// Zero or several entries, shared by all copies of the message.
    Shared(Arc<[Entry]>),
}

impl Default for EntryStorage {
    fn default() -> EntryStorage {
        EntryStorage::Shared(Arc::default())
    }
}

impl Deref for Entries {
    type Target = [Entry];

    fn deref(&self) -> &[Entry] {
        match &self.0 {
            EntryStorage::One(entry) => slice::from_ref(entry),
            EntryStorage::Shared(entries) => entries,
        }
    }
}

impl From<Entry> for Entries {
    fn from(entry: Entry) -> Entries {
        Entries(EntryStorage::One(entry))
    }
}

impl From<Vec<Entry>> for Entries {
    fn from(entries: Vec<Entry>) -> Entries {
        match <[Entry; 1]>::try_from(entries) {
            Ok([entry]) => entry.into(),
            Err(entries) => Entries(EntryStorage::Shared(entries.into())),
        }
    }
}

impl<const N: usize> From<[Entry; N]> for Entries {
    fn from(entries: [Entry; N]) -> Entries {
        Vec::from(entries).into()
    }
}

impl FromIterator<Entry> for Entries {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Entries {
        Vec::from_iter(entries).into()
    }
}

impl fmt::Debug for Entries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Term;

    #[test]
    fn entries_are_equal_however_they_were_made() {
        let [one, other] = [1, 2].map(|term| Entry::noop(Term(term)));
        assert_eq!(Entries::from(one.clone()), Entries::from(vec![one.clone()]));
        assert_eq!(Entries::default(), Entries::from(vec![]));
        assert_ne!(Entries::from(one.clone()), Entries::from(other.clone()));
        assert_eq!(*Entries::from([one.clone(), other.clone()]), [one, other]);
    }

    #[test]
    fn entries_are_printed_as_a_list() {
        let entries = [1, 2].map(|term| Entry::noop(Term(term)));
        assert_eq!(format!("{:?}", Entries::from(entries.clone())), format!("{entries:?}"));
    }
}

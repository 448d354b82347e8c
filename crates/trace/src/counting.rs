//! How a program counts: the index of the first entry, what stands before it, and what leaders say while nothing is committed.

use super::event::Misplaced;
use super::json::{Field, Json};
use super::names::same;
use raftglass_raft::{EntryId, Index, Term};
use std::collections::BTreeSet;
use xxhash_rust::xxh64::xxh64;

/// What the messages of a test have shown so far.
#[derive(Default)]
pub(super) struct Counting {
    /// The index that the first entry has in the entries themselves.
    own_first: Option<i64>,
    /// 1 where the log's first entry is at index 0, and an empty log ends at −1; −1 where it ends at 1.
    first_index: i64,
    /// Something that is no entry stands at index 0, and −1 says that nothing is compared.
    has_dummy: bool,
    /// An entry was sent after −1, so that the one at index 0 may be the first.
    begins_after_minus_1: bool,
    /// Entries that say their index, by that and what else is in them.
    sent: BTreeSet<(i64, u64)>,
    /// What leaders say before anything is committed: 1 where they say how many entries are, with one at index 0.
    first_commit: Option<i64>,
    /// Somebody with an empty log has asked for votes, so that the first leader is next.
    begins: bool,
}

impl Counting {
    /// Before anything is said; in some programs, the first entry is known to be at index 0.
    pub(super) fn new(from_zero: bool) -> Counting {
        Counting { first_index: i64::from(from_zero), ..Counting::default() }
    }

    /// What stands before the first entry, and its term, is for each to choose: here it is 0 in term 0.
    pub(super) fn entry_id(
        &mut self,
        index: Option<&Field<'_>>,
        term: Option<&Field<'_>>,
    ) -> Option<EntryId> {
        if is_null(index) {
            return Some(EntryId::default());
        }
        let index = number(index)?;
        let is_dummy = number(term).is_some_and(|term| term <= 0);
        match index {
            0 if self.first_index == 0 && self.begins_after_minus_1 && !is_dummy => {
                (self.first_index, self.has_dummy) = (1, false);
            }
            0 if self.first_index == 0 => self.has_dummy |= is_dummy,
            // Where the first entry is at index 0, some say the same of an empty log.
            0 if self.first_index == 1 && is_dummy => return Some(EntryId::default()),
            1 if self.first_index == 0 && is_dummy && !self.has_dummy => self.first_index = -1,
            -1 => {
                self.first_index = i64::from(!self.has_dummy);
                return Some(EntryId::default());
            }
            _ => {}
        }
        let index = index.saturating_add(self.first_index);
        if index == 0 {
            return Some(EntryId::default());
        }
        // Where the term of an entry is not told, logs cannot be compared.
        Some(EntryId {
            index: Index(u64::try_from(index).ok()?),
            term: Term(u64::try_from(number(Some(term?))?).ok()?),
        })
    }

    /// Those of a request's entries that come after `prev`, which the request `says` to be the one before them; and what is
    /// wrong with it, if it carries others. `None` where it is not clear which entries they are.
    pub(super) fn new_entries<'e, 'a>(
        &mut self,
        says: i64,
        prev: Index,
        entries: &'e [Json<'a>],
        first_term: Option<i64>,
    ) -> Option<(&'e [Json<'a>], Option<Misplaced>)> {
        let (mut new, mut misplaced) = (entries, None);
        if says.saturating_add(self.first_index) < 0 {
            match entries.split_first() {
                None => misplaced = Some(Misplaced { prev: says, first: None }),
                Some((_, rest)) if first_term.is_some_and(|term| term <= 0) => {
                    (new, misplaced) = (rest, Some(Misplaced { prev: says, first: Some(says + 1) }));
                }
                Some(_) => self.begins_after_minus_1 = true,
            }
        }
        let Some((first, own)) = new.first().and_then(|first| Some((first, own_index(first)?))) else {
            return Some((new, misplaced));
        };
        let place = i64::try_from(prev.0).unwrap_or(i64::MAX);
        if place == 0 {
            self.own_first = Some(own);
        }
        let Some(own_first) = self.own_first else { return Some((new, misplaced)) };
        let expected = place.saturating_add(own_first);
        let repeated = usize::try_from(expected.saturating_sub(own)).ok()?;
        if repeated > 0 {
            // Unless it is the same entry, its number may be that of a command.
            if !self.sent.contains(&(own, print(first))) {
                return None;
            }
            let first = says.saturating_add(1).saturating_sub(expected.saturating_sub(own));
            misplaced = Some(Misplaced { prev: says, first: Some(first) });
            new = new.get(repeated..).unwrap_or_default();
        }
        self.sent.extend((expected..).zip(new).map(|(index, entry)| (index, print(entry))));
        Some((new, misplaced))
    }

    /// What is committed by what a leader says; a first heartbeat shows what it says for nothing. With an entry, 1 may be a mistake.
    pub(super) fn committed(
        &mut self,
        says: Option<&Field<'_>>,
        last: EntryId,
        is_heartbeat: bool,
    ) -> Option<Index> {
        if is_null(says) {
            self.begins = false;
            return Some(Index::ZERO);
        }
        let says = number(says)?;
        if self.begins && last == EntryId::default() && (-1..=i64::from(is_heartbeat)).contains(&says) {
            (self.begins, self.first_commit) = (false, Some(says));
        }
        // A commitIndex may begin below the placeholder before the first entry. It counts as the log does all the same.
        let nothing = self.first_commit.unwrap_or(i64::MIN).max(-self.first_index);
        Some(Index(u64::try_from(says.saturating_sub(nothing)).unwrap_or(0)))
    }

    /// A candidate has said how its log ends.
    pub(super) fn stands(&mut self, last: EntryId) {
        self.begins |= last == EntryId::default() && self.first_commit.is_none();
    }
}

/// Whether it is said that there is nothing, which is no matter of counting.
pub(super) fn is_null(field: Option<&Field<'_>>) -> bool {
    field.is_some_and(|field| field.value == Json::Null)
}

/// The index that an entry says it has.
fn own_index(entry: &Json<'_>) -> Option<i64> {
    entry.fields().iter().find(|field| same(&field.name, "index")).and_then(|field| field.value.number())
}

/// The same for equal entries.
fn print(entry: &Json<'_>) -> u64 {
    entry.fields().iter().fold(0, |print, field| xxh64(field.raw.as_bytes(), print))
}

/// What is left out is zero.
pub(super) fn number(field: Option<&Field<'_>>) -> Option<i64> {
    field.filter(|field| field.value != Json::Null).map_or(Some(0), |field| field.value.number())
}

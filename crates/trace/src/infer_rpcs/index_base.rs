//! Infers how an implementation numbers log entries and commit indexes, and converts them to the numbering of
//! Figure 2.
//!
//! The inference is incremental: each request is converted with what the earlier lines of the test have
//! shown. If a test turns out to count from 0 only after an index was converted, it is read again.

use super::rpc_and_field_names::name_matches;
use crate::file_formats::json::{Field, Json};
use crate::model::Misplaced;
use raftglass_raft::{EntryId, Index, Term};
use std::collections::BTreeSet;
use xxhash_rust::xxh64::xxh64;

/// The traced implementation's numbering of log entries and commit indexes, as inferred so far in one test.
#[derive(Default)]
pub(crate) struct IndexBase {
    /// Value of the `index` field in the first log entry, if entries have such a field.
    first_own_index: Option<i64>,
    /// Offset added to the trace's indexes: 1 if the first entry is at index 0, −1 if an empty log ends at
    /// index 1, and otherwise 0.
    offset: i64,
    /// Whether index 0 holds a dummy entry, in which case a `prevLogIndex` of −1 only means that the
    /// consistency check is skipped.
    has_placeholder: bool,
    /// Whether a real entry was sent with `prevLogIndex` −1, so that index 0 may hold the first entry.
    sent_entry_after_minus_1: bool,
    /// Index and hash of each entry sent so far, if entries have an `index` field of their own.
    sent: BTreeSet<(i64, u64)>,
    /// The `leaderCommit` that means "nothing committed". It is 1 if leaders send a count that includes a
    /// dummy entry at index 0.
    initial_commit: Option<i64>,
    /// Whether a candidate with an empty log has requested votes, so that the next leader's first request
    /// reveals `initial_commit`.
    awaits_first_leader: bool,
    /// Whether the index of a real entry was converted with an offset of 0.
    has_unshifted_index: bool,
}

impl IndexBase {
    /// Creates the initial state. `from_zero` is set if the first entry is already known to be at index 0.
    pub(crate) fn new(from_zero: bool) -> IndexBase {
        IndexBase { offset: i64::from(from_zero), ..IndexBase::default() }
    }

    /// Returns the offset that is added to the trace's indexes.
    pub(crate) fn offset(&self) -> i64 {
        self.offset
    }

    /// Returns whether the first entry is at index 0, but an index was converted before that was known, as in
    /// a trace that starts mid-run.
    pub(crate) fn found_zero_late(&self) -> bool {
        self.offset == 1 && self.has_unshifted_index
    }

    /// Converts an index and a term to an `EntryId`, and updates the inferred offset. Every notation for an
    /// empty log becomes index 0, term 0. Returns `None` if the values are invalid or a real entry has no
    /// term.
    pub(crate) fn entry_id(
        &mut self,
        index: Option<&Field<'_>>,
        term: Option<&Field<'_>>,
    ) -> Option<EntryId> {
        if is_null(index) {
            return Some(EntryId::default());
        }
        let index = number(index)?;
        let is_placeholder = number(term).is_some_and(|term| term <= 0);
        match index {
            0 if self.offset == 0 && self.sent_entry_after_minus_1 && !is_placeholder => {
                (self.offset, self.has_placeholder) = (1, false);
            }
            0 if self.offset == 0 => self.has_placeholder |= is_placeholder,
            // Some implementations whose first entry is at index 0 also send index 0, term 0 for an empty
            // log.
            0 if self.offset == 1 && is_placeholder => return Some(EntryId::default()),
            1 if self.offset == 0 && is_placeholder && !self.has_placeholder => self.offset = -1,
            -1 => {
                self.offset = i64::from(!self.has_placeholder);
                return Some(EntryId::default());
            }
            _ => {}
        }
        self.has_unshifted_index |= self.offset == 0 && !is_placeholder;
        let index = index.saturating_add(self.offset);
        if index == 0 {
            return Some(EntryId::default());
        }
        // Logs cannot be compared without the entry's term.
        Some(EntryId {
            index: Index(u64::try_from(index).ok()?),
            term: Term(u64::try_from(number(Some(term?))?).ok()?),
        })
    }

    /// Returns the entries of a request that follow `prev`, and a `Misplaced` if it also carries earlier ones
    /// or has an impossible `prevLogIndex`. A dummy entry at index 0 and a placeholder are dropped.
    ///
    /// `raw_prev` is `prevLogIndex` as written in the trace, `prev` its converted value, and `first_term` the
    /// term of the first entry. Returns `None` if the entries' own indexes leave their position ambiguous.
    pub(crate) fn new_entries<'e, 'a>(
        &mut self,
        raw_prev: i64,
        prev: Index,
        entries: &'e [Json<'a>],
        first_term: Option<i64>,
    ) -> Option<(&'e [Json<'a>], Option<Misplaced>)> {
        let (mut new, mut misplaced) = (entries, None);
        // Only its own index tells a dummy entry from a wrong one.
        if first_term.is_some_and(|term| term <= 0)
            && entries.first().is_some_and(|first| number(index_field(first)).is_none())
        {
            return None;
        }
        if raw_prev.saturating_add(self.offset) < 0 {
            match entries.split_first() {
                None => misplaced = Some(Misplaced { prev: raw_prev, first: None }),
                Some((_, rest)) if first_term.is_some_and(|term| term <= 0) => {
                    (new, misplaced) = (rest, Some(Misplaced { prev: raw_prev, first: Some(raw_prev + 1) }));
                }
                Some(_) => self.sent_entry_after_minus_1 = true,
            }
        } else if (raw_prev, self.offset) == (0, 0)
            && first_term.is_some_and(|term| term <= 0)
            && let Some((dummy, rest)) = entries.split_first()
        {
            // No leader has term 0, so this is the dummy entry. Only its own index shows that it stays at 0.
            match own_index(dummy) {
                Some(0) => new = rest,
                None if is_blank(dummy) => return None,
                _ => {}
            }
        }
        // Some implementations mark a heartbeat with an entry that no log can have at this index.
        if let ([only], None, Some(term @ ..=0)) = (new, misplaced, first_term)
            && new.len() == entries.len()
            && (term < 0 || own_index(only).is_some_and(|own| own < 0 || own == 0 && prev > Index::ZERO))
        {
            return Some((&[], None));
        }
        let Some((first, own)) = new.first().and_then(|first| Some((first, own_index(first)?))) else {
            return Some((new, misplaced));
        };
        let prev_index = i64::try_from(prev.0).unwrap_or(i64::MAX);
        if prev_index == 0 {
            self.first_own_index = Some(own);
        }
        let Some(first_own_index) = self.first_own_index else { return Some((new, misplaced)) };
        let expected = prev_index.saturating_add(first_own_index);
        let repeated = usize::try_from(expected.saturating_sub(own)).ok()?;
        if repeated > 0 {
            // Unless this exact entry was sent before, its index field may count commands instead of entries.
            if !self.sent.contains(&(own, fingerprint(first))) {
                return None;
            }
            let first = raw_prev.saturating_add(1).saturating_sub(expected.saturating_sub(own));
            misplaced = Some(Misplaced { prev: raw_prev, first: Some(first) });
            new = new.get(repeated..).unwrap_or_default();
        }
        self.sent.extend((expected..).zip(new).map(|(index, entry)| (index, fingerprint(entry))));
        Some((new, misplaced))
    }

    /// Converts `leaderCommit` to a commit index in the numbering of Figure 2; `None` if it is not a number.
    /// `last` is the request's previous entry (`prevLogIndex`, `prevLogTerm`).
    ///
    /// The first leader's first request at the start of the log defines the value for "nothing committed":
    /// −1, 0 or 1. The value 1 is accepted only in a heartbeat, since with entries it may be a premature
    /// commit.
    pub(crate) fn commit_index(
        &mut self,
        leader_commit: Option<&Field<'_>>,
        last: EntryId,
        is_heartbeat: bool,
    ) -> Option<Index> {
        if is_null(leader_commit) {
            self.awaits_first_leader = false;
            return Some(Index::ZERO);
        }
        let leader_commit = number(leader_commit)?;
        if self.awaits_first_leader
            && last == EntryId::default()
            && (-1..=i64::from(is_heartbeat)).contains(&leader_commit)
        {
            (self.awaits_first_leader, self.initial_commit) = (false, Some(leader_commit));
        }
        // `commitIndex` may start below the placeholder before the first entry, yet use the same numbering as
        // the log.
        let base = self.initial_commit.unwrap_or(i64::MIN).max(-self.offset);
        Some(Index(u64::try_from(leader_commit.saturating_sub(base)).unwrap_or(0)))
    }

    /// Records the last log entry of a RequestVote. If that log is empty, the next leader's first request
    /// reveals which `leaderCommit` means "nothing committed".
    pub(crate) fn observe_candidate(&mut self, last: EntryId) {
        self.awaits_first_leader |= last == EntryId::default() && self.initial_commit.is_none();
    }
}

/// Returns whether the field is present and `null`, which means "no entry" in any numbering.
pub(crate) fn is_null(field: Option<&Field<'_>>) -> bool {
    field.is_some_and(|field| field.value == Json::Null)
}

/// Returns the value of an entry's own `index` field.
fn own_index(entry: &Json<'_>) -> Option<i64> {
    index_field(entry)?.value.as_i64()
}

fn index_field<'f, 'a>(entry: &'f Json<'a>) -> Option<&'f Field<'a>> {
    entry.fields().iter().find(|field| name_matches(&field.name, "index"))
}

/// Returns whether every field of an entry is null or 0.
fn is_blank(entry: &Json<'_>) -> bool {
    entry.fields().iter().all(|field| number(Some(field)) == Some(0))
}

/// Returns a hash of the raw field values of an entry.
fn fingerprint(entry: &Json<'_>) -> u64 {
    entry.fields().iter().fold(0, |hash, field| xxh64(field.raw.as_bytes(), hash))
}

/// Returns a field as an integer. A missing or null field is 0.
pub(crate) fn number(field: Option<&Field<'_>>) -> Option<i64> {
    field.filter(|field| field.value != Json::Null).map_or(Some(0), |field| field.value.as_i64())
}

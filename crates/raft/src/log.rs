//! The log: entries from index 1, contiguous, in shared immutable blocks.

mod flat_list;
mod list;
mod write_once_array;

use super::entries::Entries;
use super::entry::Entry;
use super::ids::{EntryId, Index, Term};
use list::List;
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::iter;
use std::sync::Arc;

/// Number of entries in a block, the immutable chunk that clones of a log share.
const BLOCK_SIZE: usize = 64;

/// A server's log (Figure 2, State).
///
/// * Indexes start at 1 and have no gaps.
/// * Terms never decrease along the log.
/// * A clone shares all full blocks of entries and copies only the rest, so cloning and appending take
///   constant time. [`clone_from`](Clone::clone_from) copies only the entries that were appended since the
///   last copy.
/// * The term at an index is found by binary search over the distinct terms, which are far fewer than the
///   entries.
///
/// ```
/// # mod raftglass { pub use raftglass_raft as raft; }
/// use raftglass::raft::{Entry, Index, Log, Term};
///
/// let mut log = Log::default();
/// log.append(Entry::command(Term(1), *b"set x 1"));
/// log.append(Entry::command(Term(3), *b"set x 2"));
/// assert_eq!(log.last().to_string(), "2@3");
/// assert_eq!(log.term_at(Index(1)), Some(Term(1)));
/// assert_eq!(log.term_at(Index(3)), None);
/// ```
#[derive(Default)]
pub struct Log {
    last: EntryId,
    /// Boxed, so that values that contain a log are cheap to move.
    parts: Box<Parts>,
}

/// The storage of a [`Log`].
#[derive(Default)]
struct Parts {
    /// The log's entries in full chunks of [`BLOCK_SIZE`], which are immutable and shared between clones.
    blocks: List<Arc<[Entry]>>,
    /// The entries after the last full block (chunk of [`BLOCK_SIZE`] entries). They are not shared, so
    /// appending needs no locks.
    tail: Vec<Entry>,
    /// The first entry of each distinct term: at most one per election. If two logs share this `Arc`, the
    /// shorter is a prefix of the longer; see `may_append`.
    terms: Arc<List<EntryId>>,
    /// Whether this log may append while it shares `terms`. At most one of the sharing logs may; any other
    /// copies `terms` first.
    may_append: bool,
}

impl Log {
    /// Returns the index of the last entry, or 0 if the log is empty.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.last.index
    }

    /// Returns the index and term of the last entry, or index 0 and term 0 if the log is empty.
    #[must_use]
    pub fn last(&self) -> EntryId {
        self.last
    }

    /// Returns the term of the entry at `index`: term 0 at index 0, and `None` past the end.
    #[must_use]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        match index.cmp(&self.last.index) {
            Ordering::Less => Some(self.term_start_at(index).map_or(Term::ZERO, |start| start.term)),
            Ordering::Equal => Some(self.last.term),
            Ordering::Greater => None,
        }
    }

    /// Returns whether the log holds this entry and therefore, by Log Matching, all entries before it. Every
    /// log contains index 0 with term 0.
    #[must_use]
    pub fn contains(&self, id: EntryId) -> bool {
        self.term_at(id.index) == Some(id.term)
    }

    /// Returns the entry at `index`, or `None` at index 0 and past the end.
    #[must_use]
    pub fn get(&self, index: Index) -> Option<&Entry> {
        let (block, offset) = locate(index.0.checked_sub(1)?);
        self.block(block)?.get(offset)
    }

    /// Returns the entries from index `from` to the end, with their indexes.
    pub fn iter_from(&self, from: Index) -> impl Iterator<Item = (Index, &Entry)> {
        let first = from.0.max(1);
        let (block, offset) = locate(first - 1);
        let mut entries =
            self.block(block).and_then(|entries| entries.get(offset..)).unwrap_or_default().iter();
        // The block after the last full one is the tail.
        let mut blocks = block + 1..self.parts.blocks.len() + 1;
        let all = iter::from_fn(move || {
            loop {
                if let Some(entry) = entries.next() {
                    return Some(entry);
                }
                entries = self.block(blocks.next()?)?.iter();
            }
        });
        all.zip(first..).map(|(entry, index)| (Index(index), entry))
    }

    /// Returns the entries of the block (chunk of [`BLOCK_SIZE`] entries) with this zero-based number, or
    /// `None` past the end. The last block is partly filled or empty.
    fn block(&self, block: usize) -> Option<&[Entry]> {
        let Parts { blocks, tail, .. } = &*self.parts;
        if block == blocks.len() { Some(tail) } else { blocks.get(block).map(|block| &**block) }
    }

    /// Returns the entries for one AppendEntries request, starting at `from`: at most `max_entries`, with at
    /// most `max_bytes` of commands. The first entry is included even if it exceeds `max_bytes`.
    #[must_use]
    pub fn batch(&self, from: Index, max_entries: usize, max_bytes: usize) -> Entries {
        let mut bytes = 0;
        let fitting =
            self.iter_from(from).take(max_entries).enumerate().take_while(|(offset, (_, entry))| {
                bytes += entry.command_bytes();
                *offset == 0 || bytes <= max_bytes
            });
        let mut entries = fitting.map(|(_, (_, entry))| entry.clone());
        match (entries.next(), entries.next()) {
            // Most messages carry one entry, which needs no allocation.
            (Some(only), None) => only.into(),
            (first, second) => first.into_iter().chain(second).chain(entries).collect(),
        }
    }

    /// Appends an entry and returns its index.
    ///
    /// The entry's term must not be lower than the last entry's. This holds because leaders append in their
    /// own, newer term, and followers copy from leaders. Only a follower that [skips the consistency
    /// check](super::CheckPrevLog::Never) can violate it.
    pub fn append(&mut self, entry: Entry) -> Index {
        let id = EntryId { index: self.last.index.next(), term: entry.term };
        let starts_term = id.term != self.last.term || id.index == Index(1);
        if starts_term || !self.parts.may_append {
            self.parts.unshare(if starts_term { Some(id) } else { None });
        }
        self.parts.tail.push(entry);
        if self.parts.tail.len() == BLOCK_SIZE {
            self.parts.seal_block();
        }
        self.last = id;
        id.index
    }

    /// Removes the entry at `from` and all that follow it (Figure 2, AppendEntries RPC, step 3).
    pub fn truncate_from(&mut self, from: Index) {
        if from > self.last_index() {
            return;
        }
        let keep = from.previous();
        self.last = EntryId { index: keep, term: self.term_at(keep).unwrap_or_default() };
        let Parts { blocks, tail, terms, may_append } = &mut *self.parts;
        let term_count = terms.partition_point(|start| start.index <= keep);
        Arc::make_mut(terms).truncate(term_count);
        *may_append = true;
        let (block, offset) = locate(keep.0);
        if let Some(entries) = blocks.get(block) {
            tail.clear();
            tail.extend_from_slice(entries);
            blocks.truncate(block);
        }
        tail.truncate(offset);
    }

    /// Returns the first index whose entry has the same term as the entry at `index`, or `None` at index 0
    /// and past the end.
    #[must_use]
    pub fn first_of_term_at(&self, index: Index) -> Option<Index> {
        if index > self.last_index() {
            return None;
        }
        self.term_start_at(index).map(|start| start.index)
    }

    /// Returns the index of the last entry with this term, if there is one.
    #[must_use]
    pub fn last_of_term(&self, term: Term) -> Option<Index> {
        let after = self.parts.terms.partition_point(|start| start.term <= term);
        self.parts.terms.get(after.checked_sub(1)?).filter(|start| start.term == term)?;
        Some(self.parts.terms.get(after).map_or(self.last_index(), |next| next.index.previous()))
    }

    /// Returns whether both logs have the same length, and the same term at each index.
    #[doc(hidden)]
    #[must_use]
    pub fn has_same_terms(&self, other: &Log) -> bool {
        self.last == other.last && self.parts.terms == other.parts.terms
    }

    /// Returns the first entry with the same term as the entry at `index`; `None` at index 0.
    fn term_start_at(&self, index: Index) -> Option<&EntryId> {
        if let Some(last) = self.parts.terms.last().filter(|last| last.index <= index) {
            return Some(last);
        }
        let term_count = self.parts.terms.partition_point(|start| start.index <= index);
        self.parts.terms.get(term_count.checked_sub(1)?)
    }
}

impl Parts {
    /// Makes this log the sole owner of its list of term starts (`terms`), so that it may append, and adds
    /// `term_start`, the first entry of a new term, if any.
    fn unshare(&mut self, term_start: Option<EntryId>) {
        let terms = Arc::make_mut(&mut self.terms);
        if let Some(start) = term_start {
            terms.push(start);
        }
        self.may_append = true;
    }

    /// Shares the term starts and full blocks (chunks of entries) of `other`, and clears the entries after
    /// the last full block.
    fn share_blocks(&mut self, other: &Parts) {
        if !Arc::ptr_eq(&self.terms, &other.terms) {
            self.terms = Arc::clone(&other.terms);
        }
        self.blocks.clone_from(&other.blocks);
        self.tail.clear();
    }

    /// Moves the last [`BLOCK_SIZE`] entries from `tail` into a new immutable block that clones can share.
    fn seal_block(&mut self) {
        self.blocks.push(self.tail.drain(..).collect());
    }
}

impl Clone for Log {
    fn clone(&self) -> Log {
        let mut log = Log::default();
        log.clone_from(self);
        log
    }

    /// Copies only the missing entries if one log is a prefix of the other and they share their blocks.
    fn clone_from(&mut self, source: &Log) {
        let mine = &mut *self.parts;
        let theirs = &*source.parts;
        if !Arc::ptr_eq(&mine.terms, &theirs.terms) || mine.blocks.len() != theirs.blocks.len() {
            mine.share_blocks(theirs);
        }
        match theirs.tail.get(mine.tail.len()..) {
            Some(new) => mine.tail.extend_from_slice(new),
            None => mine.tail.truncate(theirs.tail.len()),
        }
        mine.may_append = false;
        self.last = source.last;
    }
}

/// Compares the entries, regardless of whether they are shared.
impl PartialEq for Log {
    fn eq(&self, other: &Log) -> bool {
        let mine = &*self.parts;
        let theirs = &*other.parts;
        self.last == other.last
            && (Arc::ptr_eq(&mine.terms, &theirs.terms)
                || mine.terms == theirs.terms && mine.blocks == theirs.blocks && mine.tail == theirs.tail)
    }
}

impl Eq for Log {}

impl Hash for Log {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.last.hash(state);
        for (_, entry) in self.iter_from(Index(1)) {
            entry.hash(state);
        }
    }
}

impl fmt::Debug for Log {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter_from(Index(1))).finish()
    }
}

/// Returns the number of the block (chunk of [`BLOCK_SIZE`] entries) and the offset in it for a zero-based
/// position in the log.
fn locate(position: u64) -> (usize, usize) {
    let block_size = BLOCK_SIZE as u64;
    // A block number that does not fit in `usize` is past the end of any log.
    (usize::try_from(position / block_size).unwrap_or(usize::MAX - 1), (position % block_size) as usize)
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Log {
        let mut log = Log::default();
        for entry in entries {
            log.append(entry);
        }
        log
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(terms: &[u64]) -> Log {
        terms.iter().map(|term| Entry::noop(Term(*term))).collect()
    }

    #[test]
    fn terms_are_found_at_every_index() {
        let log = log(&[1, 1, 4, 4, 4, 6]);
        let terms: Vec<u64> = (0..=6).filter_map(|index| Some(log.term_at(Index(index))?.0)).collect();
        assert_eq!(terms, [0, 1, 1, 4, 4, 4, 6]);
        assert_eq!(log.term_at(Index(7)), None);
        assert_eq!(log.first_of_term_at(Index(5)), Some(Index(3)));
        assert_eq!(log.first_of_term_at(Index(0)), None);
        assert_eq!(log.last_of_term(Term(4)), Some(Index(5)));
        assert_eq!(log.last_of_term(Term(6)), Some(Index(6)));
        assert_eq!(log.last_of_term(Term(5)), None);
    }

    fn long(length: u64) -> Log {
        (1..=length).map(|index| Entry::noop(Term(1 + index / 100))).collect()
    }

    #[test]
    fn a_truncated_log_equals_one_that_was_never_longer() {
        for length in [0, 1, 63, 64, 65, 128, 1023, 1024, 1025, 4100] {
            for kept in [0, 1, 63, 64, 65, 1023, 1024, 1025] {
                let mut log = long(length);
                let shared = log.clone();
                log.truncate_from(Index(kept + 1));
                assert_eq!(log, long(kept.min(length)), "{length} cut to {kept}");
                assert_eq!(shared, long(length), "truncation must not affect a clone");
                (kept..length).for_each(|_| _ = log.append(Entry::noop(Term(777))));
                assert_eq!(shared, long(length), "later appends must not affect a clone");
            }
        }
    }

    #[test]
    fn every_entry_is_found_and_none_beyond() {
        let log = long(9000);
        for index in [1, 64, 65, 4096, 4097, 9000].map(Index) {
            let entry = Entry::noop(Term(1 + index.0 / 100));
            assert_eq!(log.get(index), Some(&entry));
            assert_eq!(log.iter_from(index).next(), Some((index, &entry)));
            assert_eq!(log.iter_from(index).count() as u64, 9001 - index.0);
        }
        for index in [9001, 9025, 10_000, u64::MAX].map(Index) {
            assert_eq!(log.get(index), None);
            assert_eq!(log.iter_from(index).count(), 0);
        }
        assert_eq!(log.get(Index::ZERO), None);
    }

    #[test]
    fn clone_from_shares_entries_until_the_logs_diverge() {
        let mut log = long(1000);
        let mut follower = log.clone();
        log.append(Entry::noop(Term(11)));
        log.append(Entry::noop(Term(11)));
        follower.clone_from(&log);
        // The logs share `terms` until the copy appends an entry of its own.
        log.append(Entry::noop(Term(11)));
        assert!(Arc::ptr_eq(&log.parts.terms, &follower.parts.terms));
        follower.append(Entry::command(Term(11), *b"another"));
        assert!(!Arc::ptr_eq(&log.parts.terms, &follower.parts.terms));
        assert_ne!(follower, log);
        follower.clone_from(&log);
        assert_eq!(follower.iter_from(Index(1)).last(), Some((Index(1003), &Entry::noop(Term(11)))));
    }

    #[test]
    fn a_batch_is_bounded_by_entries_and_bytes_but_never_empty() {
        let log: Log = (0..5).map(|_| Entry::command(Term(1), vec![0; 100])).collect();
        assert_eq!(log.batch(Index(2), 10, 1000).len(), 4);
        assert_eq!(log.batch(Index(1), 2, 1000).len(), 2);
        assert_eq!(log.batch(Index(1), 10, 250).len(), 2);
        assert_eq!(log.batch(Index(1), 10, 1).len(), 1);
        assert_eq!(log.batch(Index(6), 10, 1000).len(), 0);
    }
}

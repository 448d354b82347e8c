//! Repairs or wipes a corrupt disk.

use super::key::{Key, STATE, block_of, sorted_keys};
use super::recovery::read_log;
use super::state::State;
use super::storage::{Change, Storage};
use super::write::changes;
use raftglass_raft::{Durable, Log, Write};

/// A plan that makes a corrupt disk recoverable again.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Repair {
    /// The state after the repair: the same term and vote, and the longest intact prefix of the log.
    pub durable: Durable,
    /// Number of entries discarded. If the server had acknowledged them, a committed entry may be lost
    /// (§5.4), because the cluster has one copy fewer than it relies on.
    pub lost: u64,
    /// The changes that perform the repair, to be applied in order.
    pub changes: Vec<Change>,
}

/// Plans a repair that keeps the longest intact prefix of the log, without modifying `storage`. Returns
/// `None` if the term and vote are unreadable, in which case only [`wipe`] remains.
#[must_use]
pub fn repair<S: Storage + ?Sized>(storage: &S) -> Option<Repair> {
    let text = storage.get(STATE)?;
    let state = State::parse(&text).ok()?;
    let mut log = Log::default();
    // On an error, `log` holds the intact prefix.
    let _ = read_log(storage, &state, &mut log);
    let kept = log.last_index();
    let write = Write { term: state.term, vote: state.vote, log, changed_from: kept.next() };
    let mut operations = changes(storage, &write);
    operations.retain(|change| matches!(change, Change::Set { .. }));
    operations.extend(removals(storage, |key| match key {
        Key::State => false,
        Key::Block(start) => *start >= block_of(kept),
        Key::Foreign(_) => true,
    }));
    let durable = Durable::recovered(write.term, write.vote, write.log);
    Some(Repair { durable, lost: state.last.index.0.saturating_sub(kept.0), changes: operations })
}

/// Returns the changes that remove every key from `storage`, so that it counts as a new disk.
///
/// This can violate safety: a server that starts from a wiped disk has lost its term and vote, so it may vote
/// twice in one term, which can then have two leaders (§5.2).
#[must_use]
pub fn wipe<S: Storage + ?Sized>(storage: &S) -> Vec<Change> {
    removals(storage, |_| true)
}

fn removals<S: Storage + ?Sized>(storage: &S, should_remove: impl Fn(&Key) -> bool) -> Vec<Change> {
    let last_first = sorted_keys(&storage.keys()).into_iter().rev();
    last_first.filter(should_remove).map(|key| Change::Remove { key: key.name() }).collect()
}

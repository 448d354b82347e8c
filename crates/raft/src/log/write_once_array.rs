//! A fixed array of write-once slots that several lists share.

use std::sync::{Arc, OnceLock};

/// Initial number of slots in the array behind a log's list of blocks. It is small because many logs stay
/// short.
const INITIAL_CAPACITY: usize = 8;

/// A shared array of write-once slots, filled in order. Lists with a common prefix share one array: the first
/// list to append fills the next slot, and the others do not read it because they are shorter.
pub(super) struct Slots<T>(Arc<[OnceLock<T>]>);

impl<T: Clone + PartialEq> Slots<T> {
    /// Stores `element` at `index`. Returns it as the error if the slot does not exist or holds a different
    /// value.
    pub(super) fn put(&self, index: usize, element: T) -> Result<(), T> {
        let Some(slot) = self.0.get(index) else { return Err(element) };
        match slot.set(element) {
            Err(element) if slot.get() != Some(&element) => Err(element),
            _ => Ok(()),
        }
    }

    /// Returns a new array with the first `count` elements of this one, followed by `next`.
    #[cold]
    pub(super) fn copy(&self, count: usize, next: T) -> Slots<T> {
        let size = (count + 1).next_power_of_two().max(INITIAL_CAPACITY);
        let mut elements = self.iter_from(0).take(count).cloned().chain([next]);
        Slots((0..size).map(|_| elements.next().map_or_else(OnceLock::new, OnceLock::from)).collect())
    }
}

impl<T> Slots<T> {
    pub(super) fn get(&self, index: usize) -> Option<&T> {
        self.0.get(index)?.get()
    }

    /// Returns the elements from `index` up to the first empty slot.
    pub(super) fn iter_from(&self, index: usize) -> impl Iterator<Item = &T> {
        self.0.get(index..).unwrap_or_default().iter().map_while(OnceLock::get)
    }

    /// Returns whether both values share the same array.
    pub(super) fn ptr_eq(&self, other: &Slots<T>) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Clone for Slots<T> {
    fn clone(&self) -> Slots<T> {
        Slots(Arc::clone(&self.0))
    }
}

impl<T> Default for Slots<T> {
    fn default() -> Slots<T> {
        Slots(Arc::default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_filled_slot_rejects_a_different_value() {
        let slots = Slots::default().copy(0, 'a');
        assert_eq!((slots.put(1, 'b'), slots.put(1, 'b'), slots.put(1, 'c')), (Ok(()), Ok(()), Err('c')));
        assert_eq!(slots.put(INITIAL_CAPACITY, 'd'), Err('d'), "the slot does not exist");
        assert_eq!(Vec::from_iter(slots.iter_from(0)), [&'a', &'b']);
    }
}

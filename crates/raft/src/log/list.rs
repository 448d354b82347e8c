//! A list whose clones share their elements, also after they have diverged.

use super::flat_list::FlatList;
use std::mem;

/// Number of elements in a chunk.
const CHUNK_SIZE: usize = 64;

/// A list in two levels, so that a clone that diverges copies one chunk instead of all elements.
#[derive(PartialEq)]
pub(super) struct List<T> {
    /// The full chunks.
    chunks: FlatList<FlatList<T>>,
    /// The elements after the last full chunk.
    tail: FlatList<T>,
}

impl<T: Clone + PartialEq> List<T> {
    pub(super) fn push(&mut self, element: T) {
        self.tail.push(element);
        if self.tail.len() == CHUNK_SIZE {
            self.chunks.push(mem::take(&mut self.tail));
        }
    }
}

impl<T> List<T> {
    pub(super) fn len(&self) -> usize {
        self.chunks.len() * CHUNK_SIZE + self.tail.len()
    }

    pub(super) fn get(&self, position: usize) -> Option<&T> {
        let number = position / CHUNK_SIZE;
        let chunk = if number == self.chunks.len() { &self.tail } else { self.chunks.get(number)? };
        chunk.get(position % CHUNK_SIZE)
    }

    pub(super) fn last(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Returns the number of leading elements that satisfy `predicate`, by binary search.
    pub(super) fn partition_point(&self, predicate: impl Fn(&T) -> bool) -> usize {
        let holds = |position| self.get(position).is_some_and(&predicate);
        let mut start = 0;
        let mut size = self.len();
        while size > 1 {
            let half = size / 2;
            if holds(start + half) {
                start += half;
            }
            size -= half;
        }
        start + usize::from(holds(start))
    }

    /// Keeps the first `length` elements.
    pub(super) fn truncate(&mut self, length: usize) {
        if length >= self.len() {
            return;
        }
        if let Some(chunk) = self.chunks.get(length / CHUNK_SIZE) {
            self.tail = chunk.clone();
            self.chunks.truncate(length / CHUNK_SIZE);
        }
        self.tail.truncate(length % CHUNK_SIZE);
    }
}

impl<T> Clone for List<T> {
    fn clone(&self) -> List<T> {
        List { chunks: self.chunks.clone(), tail: self.tail.clone() }
    }

    fn clone_from(&mut self, source: &List<T>) {
        self.chunks.clone_from(&source.chunks);
        self.tail.clone_from(&source.tail);
    }
}

impl<T> Default for List<T> {
    fn default() -> List<T> {
        List { chunks: FlatList::default(), tail: FlatList::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LENGTHS: [usize; 8] = [0, 1, 63, 64, 65, 128, 200, 600];

    fn list(length: usize) -> List<usize> {
        let mut list = List::default();
        (0..length).for_each(|number| list.push(number));
        list
    }

    fn numbers(list: &List<usize>) -> Vec<usize> {
        (0..).map_while(|position| list.get(position).copied()).collect()
    }

    #[test]
    fn a_clone_is_truncated_and_extended_independently() {
        for length in LENGTHS {
            for kept in LENGTHS {
                let whole = list(length);
                let mut other = whole.clone();
                other.truncate(kept);
                assert!(other == list(kept.min(length)), "{length} cut to {kept}");
                (1000..1100).for_each(|number| other.push(number));
                assert_eq!(numbers(&other), Vec::from_iter((0..kept.min(length)).chain(1000..1100)));
                assert_eq!(numbers(&whole), Vec::from_iter(0..length));
                assert_eq!((whole.len(), whole.last().copied()), (length, length.checked_sub(1)));
            }
        }
    }

    #[test]
    fn finds_every_partition_point() {
        for length in LENGTHS {
            let list = list(length);
            for bound in 0..length + 2 {
                assert_eq!(list.partition_point(|number| *number < bound), bound.min(length));
            }
        }
    }
}

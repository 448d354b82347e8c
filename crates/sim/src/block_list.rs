//! An append-only list stored in shared blocks, which can be cloned in constant time.

use std::mem;
use std::sync::Arc;

/// Append-only list stored in fixed-size blocks (chunks), which its clones share.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct BlockList<T> {
    /// Completed chunks of `BLOCK_LEN` elements each. A clone copies this vector of references when it fills
    /// a further chunk.
    full: Arc<Vec<Arc<Vec<T>>>>,
    /// Elements of the last, incomplete chunk.
    tail: Arc<Vec<T>>,
}

impl<T> Default for BlockList<T> {
    fn default() -> BlockList<T> {
        BlockList { full: Arc::default(), tail: Arc::default() }
    }
}

impl<T> BlockList<T> {
    const BLOCK_LEN: usize = 64;

    pub(super) fn len(&self) -> usize {
        self.full.len() * Self::BLOCK_LEN + self.tail.len()
    }

    pub(super) fn get(&self, index: usize) -> Option<&T> {
        match self.full.get(index / Self::BLOCK_LEN) {
            Some(block) => block.get(index % Self::BLOCK_LEN),
            None => self.tail.get(index.checked_sub(self.full.len() * Self::BLOCK_LEN)?),
        }
    }

    pub(super) fn last(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }
}

impl<T: Clone> BlockList<T> {
    /// Returns a list of the first `count` elements (all if there are fewer), which shares storage with this
    /// one.
    pub(super) fn prefix(&self, count: usize) -> BlockList<T> {
        if count >= self.len() {
            return self.clone();
        }
        let (full, rest) = (count / Self::BLOCK_LEN, count % Self::BLOCK_LEN);
        let tail = self.full.get(full).unwrap_or(&self.tail);
        BlockList { full: Arc::new(self.full[..full].to_vec()), tail: Arc::new(tail[..rest].to_vec()) }
    }

    pub(super) fn push(&mut self, element: T) {
        Arc::make_mut(&mut self.tail).push(element);
        if self.tail.len() == Self::BLOCK_LEN {
            Arc::make_mut(&mut self.full).push(mem::take(&mut self.tail));
        }
    }
}

impl<T: PartialEq> BlockList<T> {
    /// Returns the first index at which the two lists differ or only one has an element, or `None` if they
    /// are equal. Shared storage is skipped without comparison.
    pub(super) fn first_difference(&self, other: &BlockList<T>) -> Option<usize> {
        let blocks = self.full.iter().zip(other.full.iter());
        let shared = blocks.take_while(|(one, other)| Arc::ptr_eq(one, other)).count() * Self::BLOCK_LEN;
        let longest = self.len().max(other.len());
        (shared..longest).find(|index| self.get(*index) != other.get(*index))
    }
}

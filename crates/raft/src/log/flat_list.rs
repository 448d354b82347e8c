//! An append-only list in one array, which its clones share until they diverge.

use super::write_once_array::Slots;

/// A list whose clones share one array of [`Slots`]. Appending copies nothing, even while the list is shared,
/// unless another clone has appended a different element or the array is full.
pub(super) struct FlatList<T> {
    slots: Slots<T>,
    length: usize,
}

impl<T: Clone + PartialEq> FlatList<T> {
    pub(super) fn push(&mut self, element: T) {
        if let Err(element) = self.slots.put(self.length, element) {
            self.slots = self.slots.copy(self.length, element);
        }
        self.length += 1;
    }
}

impl<T> FlatList<T> {
    pub(super) fn len(&self) -> usize {
        self.length
    }

    pub(super) fn get(&self, position: usize) -> Option<&T> {
        if position < self.length { self.slots.get(position) } else { None }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &T> {
        self.slots.iter_from(0).take(self.length)
    }

    /// Keeps the first `length` elements.
    pub(super) fn truncate(&mut self, length: usize) {
        if length == 0 {
            *self = FlatList::default();
        }
        self.length = self.length.min(length);
    }
}

impl<T> Clone for FlatList<T> {
    fn clone(&self) -> FlatList<T> {
        FlatList { slots: self.slots.clone(), length: self.length }
    }

    fn clone_from(&mut self, source: &FlatList<T>) {
        if !self.slots.ptr_eq(&source.slots) {
            self.slots = source.slots.clone();
        }
        self.length = source.length;
    }
}

impl<T> Default for FlatList<T> {
    fn default() -> FlatList<T> {
        FlatList { slots: Slots::default(), length: 0 }
    }
}

impl<T: PartialEq> PartialEq for FlatList<T> {
    fn eq(&self, other: &FlatList<T>) -> bool {
        self.length == other.length && (self.slots.ptr_eq(&other.slots) || self.iter().eq(other.iter()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(numbers: impl IntoIterator<Item = u64>) -> FlatList<u64> {
        let mut list = FlatList::default();
        numbers.into_iter().for_each(|number| list.push(number));
        list
    }

    fn numbers(list: &FlatList<u64>) -> Vec<u64> {
        list.iter().copied().collect()
    }

    #[test]
    fn diverging_clones_are_independent() {
        for shared in [0, 1, 63, 64, 65, 200] {
            let mut one = list(0..shared);
            let mut other = one.clone();
            let before = one.clone();
            one.push(1000);
            other.push(2000);
            other.push(2001);
            assert_eq!(numbers(&before), Vec::from_iter(0..shared));
            assert_eq!(numbers(&one), Vec::from_iter((0..shared).chain([1000])));
            assert_eq!(numbers(&other), Vec::from_iter((0..shared).chain([2000, 2001])));
        }
    }

    #[test]
    fn clones_that_append_the_same_element_keep_sharing() {
        let mut one = list(0..5);
        let mut other = one.clone();
        one.push(5);
        other.push(5);
        assert!(one.slots.ptr_eq(&other.slots));
        assert!(one == other);
    }

    #[test]
    fn truncated_elements_do_not_reappear() {
        let mut cut = list(0..10);
        let whole = cut.clone();
        cut.truncate(4);
        assert!(cut == list(0..4));
        assert_eq!(cut.get(4), None);
        cut.push(77);
        assert_eq!(numbers(&cut), [0, 1, 2, 3, 77]);
        assert!(whole == list(0..10));
    }
}

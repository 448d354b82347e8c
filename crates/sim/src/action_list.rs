//! The append-only list of the actions applied in a run.

use super::block_list::BlockList;
use super::place::Placed;
use std::iter;

/// Append-only list of the actions of a run, in order. Cloning is cheap, because clones share their storage.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Actions(BlockList<Placed>);

impl Actions {
    /// Returns the number of actions.
    #[must_use]
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns `true` if the list contains no actions.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the action at the zero-based index `number`, or `None` if it is out of range.
    #[must_use]
    pub fn get(&self, number: usize) -> Option<&Placed> {
        self.0.get(number)
    }

    /// Returns the last action, or `None` if the list is empty.
    #[must_use]
    pub fn last(&self) -> Option<&Placed> {
        self.0.last()
    }

    /// Returns an iterator over all actions, in order.
    pub fn iter(&self) -> impl Iterator<Item = &Placed> {
        self.iter_from(0)
    }

    /// Returns an iterator over the actions, starting at the zero-based index `first`.
    pub fn iter_from(&self, first: usize) -> impl Iterator<Item = &Placed> {
        let mut numbers = first..self.len();
        iter::from_fn(move || self.get(numbers.next()?))
    }

    /// Returns the first index at which the two lists differ or only one has an action, or `None` if they are
    /// equal. Shared storage is skipped without comparison.
    #[must_use]
    pub fn first_difference(&self, other: &Actions) -> Option<usize> {
        self.0.first_difference(&other.0)
    }

    /// Returns a list of the first `count` actions, or of all if there are fewer.
    #[must_use]
    pub fn first(&self, count: usize) -> Actions {
        Actions(self.0.prefix(count))
    }

    #[doc(hidden)]
    pub fn push(&mut self, placed: Placed) {
        self.0.push(placed);
    }
}

impl FromIterator<Placed> for Actions {
    fn from_iter<I: IntoIterator<Item = Placed>>(actions: I) -> Actions {
        let mut all = Actions::default();
        actions.into_iter().for_each(|placed| all.push(placed));
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Micros};

    fn placed(number: u64) -> Placed {
        Placed { at: Micros(number), after: number, action: Action::ReloadAll }
    }

    #[test]
    fn keeps_order_and_clones_are_independent() {
        for length in [0, 1, 63, 64, 65, 127, 128, 200] {
            let actions: Actions = (0..length).map(placed).collect();
            let mut longer = actions.clone();
            longer.push(placed(length));
            assert_eq!(actions.len() as u64, length);
            assert!(actions.iter().cloned().eq((0..length).map(placed)));
            assert!(actions.iter_from(64).cloned().eq((64..length).map(placed)));
            assert_eq!(actions.last().cloned(), length.checked_sub(1).map(placed));
            assert_eq!(longer.last(), Some(&placed(length)));
            assert_eq!(longer.get(actions.len() + 1), None);
            for count in [0, 1, 63, 64, 65, 200, 300] {
                assert_eq!(actions.first(count), (0..length.min(count as u64)).map(placed).collect());
            }
        }
    }
}

//! Numbers the distinct parts of a picture.

use std::collections::BTreeMap;

/// Numbers distinct values from 0, in order of first appearance. A lookup takes logarithmic time.
#[derive(Default)]
pub struct Interner<T>(BTreeMap<T, usize>);

impl<T: Ord> Interner<T> {
    /// Returns the number of `value`, and assigns the next one if it is new.
    pub fn intern(&mut self, value: T) -> usize {
        let next = self.0.len();
        *self.0.entry(value).or_insert(next)
    }

    /// Returns the values in the order of their numbers.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        let mut values = vec![None; self.0.len()];
        for (value, number) in &self.0 {
            values[*number] = Some(value);
        }
        values.into_iter().flatten()
    }
}

//! A log of the input that the parser expected at each position of a line, used for completion and
//! correction.

use super::line_error::Expected;
use std::cell::RefCell;
use std::ops::Range;

/// Word positions and expected input, recorded while a script line is parsed, for autocompletion and
/// correction.
#[derive(Default)]
pub(crate) struct ParseLog {
    /// Byte offsets at which words start.
    pub(super) word_starts: RefCell<Vec<usize>>,
    /// The input that would have been accepted, with its byte offset.
    pub(super) expectations: RefCell<Vec<(usize, Expected)>>,
    /// Byte ranges of durations without a unit.
    pub(super) unitless: RefCell<Vec<Range<usize>>>,
}

impl ParseLog {
    /// Returns the byte ranges of durations without a unit.
    pub(crate) fn unitless(&self) -> Vec<Range<usize>> {
        self.unitless.borrow().clone()
    }

    /// Returns the last word offset that satisfies `predicate`, or 0 if there is none.
    pub(crate) fn last_word_start(&self, predicate: impl Fn(usize) -> bool) -> usize {
        self.word_starts.borrow().iter().copied().filter(|at| predicate(*at)).max().unwrap_or(0)
    }

    /// Returns the input expected at byte `offset`, without duplicates, in the order in which the parser
    /// tried it.
    pub(crate) fn expected_at(&self, offset: usize) -> Vec<Expected> {
        let mut alternatives = Vec::new();
        for (at, expected) in self.expectations.borrow().iter() {
            if *at == offset && !alternatives.contains(expected) {
                alternatives.push(*expected);
            }
        }
        alternatives
    }
}

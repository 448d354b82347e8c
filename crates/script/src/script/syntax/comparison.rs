//! Numeric comparisons in conditions, such as `= 3` and `>= 3`.

use super::line_error::{Expected, LineError};
use super::reader::Reader;
use std::fmt;

/// A comparison against a constant, such as `>= 3`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Comparison {
    /// The comparison operator.
    pub operator: Operator,
    /// The right-hand operand.
    pub number: u64,
}

/// A comparison operator.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Operator {
    /// `=`, which may be omitted.
    Equal,
    /// `!=`
    Unequal,
    /// `<`
    Less,
    /// `<=`
    AtMost,
    /// `>`
    More,
    /// `>=`
    AtLeast,
}

const OPERATORS: [(Operator, &str); 6] = [
    (Operator::Equal, "="),
    (Operator::Unequal, "!="),
    (Operator::Less, "<"),
    (Operator::AtMost, "<="),
    (Operator::More, ">"),
    (Operator::AtLeast, ">="),
];

impl Comparison {
    /// Creates the comparison `= number`.
    #[must_use]
    pub fn exactly(number: u64) -> Comparison {
        Comparison { operator: Operator::Equal, number }
    }

    /// Returns whether `actual` satisfies the comparison.
    #[must_use]
    pub fn holds(self, actual: u64) -> bool {
        match self.operator {
            Operator::Equal => actual == self.number,
            Operator::Unequal => actual != self.number,
            Operator::Less => actual < self.number,
            Operator::AtMost => actual <= self.number,
            Operator::More => actual > self.number,
            Operator::AtLeast => actual >= self.number,
        }
    }

    /// Returns the inclusive upper bound of the comparison, or `None` if it is unbounded or unsatisfiable.
    pub(crate) fn upper_bound(self) -> Option<u64> {
        match self.operator {
            Operator::Equal | Operator::AtMost => Some(self.number),
            Operator::Less => self.number.checked_sub(1),
            Operator::Unequal | Operator::More | Operator::AtLeast => None,
        }
    }

    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Comparison, LineError> {
        let word = reader.peek();
        let named = OPERATORS.iter().find(|(_, text)| *text == word.text);
        let operator = match named {
            Some((operator, _)) => {
                reader.word();
                *operator
            }
            None if word.text.starts_with(|first: char| first.is_ascii_digit()) => Operator::Equal,
            None => return Err(reader.error(word, Expected::Comparison)),
        };
        Ok(Comparison { operator, number: reader.number("", u64::MAX)? })
    }
}

impl fmt::Display for Comparison {
    /// Writes the operator and the number, as in `>= 3`, or only the number for `=`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let named = OPERATORS.iter().find(|(operator, _)| *operator == self.operator);
        match named {
            None | Some((Operator::Equal, _)) => write!(f, "{}", self.number),
            Some((_, text)) => write!(f, "{text} {}", self.number),
        }
    }
}

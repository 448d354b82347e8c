//! Virtual time, in integer microseconds so that results are identical on every target.

use std::fmt;

/// An instant or a duration of virtual time, in microseconds. A run starts at 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Micros(pub u64);

impl Micros {
    /// The start of a run, or a duration of zero.
    pub const ZERO: Micros = Micros(0);

    /// Converts milliseconds to microseconds, saturating on overflow.
    #[must_use]
    pub const fn from_millis(millis: u64) -> Micros {
        Micros(millis.saturating_mul(1000))
    }

    /// Returns `self + length`, saturating on overflow.
    #[must_use]
    pub const fn plus(self, length: Micros) -> Micros {
        Micros(self.0.saturating_add(length.0))
    }

    /// Returns the time elapsed since `earlier`, or zero if `earlier` is later than `self`.
    #[must_use]
    pub const fn since(self, earlier: Micros) -> Micros {
        Micros(self.0.saturating_sub(earlier.0))
    }
}

impl fmt::Display for Micros {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} µs", self.0)
    }
}

/// An inclusive range of durations, from which values are drawn uniformly.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Span {
    /// Minimum duration, inclusive.
    pub min: Micros,
    /// Maximum duration, inclusive. Must be at least `min`.
    pub max: Micros,
}

impl Span {
    /// Creates a range from `min` to `max` milliseconds.
    #[must_use]
    pub const fn millis(min: u64, max: u64) -> Span {
        Span { min: Micros::from_millis(min), max: Micros::from_millis(max) }
    }

    /// The range that contains only a duration of zero.
    pub const NONE: Span = Span::always(Micros::ZERO);

    /// Returns the sum of two ranges, adding their minimums and their maximums.
    #[must_use]
    pub const fn plus(self, extra: Span) -> Span {
        Span { min: self.min.plus(extra.min), max: self.max.plus(extra.max) }
    }

    /// Creates a range that contains only `length`.
    #[must_use]
    pub const fn always(length: Micros) -> Span {
        Span { min: length, max: length }
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} to {}", self.min, self.max)
    }
}

//! Tests that the work of drawing a picture grows linearly with its messages and frames.

use super::animation::simplify_curve;
use super::interner::Interner;
use proptest::prelude::*;
use std::cell::Cell;
use std::cmp::Ordering;

thread_local! {
    /// Number of times that this thread has compared or converted a [`Counted`].
    static READS: Cell<u32> = const { Cell::new(0) };
}

#[derive(Clone, Copy, Default, Eq)]
struct Counted(u32);

impl Counted {
    fn read(self) -> u32 {
        READS.set(READS.get() + 1);
        self.0
    }
}

impl From<Counted> for f64 {
    fn from(value: Counted) -> f64 {
        value.read().into()
    }
}

impl Ord for Counted {
    fn cmp(&self, other: &Counted) -> Ordering {
        self.read().cmp(&other.0)
    }
}

impl PartialOrd for Counted {
    fn partial_cmp(&self, other: &Counted) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Counted {
    fn eq(&self, other: &Counted) -> bool {
        self.cmp(other).is_eq()
    }
}

/// Asserts that `work` reads four times as many values at most six times as often.
fn assert_linear(work: impl Fn(&[Counted])) {
    let [small, large] = [500, 2_000].map(|length| {
        READS.set(0);
        work(&(0..length).map(Counted).collect::<Vec<_>>());
        READS.get()
    });
    assert!((2 * small..=6 * small).contains(&large), "{small} reads, then {large} reads");
}

#[test]
fn numbering_parts_costs_linearly() {
    assert_linear(|values| {
        let mut interner = Interner::default();
        for _ in 0..2 {
            assert!(values.iter().rev().map(|value| interner.intern(*value)).eq(0..values.len()));
        }
        assert!(interner.values().eq(values.iter().rev()));
    });
}

#[test]
fn simplifying_a_curve_costs_linearly() {
    assert_linear(|values| assert_eq!(simplify_curve(values, 0.002), [0, values.len() - 1]));
}

proptest! {
    /// Integer values often lie exactly at the tolerance.
    #[test]
    fn each_segment_ends_before_the_first_point_that_does_not_fit(
        values in prop::collection::vec((0..12u8).prop_map(f64::from), 2..60),
    ) {
        let fits = |from: usize, to: usize| {
            let slope = (values[to] - values[from]) / (to - from) as f64;
            (from + 1..to).all(|at| (values[from] + slope * (at - from) as f64 - values[at]).abs() <= 4.0)
        };
        for segment in simplify_curve(&values, 4.0).windows(2) {
            let misfit = (segment[0] + 1..values.len()).find(|to| !fits(segment[0], *to));
            prop_assert_eq!(segment[1], misfit.unwrap_or(values.len()) - 1);
        }
    }
}

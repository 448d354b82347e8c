//! Virtual scrolling: which rows of a long list, or columns of a wide one, are rendered.

use std::ops::Range;

/// The rendered rows, and the heights of the spacers above and below them in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct VisibleRows {
    pub first: usize,
    pub count: usize,
    pub above: f64,
    pub below: f64,
}

/// The heights of a list's rows.
#[derive(Clone, Debug)]
pub struct Rows {
    /// Of the first rows; all others have the height `usual`.
    heights: Vec<f64>,
    all: usize,
    usual: f64,
}

/// Overscan: the rows rendered above and below the viewport, so that fast scrolling shows no gap.
const MARGIN: usize = 8;

impl Rows {
    /// Rows of one fixed height, in CSS pixels.
    #[must_use]
    pub const fn alike(all: usize, height: f64) -> Rows {
        Rows { heights: Vec::new(), all, usual: height }
    }

    /// Rows with their measured heights. Unmeasured ones get the average, or `usual` if none is measured.
    #[must_use]
    pub fn new(heights: impl Iterator<Item = Option<f64>>, usual: f64) -> Rows {
        let heights: Vec<Option<f64>> = heights.collect();
        let seen = || heights.iter().flatten();
        let count = seen().count();
        let usual = if count > 0 { seen().sum::<f64>() / count as f64 } else { usual };
        let all = heights.len();
        Rows { heights: heights.into_iter().map(|height| height.unwrap_or(usual)).collect(), all, usual }
    }

    /// The offset of a row from the top of the list.
    #[must_use]
    pub fn top(&self, row: usize) -> f64 {
        let row = row.min(self.all);
        let known = &self.heights[..row.min(self.heights.len())];
        known.iter().sum::<f64>() + (row - known.len()) as f64 * self.usual
    }

    /// The rows that are at least partly between two offsets.
    #[must_use]
    pub fn between(&self, top: f64, bottom: f64) -> Range<usize> {
        self.row_at(top)..(self.row_at(bottom) + 1).min(self.all)
    }

    /// The first row that ends below this height; the number of rows if none does.
    #[must_use]
    pub fn row_at(&self, height: f64) -> usize {
        let (mut first, mut end) = (0, self.all);
        while first < end {
            let middle = first.midpoint(end);
            if self.top(middle + 1) > height { end = middle } else { first = middle + 1 }
        }
        first
    }

    /// The rows to render at a scroll position, in a viewport of this height.
    #[must_use]
    pub fn in_sight(&self, scrolled: f64, height: f64) -> VisibleRows {
        let seen = self.between(scrolled, scrolled + height);
        let (first, end) = (seen.start.saturating_sub(MARGIN), (seen.end + MARGIN).min(self.all));
        VisibleRows {
            first,
            count: end - first,
            above: self.top(first),
            below: self.top(self.all) - self.top(end),
        }
    }

    /// The scroll position that puts a row a third from the viewport's top; `None` if it is already visible.
    #[must_use]
    pub fn towards(&self, row: usize, scrolled: f64, height: f64) -> Option<f64> {
        let (top, bottom) = (self.top(row), self.top(row + 1));
        let seen = top >= scrolled && bottom <= scrolled + height;
        (!seen).then(|| (top - height / 3.0).max(0.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_in_sight_is_made_and_the_rest_keeps_its_room() {
        let heights = |row: usize| if row.is_multiple_of(3) { Some(60.0) } else { Some(24.0) };
        for all in [0, 1, 7, 1_500] {
            let alike = Rows::alike(all * 100, 20.0);
            for rows in [Rows::new((0..all).map(heights), 30.0), alike] {
                let whole = rows.top(usize::MAX);
                for scrolled in [0.0, 13.0, 500.0, 20_000.0, whole] {
                    let sight = rows.in_sight(scrolled, 300.0);
                    let made = rows.top(sight.first + sight.count) - rows.top(sight.first);
                    assert!((sight.above + made + sight.below - whole).abs() < 0.01);
                    assert!(sight.count <= 34, "{} rows are made", sight.count);
                    assert!(sight.above <= scrolled || all == 0);
                    assert!(sight.above + made >= (scrolled + 300.0).min(whole) - 0.01);
                }
            }
        }
    }

    #[test]
    fn what_was_not_seen_is_as_high_as_what_was() {
        let rows = Rows::new([Some(20.0), None, Some(40.0), None].into_iter(), 99.0);
        assert_eq!(rows.top(4), 120.0);
        assert_eq!(Rows::new([None, None].into_iter(), 24.0).top(2), 48.0);
    }

    #[test]
    fn a_row_out_of_sight_is_scrolled_to() {
        let rows = Rows::alike(100, 20.0);
        assert_eq!(rows.towards(3, 0.0, 300.0), None);
        let there = rows.towards(50, 0.0, 300.0).expect("it is out of sight");
        assert_eq!(rows.towards(50, there, 300.0), None);
        assert_eq!(rows.towards(0, 500.0, 300.0), Some(0.0));
    }
}

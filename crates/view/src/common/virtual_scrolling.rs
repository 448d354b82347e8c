//! Virtual scrolling: selects the rows of a long list, or the columns of a wide one, to render.

use std::ops::Range;

/// The rendered rows, and the heights of the spacers above and below them in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct VisibleRows {
    pub first: usize,
    pub count: usize,
    pub above: f64,
    pub below: f64,
}

/// The heights of a list's rows in CSS pixels, for virtual scrolling.
#[derive(Clone, Debug)]
pub struct Rows {
    /// Heights of the first rows, in CSS pixels. All others have `default_height`.
    heights: Vec<f64>,
    count: usize,
    default_height: f64,
}

/// Overscan: the rows rendered above and below the viewport, so that fast scrolling shows no gap.
const OVERSCAN: usize = 8;

impl Rows {
    /// Creates `count` rows of one fixed height, in CSS pixels.
    #[must_use]
    pub const fn alike(count: usize, height: f64) -> Rows {
        Rows { heights: Vec::new(), count, default_height: height }
    }

    /// Creates rows from their measured heights. Unmeasured rows get the average height, or `default_height`
    /// if no row is measured.
    #[must_use]
    pub fn new(heights: impl Iterator<Item = Option<f64>>, default_height: f64) -> Rows {
        let heights: Vec<Option<f64>> = heights.collect();
        let measured = || heights.iter().flatten();
        let measured_count = measured().count();
        let default_height =
            if measured_count > 0 { measured().sum::<f64>() / measured_count as f64 } else { default_height };
        let count = heights.len();
        Rows {
            heights: heights.into_iter().map(|height| height.unwrap_or(default_height)).collect(),
            count,
            default_height,
        }
    }

    /// Returns the offset of a row from the top of the list, in CSS pixels.
    #[must_use]
    pub fn top(&self, row: usize) -> f64 {
        let row = row.min(self.count);
        let known = &self.heights[..row.min(self.heights.len())];
        known.iter().sum::<f64>() + (row - known.len()) as f64 * self.default_height
    }

    /// Returns the rows that lie at least partly between two offsets, in CSS pixels from the top of the list.
    #[must_use]
    pub fn between(&self, top: f64, bottom: f64) -> Range<usize> {
        self.row_at(top)..(self.row_at(bottom) + 1).min(self.count)
    }

    /// Returns the row at the offset `height`, in CSS pixels from the top of the list, or the number of rows
    /// if the list ends above it.
    #[must_use]
    pub fn row_at(&self, height: f64) -> usize {
        let (mut first, mut end) = (0, self.count);
        while first < end {
            let middle = first.midpoint(end);
            if self.top(middle + 1) > height { end = middle } else { first = middle + 1 }
        }
        first
    }

    /// Returns the rows to render for a scroll offset and a viewport height, both in CSS pixels.
    #[must_use]
    pub fn in_sight(&self, scroll_top: f64, height: f64) -> VisibleRows {
        let visible = self.between(scroll_top, scroll_top + height);
        let (first, end) = (visible.start.saturating_sub(OVERSCAN), (visible.end + OVERSCAN).min(self.count));
        VisibleRows {
            first,
            count: end - first,
            above: self.top(first),
            below: self.top(self.count) - self.top(end),
        }
    }

    /// Returns the scroll offset that puts a row a third of the way down the viewport, or `None` if the row
    /// is already fully visible.
    #[must_use]
    pub fn towards(&self, row: usize, scroll_top: f64, height: f64) -> Option<f64> {
        let (top, bottom) = (self.top(row), self.top(row + 1));
        let visible = top >= scroll_top && bottom <= scroll_top + height;
        (!visible).then(|| (top - height / 3.0).max(0.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renders_visible_rows_and_spacers_fill_the_rest() {
        let heights = |row: usize| if row.is_multiple_of(3) { Some(60.0) } else { Some(24.0) };
        for count in [0, 1, 7, 1_500] {
            let alike = Rows::alike(count * 100, 20.0);
            for rows in [Rows::new((0..count).map(heights), 30.0), alike] {
                let total = rows.top(usize::MAX);
                for scroll_top in [0.0, 13.0, 500.0, 20_000.0, total] {
                    let visible = rows.in_sight(scroll_top, 300.0);
                    let rendered = rows.top(visible.first + visible.count) - rows.top(visible.first);
                    assert!((visible.above + rendered + visible.below - total).abs() < 0.01);
                    assert!(visible.count <= 34, "{} rows are rendered", visible.count);
                    assert!(visible.above <= scroll_top || count == 0);
                    assert!(visible.above + rendered >= (scroll_top + 300.0).min(total) - 0.01);
                }
            }
        }
    }

    #[test]
    fn unmeasured_rows_get_the_average_height() {
        let rows = Rows::new([Some(20.0), None, Some(40.0), None].into_iter(), 99.0);
        assert_eq!(rows.top(4), 120.0);
        assert_eq!(Rows::new([None, None].into_iter(), 24.0).top(2), 48.0);
    }

    #[test]
    fn scrolls_only_to_hidden_rows() {
        let rows = Rows::alike(100, 20.0);
        assert_eq!(rows.towards(3, 0.0, 300.0), None);
        let offset = rows.towards(50, 0.0, 300.0).expect("the row is not visible");
        assert_eq!(rows.towards(50, offset, 300.0), None);
        assert_eq!(rows.towards(0, 500.0, 300.0), Some(0.0));
    }
}

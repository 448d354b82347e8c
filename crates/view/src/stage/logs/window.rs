//! Virtual scrolling of the logs: only a few dozen columns are rendered, however long the logs are.

use crate::common::virtual_scrolling::Rows;
use raftglass_raft::Index;

/// Default width of an entry's column, in CSS pixels.
pub const COLUMN: f64 = 52.0;

/// Minimum width of a log entry's column in CSS pixels, which fits one character.
const MIN_COLUMN: f64 = 16.0;

/// Returns the column width for logs that end at `last_index`, in a viewport `view` pixels wide. The width
/// `wide` fits whole commands, and `narrow` just enough to distinguish them. With `single_letters` for
/// commands, as in the paper's figures, columns shrink further to show all entries.
#[must_use]
pub fn column(view: f64, last_index: u64, (wide, narrow): (f64, f64), single_letters: bool) -> f64 {
    let available = (view / (last_index as f64 + next_column_fraction(view))).floor();
    if available >= narrow.max(COLUMN) {
        available.min(wide.max(COLUMN))
    } else if single_letters && available >= MIN_COLUMN {
        available
    } else {
        narrow
    }
}

/// Number of empty columns after the last entry, so that nextIndex has a column to point to.
const SPARE_COLUMNS: u64 = 1;

/// Returns the fraction of the first empty column that is kept visible for nextIndex. That is drawn in the column's
/// middle, unless the viewport is narrow.
fn next_column_fraction(view: f64) -> f64 {
    if view < 270.0 { 0.25 } else { 0.58 }
}

/// The largest scroll position, in CSS pixels: browsers limit it to about 17 million.
const MAX_SCROLL: f64 = 8_000_000.0;

/// The range of log columns that is visible at a scroll position.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Window {
    /// The index of the first visible column, from 1.
    pub first: u64,
    /// Number of columns that are at least partly visible.
    pub columns: u64,
    /// Width of the part of the first column that is scrolled out of view, in pixels.
    pub cut: f64,
    pub column: f64,
}

impl Window {
    /// Returns whether the column of `index` is at least partly visible.
    #[must_use]
    pub fn shows(&self, index: Index) -> bool {
        (self.first..self.first + self.columns).contains(&index.0)
    }

    /// Returns whether no whole column is in view before that of `index`. The first one may be partly out of view.
    #[must_use]
    pub fn is_leftmost(&self, index: Index) -> bool {
        index.0 <= self.first + u64::from(self.cut > 0.0)
    }

    /// Returns whether the two windows have no column in common.
    fn is_disjoint(&self, other: &Window) -> bool {
        self.first >= other.first + other.columns || other.first >= self.first + self.columns
    }
}

/// The yew keys (DOM element identities) of the log columns. A column keeps its key while it is visible.
/// After a jump to entirely different columns the keys are reused, since new DOM elements cost far more.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct ColumnKeys {
    window: Window,
    /// The log index whose key is 0, modulo 2⁶⁴.
    origin: u64,
    /// Whether the last change of the window was a jump that reused the keys.
    pub reused: bool,
}

impl ColumnKeys {
    /// Updates the keys for a new window of visible columns.
    pub fn show(&mut self, window: Window) {
        self.reused = window.is_disjoint(&self.window);
        if self.reused {
            self.origin = self.origin.wrapping_add(window.first).wrapping_sub(self.window.first);
        }
        self.window = window;
    }

    #[must_use]
    pub fn key(&self, index: u64) -> u64 {
        index.wrapping_sub(self.origin)
    }
}

/// The horizontal scroll range of the logs panel.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Extent {
    /// The viewport's width, in pixels.
    pub view: f64,
    /// The last index of the longest log.
    pub last_index: u64,
    pub column: f64,
}

impl Extent {
    /// Returns the geometry of all columns, which fill at least the viewport.
    fn columns(&self) -> Rows {
        let visible = (self.view / self.column).ceil() as u64;
        Rows::alike((self.last_index + SPARE_COLUMNS).max(visible) as usize, self.column)
    }

    /// Returns the maximum horizontal offset of the columns, in pixels. It is a multiple of the column width,
    /// so that the first column is not clipped.
    fn max_offset(&self) -> f64 {
        // The room for nextIndex is not worth hiding the first entry.
        if self.last_index as f64 * self.column < self.view {
            return 0.0;
        }
        let entries = (self.view / self.column - next_column_fraction(self.view)).floor().max(1.0);
        (self.last_index as f64 - entries).max(0.0) * self.column
    }

    /// Returns the scroll position, in CSS pixels, at which the newest entry is visible.
    #[must_use]
    pub fn end(&self) -> f64 {
        self.max_offset().min(MAX_SCROLL)
    }

    /// Returns the number of pixels that the columns move per pixel of scrolling.
    fn scroll_ratio(&self) -> f64 {
        (self.max_offset() / MAX_SCROLL).max(1.0)
    }

    /// Returns the visible log columns at a scroll position in CSS pixels.
    #[must_use]
    pub fn window(&self, scrolled: f64) -> Window {
        let left = scrolled.min(self.end()) * self.scroll_ratio();
        let columns = self.columns();
        let visible = columns.between(left, left + self.view);
        Window {
            first: visible.start as u64 + 1,
            columns: visible.len() as u64,
            cut: left - columns.top(visible.start),
            column: self.column,
        }
    }

    /// Returns the scroll position in CSS pixels that makes the log entry at `index` visible, or `None` if it
    /// is already visible at the position `scrolled`.
    #[must_use]
    pub fn towards(&self, index: u64, scrolled: f64) -> Option<f64> {
        let left = scrolled.min(self.end()) * self.scroll_ratio();
        let offset = self.columns().towards(index as usize - 1, left, self.view)?;
        Some((offset / self.scroll_ratio()).min(self.end()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The column width when not all entries fit.
    const NARROW: f64 = 48.0;

    fn extent(view: f64, last_index: u64) -> Extent {
        Extent { view, last_index, column: column(view, last_index, (COLUMN, NARROW), false) }
    }

    #[test]
    fn short_log_is_fully_visible() {
        let extent = extent(600.0, 4);
        assert_eq!(extent.end(), 0.0);
        assert_eq!(extent.window(0.0), Window { first: 1, columns: 12, cut: 0.0, column: COLUMN });
    }

    #[test]
    fn the_first_entry_stays_while_all_entries_fit() {
        assert_eq!(Extent { view: 277.0, last_index: 5, column: 50.0 }.end(), 0.0);
    }

    #[test]
    fn the_end_shows_the_newest_entry_at_any_length() {
        for last_index in [11, 100, 100_000, 10_000_000] {
            let extent = extent(520.0, last_index);
            let window = extent.window(extent.end());
            assert_eq!(window.first + window.columns - 1, last_index + SPARE_COLUMNS, "{last_index}");
            assert!(last_index > 100_000 || window.cut == 0.0, "{last_index}: the first entry is cut off");
            assert!(window.columns <= 12, "{last_index}");
        }
    }

    #[test]
    fn columns_narrow_when_not_all_entries_fit() {
        let extent = extent(180.0, 10);
        let window = extent.window(extent.end());
        assert_eq!((window.first, window.columns, window.cut, window.column), (8, 4, 0.0, NARROW));
    }

    #[test]
    fn the_logs_of_figure_7_fit_on_a_phone() {
        let widths = |letters| [3, 5, 7, 12].map(|last| column(290.0, last, (COLUMN, NARROW), letters));
        assert_eq!(widths(true), [COLUMN, 51.0, 38.0, 23.0]);
        assert_eq!(column(248.0, 12, (COLUMN, NARROW), true), 20.0, "beside the votes");
        assert_eq!(widths(false), [COLUMN, NARROW, NARROW, NARROW], "a longer command stays legible");
    }

    #[test]
    fn long_commands_are_shown_in_full_if_they_fit() {
        assert_eq!([3, 7, 14].map(|last| column(700.0, last, (120.0, NARROW), false)), [120.0, 92.0, NARROW]);
    }

    #[test]
    fn visible_columns_keep_their_keys_and_a_jump_reuses_all() {
        let at = |first| Window { first, columns: 10, cut: 0.0, column: COLUMN };
        let mut column_keys = ColumnKeys::default();
        column_keys.show(at(1));
        let before = column_keys.key(5);
        for first in [3, 10, 2] {
            column_keys.show(at(first));
            assert!(!column_keys.reused);
            assert_eq!(column_keys.key(5), before);
        }
        for first in [90_000, 12, 22, 1] {
            let keys: Vec<u64> =
                (0..10).map(|column| column_keys.key(column_keys.window.first + column)).collect();
            column_keys.show(at(first));
            assert!(column_keys.reused, "{first}");
            let reused: Vec<u64> = (first..first + 10).map(|index| column_keys.key(index)).collect();
            assert_eq!(reused, keys, "{first}");
        }
        column_keys.show(at(1));
        assert!(!column_keys.reused);
    }

    #[test]
    fn scrolls_to_an_index_unless_it_is_visible() {
        for last_index in [50, 100_000, 10_000_000] {
            let extent = extent(600.0, last_index);
            let mut scrolled = extent.end();
            for index in [1, 17, last_index / 2, last_index] {
                scrolled = extent.towards(index, scrolled).expect("the index is not visible");
                assert!(extent.window(scrolled).shows(Index(index)), "{index} of {last_index}");
                assert_eq!(extent.towards(index, scrolled), None, "{index} of {last_index}");
            }
        }
    }
}

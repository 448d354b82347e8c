//! Virtual scrolling of the logs: only a few dozen columns are rendered, however long the logs are.

use crate::kit::rows::Rows;
use raftglass_raft::Index;

/// The usual width of an entry's column in CSS pixels.
pub const COLUMN: f64 = 72.0;

/// The minimum width, which fits only the term.
const MIN_COLUMN: f64 = 22.0;

/// The column width for logs up to `last_index`: `wide` fits whole commands, `close` enough to tell them apart. If
/// commands are single `letters`, as in the paper's figures, columns shrink to show all entries.
#[must_use]
pub fn column(view: f64, last_index: u64, (wide, close): (f64, f64), letters: bool) -> f64 {
    let share = (view / (last_index as f64 + NEXT)).floor();
    let roomy = [wide.max(COLUMN), close.max(COLUMN)].into_iter().find(|width| share >= *width);
    roomy.unwrap_or(if letters && share >= MIN_COLUMN { share } else { close })
}

/// Empty columns after the last entry: nextIndex points to the first of them.
const SPARE: u64 = 1;

/// The visible share of that column: nextIndex is drawn in its middle.
const NEXT: f64 = 0.58;

/// The largest scroll position: browsers limit it to about 17 million pixels.
const MAX_SCROLL: f64 = 8_000_000.0;

/// The visible columns.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Window {
    /// The index of the first visible column, from 1.
    pub first: u64,
    /// How many columns are at least partly visible.
    pub columns: u64,
    /// How far the first column is cut off at the left, in pixels.
    pub cut: f64,
    pub column: f64,
}

impl Window {
    /// Whether a column is visible, at least in part.
    #[must_use]
    pub fn shows(&self, index: Index) -> bool {
        (self.first..self.first + self.columns).contains(&index.0)
    }

    /// Whether it shares no column with `other`.
    fn is_apart_from(&self, other: &Window) -> bool {
        self.first >= other.first + other.columns || other.first >= self.first + self.columns
    }
}

/// The yew keys of the columns. A column keeps its key while it is visible. After a jump to entirely different columns
/// the keys are reused, since new DOM elements cost far more.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct ColumnKeys {
    window: Window,
    /// The index whose key is 0, modulo 2⁶⁴.
    origin: u64,
    /// Whether the last change of the window was a jump that reused the keys.
    pub reused: bool,
}

impl ColumnKeys {
    pub fn show(&mut self, window: Window) {
        self.reused = window.is_apart_from(&self.window);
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

/// The scroll range of the logs.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Extent {
    /// The viewport's width, in pixels.
    pub view: f64,
    /// The last index of the longest log.
    pub last_index: u64,
    pub column: f64,
}

impl Extent {
    /// All columns: at least as many as are visible.
    fn columns(&self) -> Rows {
        let visible = (self.view / self.column).ceil() as u64;
        Rows::alike((self.last_index + SPARE).max(visible) as usize, self.column)
    }

    /// How far the columns can move, in pixels: a whole number of columns, so that the first is not cut off.
    fn travel(&self) -> f64 {
        let entries = (self.view / self.column - NEXT).floor().max(1.0);
        (self.last_index as f64 - entries).max(0.0) * self.column
    }

    /// The scroll position at which the newest entry is visible.
    #[must_use]
    pub fn end(&self) -> f64 {
        self.travel().min(MAX_SCROLL)
    }

    /// How far the columns move for each pixel of the scrollbar.
    fn scroll_ratio(&self) -> f64 {
        (self.travel() / MAX_SCROLL).max(1.0)
    }

    /// The visible columns at a scroll position.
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

    /// Where to scroll so that `index` is visible; `None` if it is.
    #[must_use]
    pub fn towards(&self, index: u64, scrolled: f64) -> Option<f64> {
        let left = scrolled.min(self.end()) * self.scroll_ratio();
        let there = self.columns().towards(index as usize - 1, left, self.view)?;
        Some((there / self.scroll_ratio()).min(self.end()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Where entries stand closer together.
    const CLOSE: f64 = 56.0;

    fn extent(view: f64, last_index: u64) -> Extent {
        Extent { view, last_index, column: column(view, last_index, (COLUMN, CLOSE), false) }
    }

    #[test]
    fn a_short_log_is_whole_in_sight() {
        let extent = extent(600.0, 4);
        assert_eq!(extent.end(), 0.0);
        assert_eq!(extent.window(0.0), Window { first: 1, columns: 9, cut: 0.0, column: COLUMN });
    }

    #[test]
    fn the_end_shows_the_newest_entry_at_any_length() {
        for last_index in [11, 100, 100_000, 10_000_000] {
            let extent = extent(600.0, last_index);
            let window = extent.window(extent.end());
            assert_eq!(window.first + window.columns - 1, last_index + SPARE, "{last_index}");
            assert!(last_index > 100_000 || window.cut == 0.0, "{last_index}: the first entry is cut off");
            assert!(window.columns <= 12, "{last_index}");
        }
    }

    #[test]
    fn where_not_all_entries_fit_they_stand_closer_together() {
        let extent = extent(210.0, 10);
        let window = extent.window(extent.end());
        assert_eq!((window.first, window.columns, window.cut, window.column), (8, 4, 0.0, CLOSE));
    }

    #[test]
    fn the_logs_of_figure_7_fit_on_a_phone() {
        let widths = |letters| [3, 4, 7, 12].map(|last| column(290.0, last, (COLUMN, CLOSE), letters));
        assert_eq!(widths(true), [COLUMN, 63.0, 38.0, 23.0]);
        assert_eq!(widths(false), [COLUMN, CLOSE, CLOSE, CLOSE], "a longer command stays legible");
    }

    #[test]
    fn where_there_is_room_long_commands_are_whole() {
        assert_eq!([3, 7, 12].map(|last| column(700.0, last, (120.0, CLOSE), false)), [120.0, COLUMN, CLOSE]);
    }

    #[test]
    fn a_column_keeps_its_element_in_sight_and_a_jump_uses_all_again() {
        let at = |first| Window { first, columns: 10, cut: 0.0, column: COLUMN };
        let mut elements = ColumnKeys::default();
        elements.show(at(1));
        let before = elements.key(5);
        for first in [3, 10, 2] {
            elements.show(at(first));
            assert!(!elements.reused);
            assert_eq!(elements.key(5), before);
        }
        for first in [90_000, 12, 22, 1] {
            let keys: Vec<u64> = (0..10).map(|column| elements.key(elements.window.first + column)).collect();
            elements.show(at(first));
            assert!(elements.reused, "{first}");
            let reused: Vec<u64> = (first..first + 10).map(|index| elements.key(index)).collect();
            assert_eq!(reused, keys, "{first}");
        }
        elements.show(at(1));
        assert!(!elements.reused);
    }

    #[test]
    fn an_index_is_scrolled_to_unless_it_is_in_sight() {
        for last_index in [50, 100_000, 10_000_000] {
            let extent = extent(600.0, last_index);
            let mut scrolled = extent.end();
            for index in [1, 17, last_index / 2, last_index] {
                scrolled = extent.towards(index, scrolled).expect("it is out of sight");
                assert!(extent.window(scrolled).shows(Index(index)), "{index} of {last_index}");
                assert_eq!(extent.towards(index, scrolled), None, "{index} of {last_index}");
            }
        }
    }
}

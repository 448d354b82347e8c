//! The positions of the logs' cells.

use super::Span;
use crate::common::shape::Shape;
use crate::stage::geometry::Point;
use crate::stage::logs::cell::GAP;
use crate::stage::logs::window::Window;
use crate::stage::outlines::{group, rounded};
use raftglass_raft::{Index, ServerSet};

/// The positions of the logs' cells, in CSS pixels from the left end of the row of indexes.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Grid {
    pub window: Window,
    pub width: f64,
    /// The upper edge of the first row.
    pub top: f64,
    /// The distance between two rows.
    pub row: f64,
    /// The height of the terms' bands, which are above the cells.
    pub band: f64,
    pub cell_height: f64,
    /// The rows that a comparison of two others does not fade.
    pub unfaded: ServerSet,
}

impl Grid {
    /// Returns the middle of the gap after the cells of `index`.
    pub(super) fn gap_after(&self, index: Index) -> f64 {
        (index.0 as f64 + 1.0 - self.window.first as f64) * self.window.column
            - self.window.cut
            - f64::from(GAP) / 2.0
    }

    /// Returns the middle of the column of `index`, or `None` if it is out of view. Index 0 is the logs' left edge.
    pub(super) fn column(&self, index: Index) -> Option<f64> {
        let x = self.gap_after(index) - if index == Index::ZERO { 0.0 } else { self.window.column / 2.0 };
        self.shows(x).then_some(x)
    }

    pub(super) fn shows(&self, x: f64) -> bool {
        (-f64::from(GAP)..self.width).contains(&x)
    }

    /// Returns the vertical middle of a row's cells.
    pub(super) fn middle(&self, row: usize) -> f64 {
        self.top + self.row * row as f64 + self.band + self.cell_height / 2.0
    }

    /// Returns the outline of some cells of a row, or `None` if they are out of view.
    #[must_use]
    pub fn outline(&self, class: &'static str, row: usize, (first, last): Span) -> Option<Shape> {
        let left = (self.gap_after(first) - self.window.column + 1.0).max(-1.0);
        let right = (self.gap_after(last) - 1.0).min(self.width);
        let size = Some(Point { x: right - left, y: self.cell_height + 1.0 }).filter(|size| size.x > 10.0)?;
        Some(group(
            "",
            Point { x: left.midpoint(right), y: self.middle(row) },
            vec![Shape::path(class, rounded(size, 5))],
        ))
    }
}

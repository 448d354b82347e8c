//! The marks that a lesson's step adds to a still picture: its highlights, and the index markers of the logs.

use crate::common::shape::Shape;
use crate::common::views::LogView;
use crate::learn::scene::Scene;
use crate::stage::logs::cell::GAP;
use raftglass_raft::Index;
use raftglass_script::script::Detail;
use raftglass_text::{self as text, Label};
use std::ops::RangeInclusive;

/// A marker in a log.
struct Marker {
    detail: Detail,
    name: Label,
    class: &'static str,
    /// SVG path around the marker's position.
    path: &'static str,
    /// Position in its cell, in halves of the cell's width and height.
    halves: (i32, i32),
    index: fn(&LogView) -> Option<Index>,
}

const MARKERS: [Marker; 4] = [
    Marker {
        detail: Detail::CommitIndex,
        name: text::LEGEND_COMMIT,
        class: "line-marker",
        path: "M2-12V12",
        halves: (2, 1),
        index: |log| Some(log.commit_index),
    },
    Marker {
        detail: Detail::CommitIndex,
        name: text::LEGEND_APPLIED,
        class: "line-marker",
        path: "M-12 3H2",
        halves: (2, 2),
        index: |log| Some(log.last_applied),
    },
    Marker {
        detail: Detail::NextIndex,
        name: text::LEGEND_MATCH,
        class: "point-marker",
        path: "M-4 0A4 4 0 1 1 4 0A4 4 0 1 1-4 0Z",
        halves: (1, 2),
        index: |log| Some(log.marks?.matched),
    },
    Marker {
        detail: Detail::NextIndex,
        name: text::LEGEND_NEXT,
        class: "point-marker",
        path: "M0-6 6 3H-6Z",
        halves: (1, 2),
        index: |log| Some(log.marks?.next),
    },
];

/// Distance between two items of the legend, in CSS pixels.
const LEGEND_STEP: i32 = 116;
const LEGEND_TITLE_WIDTH: i32 = 88;

/// The visible cells of one log. Lengths are in CSS pixels.
pub struct Row {
    /// Top left corner of the first cell.
    pub at: (i32, i32),
    pub indexes: RangeInclusive<u64>,
    pub column: i32,
    pub height: i32,
}

impl Row {
    fn left(&self, index: Index) -> Option<i32> {
        let is_visible = self.indexes.contains(&index.0);
        is_visible.then(|| self.at.0 + (index.0 - self.indexes.start()) as i32 * self.column)
    }
}

fn markers(scene: &Scene) -> impl Iterator<Item = &'static Marker> {
    MARKERS.iter().filter(|marker| scene.details.contains(&marker.detail))
}

impl Marker {
    fn shape(&self, x: i32, y: i32) -> Shape {
        let transform = Some(format!("translate({x} {y})"));
        Shape::Path { class: self.class.into(), d: self.path.into(), transform }
    }
}

/// Returns the highlights and markers of one log.
pub fn in_log(scene: &Scene, log: &LogView, row: &Row) -> Vec<Shape> {
    let (top, width, height) = (row.at.1, row.column - GAP, row.height);
    let entries = scene.entries.iter().filter(|(server, _)| *server == log.id);
    let highlights = entries.filter_map(|(_, index)| row.left(*index)).map(|x| {
        Shape::path("highlight", format!("M{} {}h{}v{}H{0}z", x - 1, top - 1, width + 2, height + 2))
    });
    let markers = markers(scene).filter_map(|marker| {
        let left = row.left((marker.index)(log)?)?;
        Some(marker.shape(left + width * marker.halves.0 / 2, top + height * marker.halves.1 / 2))
    });
    highlights.chain(markers).collect()
}

/// Returns the signs that a log has entries out of view: an ellipsis at each cropped end, and the last index of a log
/// that ends before the first column.
pub fn cropped(log: &LogView, row: &Row) -> Vec<Shape> {
    let ((left, top), last) = (row.at, log.last().index);
    let baseline = top + row.height / 2 + 4;
    let ellipsis = |x| Shape::words("cropped", x, baseline, "…".to_owned());
    let mut shapes = Vec::new();
    if last > Index::ZERO && *row.indexes.start() > 1 {
        let is_in_view = last.0 >= *row.indexes.start();
        shapes.push(if is_in_view {
            ellipsis(left - 10)
        } else {
            Shape::words("cited", left, baseline, text::stage::log_ends_at(last))
        });
    }
    if last.0 > *row.indexes.end() {
        shapes.push(ellipsis(left + row.indexes.clone().count() as i32 * row.column - GAP + 1));
    }
    shapes
}

/// Returns the legend of the markers, a title at `(x, y)` with two columns beside it.
pub fn legend(scene: &Scene, (x, y): (i32, i32)) -> Vec<Shape> {
    let items = (0..).zip(markers(scene)).flat_map(|(number, marker)| {
        let (x, y) = (x + LEGEND_TITLE_WIDTH + number % 2 * LEGEND_STEP, y + number / 2 * 22);
        [marker.shape(x, y), Shape::words("cited", x + 12, y + 5, marker.name.to_string())]
    });
    let mut shapes: Vec<Shape> = items.collect();
    if !shapes.is_empty() {
        shapes.push(Shape::words("log-owner", x, y + 5, text::stage::disk::IN_MEMORY.to_string()));
    }
    shapes
}

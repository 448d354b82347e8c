//! The surface over the logs: the positions of cells, the marks that all reasons share, and the place of the label.

use super::Span;
use super::label::{BADGE_RADIUS, Label, Tone, badge};
use crate::common::shape::{Shape, one_decimal};
use crate::common::views::LogView;
use crate::stage::geometry::Point;
use crate::stage::lines_between_servers::px;
use crate::stage::logs::cell::GAP;
use crate::stage::logs::window::Window;
use crate::stage::outlines::{group, outline, pair, rounded, width};
use crate::stage::placement::{Area, places};
use raftglass_raft::{EntryId, Index, ServerId, ServerSet};
use raftglass_text::stage::reason as text;

/// The row height above which marks grow with the rows, in CSS pixels, and the limit of that growth.
const NORMAL_ROW: f64 = 42.0;
const MAX_SCALE: f64 = 1.3;

/// Minimum width of a cell that stands in for an entry that is not drawn, in CSS pixels.
pub(super) const STAND_IN_WIDTH: f64 = 58.0;

/// The distance of a label in the row of indexes from the middle of its index, in CSS pixels.
const INDEX_GAP: f64 = 32.0;

// The costs of a square pixel that the label covers, in CSS pixels of distance from the preferred place.
const TOUCHES_MARK: f64 = 0.5;
const COVERS_FADED_ENTRY: f64 = 0.025;
const COVERS_INDEXES: f64 = 0.04;
const FORBIDDEN: f64 = 1e9;

/// The positions of the logs' cells, in CSS pixels from the left end of the row of indexes.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Grid {
    pub window: Window,
    pub width: f64,
    /// The upper edge of the first row's cells.
    pub top: f64,
    /// The distance between two rows.
    pub row: f64,
    pub cell_height: f64,
}

impl Grid {
    /// Returns the left edge of the cells of `index`.
    pub(super) fn left(&self, index: Index) -> f64 {
        (index.0 as f64 - self.window.first as f64) * self.window.column - self.window.cut
    }

    /// Returns the part of a row from `left` to `right` that is in view.
    pub(super) fn area(&self, row: usize, left: f64, right: f64) -> Area {
        let y = self.top + self.row * row as f64;
        let [left, right] = [left, right].map(|x| x.min(self.width).max(0.0));
        Area::between(&Point { x: left, y }, &Point { x: right, y: y + self.cell_height })
    }

    /// Returns the visible part of some cells of a row, if any.
    pub(super) fn cells(&self, row: usize, (first, last): Span) -> Option<Area> {
        let right = self.left(last.next()) - f64::from(GAP);
        Some(self.area(row, self.left(first), right)).filter(|area| first <= last && area.size.x > 8.0)
    }

    /// Returns the outline of some cells of a row, or `None` if they are out of view.
    #[must_use]
    pub fn outline(&self, class: &'static str, row: usize, span: Span) -> Option<Shape> {
        let area = self.cells(row, span)?;
        let size = Point { x: area.size.x + 2.0, y: area.size.y + 2.0 };
        Some(group("", area.centre, vec![Shape::path(class, rounded(size, 5))]))
    }
}

/// The marks that have been drawn over the logs so far.
pub(super) struct Canvas<'a> {
    pub(super) grid: &'a Grid,
    pub(super) logs: &'a [LogView],
    pub(super) scale: f64,
    /// The servers that have no part in the decision.
    faded: ServerSet,
    /// The shapes that are drawn beneath the others.
    pub(super) lines: Vec<Shape>,
    pub(super) shapes: Vec<Shape>,
    /// The areas that the label should not cover.
    pub(super) taken: Vec<Area>,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(grid: &'a Grid, logs: &'a [LogView]) -> Canvas<'a> {
        let (faded, lines, shapes, taken) = Default::default();
        Canvas {
            grid,
            logs,
            scale: ((10.0 * grid.row / NORMAL_ROW).round() / 10.0).clamp(1.0, MAX_SCALE),
            faded,
            lines,
            shapes,
            taken,
        }
    }

    pub(super) fn row(&self, server: ServerId) -> Option<usize> {
        self.logs.iter().position(|log| log.id == server)
    }

    pub(super) fn visible(&self, (first, last): Span) -> impl Iterator<Item = Index> + use<> {
        let Window { first: leftmost, columns, .. } = self.grid.window;
        (first.0.max(leftmost)..(last.0 + 1).min(leftmost + columns)).map(Index)
    }

    pub(super) fn fade_all_but(&mut self, servers: [ServerId; 2]) {
        for (row, log) in self.logs.iter().enumerate().filter(|(_, log)| !servers.contains(&log.id)) {
            let Grid { top, row: height, cell_height, width, .. } = *self.grid;
            let y = top + height * row as f64 - 2.0;
            self.lines.push(Shape::path(
                "operand-veil",
                format!("M-1 {}H{}v{}H-1Z", px(y), px(width), px(cell_height + 5.0)),
            ));
            self.faded.insert(log.id);
        }
    }

    /// Draws a frame around some cells of a row. Returns their area, or `None` if they are out of view.
    pub(super) fn frame(
        &mut self,
        tone: Tone,
        class: &'static str,
        server: ServerId,
        span: Span,
    ) -> Option<Area> {
        let row = self.row(server)?;
        let (area, outline) = self.grid.cells(row, span).zip(self.grid.outline(class, row, span))?;
        self.shapes.push(group(tone.class(), Point::default(), vec![outline]));
        self.taken.push(area);
        Some(area)
    }

    /// Draws a frame around an entry. If its row does not show it, a box with its term stands in for it.
    pub(super) fn entry(&mut self, tone: Tone, (server, entry): (ServerId, EntryId)) -> Option<Area> {
        let (row, span, grid) = (self.row(server)?, (entry.index, entry.index), self.grid);
        let is_whole = grid.cells(row, span).is_some_and(|area| area.size.x > grid.window.column / 2.0);
        if is_whole && self.logs[row].log.contains(entry) {
            return self.frame(tone, "operand-frame", server, span);
        }
        let words = match entry.index {
            Index::ZERO => text::EMPTY.to_string(),
            _ if is_whole => text::term(entry.term),
            index if grid.left(index) < 0.0 => format!("← {index}: {}", text::term(entry.term)),
            index => format!("{index}: {} →", text::term(entry.term)),
        };
        let size = (width(&words) + 12.0).max(STAND_IN_WIDTH);
        let left = grid.left(entry.index).min(grid.width - size).max(0.0);
        let area = grid.area(row, left, left + size);
        let plate = outline(Point { y: area.size.y.max(18.0), ..area.size }, 5);
        let label =
            group("operand-label", Point::default(), vec![plate, Shape::words(tone.class(), 0, 5, words)]);
        self.shapes.push(group(tone.class(), area.centre, vec![label]));
        self.taken.push(area);
        Some(area)
    }

    /// Draws a line between two rows' cells of `index`, with a sign. Returns its middle, also if that is out of view.
    pub(super) fn probe(
        &mut self,
        (one, other): (ServerId, ServerId),
        index: Index,
        tone: Tone,
        sign: &'static str,
    ) -> Option<Point> {
        let grid = self.grid;
        let middle = grid.left(index) + (grid.window.column - f64::from(GAP)) / 2.0;
        // Index 0 is the left edge of the first column.
        let x = if index == Index::ZERO { grid.left(Index(1)) } else { middle };
        let [one, other] = [self.row(one)?, self.row(other)?].map(|row| grid.area(row, x, x));
        let (from, to) = (edge_towards(&one, &other.centre), edge_towards(&other, &one.centre));
        let at = Point { x, y: from.y.midpoint(to.y) };
        if (0.0..grid.width).contains(&x) {
            self.lines.push(tone.path("operand-line", format!("M{}L{}", pair(&from), pair(&to))));
            self.taken.push(Area { centre: at, size: Point { x: 8.0, y: (to.y - from.y).abs() } });
            self.badge(tone, sign, at);
        }
        Some(at)
    }

    pub(super) fn badge(&mut self, tone: Tone, sign: &'static str, centre: Point) {
        let size = 2.0 * BADGE_RADIUS * self.scale;
        self.shapes.push(badge(tone, sign, centre, self.scale));
        self.taken.push(Area { centre, size: Point { x: size, y: size } });
    }

    /// Writes a few words at the end of some rows, to the right of `x`, if all of them fit there.
    pub(super) fn notes(&mut self, x: f64, notes: &[(ServerId, Tone, raftglass_text::Label)]) {
        let rows = notes.iter().filter_map(|(server, ..)| self.logs.iter().find(|log| log.id == *server));
        let left = rows.map(|log| self.grid.left(log.last().index.next())).fold(x, f64::max) + 8.0;
        let right = |note: &str| left + width(note) * self.scale;
        if notes.iter().any(|(.., note)| right(note) > self.grid.width) {
            return;
        }
        for (server, tone, note) in notes {
            let Some(area) = self.row(*server).map(|row| self.grid.area(row, left, right(note))) else {
                continue;
            };
            let transform =
                format!("translate({} {}) scale({})", px(left), px(area.centre.y), one_decimal(self.scale));
            let shapes = vec![Shape::words(tone.class(), 0, 5, note.to_string())];
            self.shapes.push(Shape::Group { class: "operand-note", transform, shapes });
            self.taken.push(area);
        }
    }

    /// Returns the place of a label in the row of indexes, beside the index at `anchor`, or `None` if it is too wide.
    pub(super) fn place_in_header(&self, label: &Label, anchor: Point) -> Option<Area> {
        let (grid, size) = (self.grid, label.size());
        let offset = size.x / 2.0 + INDEX_GAP;
        let fits = |x: &f64| size.x / 2.0 <= *x && x + size.x / 2.0 <= grid.width;
        let x = [anchor.x + offset, anchor.x - offset, grid.width / 2.0].into_iter().find(fits)?;
        Some(Area { centre: Point { x, y: (grid.top - 4.0 - size.y / 2.0).max(size.y / 2.0 + 1.0) }, size })
    }

    /// Returns the place near `anchor` at which a label covers the least, or `None` if each one would cover a mark,
    /// or an entry that is not faded.
    pub(super) fn place(&self, label: &Label, anchor: Point) -> Option<Area> {
        let (grid, size) =
            (self.grid, Point { x: label.size().x * self.scale, y: label.size().y * self.scale });
        let header = Area::between(&Point::default(), &Point { x: grid.width, y: grid.top });
        let mut obstacles = vec![(header, COVERS_INDEXES)];
        for area in &self.taken {
            let padded = Area { size: Point { x: area.size.x + 16.0, y: area.size.y + 8.0 }, ..*area };
            obstacles.extend([(*area, FORBIDDEN), (padded, TOUCHES_MARK)]);
        }
        for (row, log) in self.logs.iter().enumerate() {
            let cost = if self.faded.contains(log.id) { COVERS_FADED_ENTRY } else { FORBIDDEN };
            obstacles.extend(grid.cells(row, (Index(1), log.last().index)).map(|area| (area, cost)));
        }
        let mut best = (FORBIDDEN, None);
        for y in places(grid.top + grid.row * self.logs.len() as f64, size.y) {
            for x in places(grid.width, size.x) {
                let area = Area { centre: Point { x, y }, size };
                let covered: f64 = obstacles.iter().map(|(other, cost)| area.overlap(other) * cost).sum();
                let cost = covered + area.distance(&anchor) + (y - anchor.y).abs() / 8.0;
                if cost < best.0 {
                    best = (cost, Some(area));
                }
            }
        }
        best.1
    }
}

/// Returns the middle of the upper or lower edge of an area, whichever is nearer to `point`.
pub(super) fn edge_towards(area: &Area, point: &Point) -> Point {
    Point { y: area.centre.y + (area.size.y / 2.0 + 1.0).copysign(point.y - area.centre.y), ..area.centre }
}

/// Returns the place of a badge at the right end of an area.
pub(super) fn right_end(area: &Area) -> Point {
    Point { x: area.centre.x + area.size.x / 2.0 + 2.0, ..area.centre }
}

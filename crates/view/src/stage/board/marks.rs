//! The marks at the cells of the log view: indexes, highlights, commitIndex, matchIndex and nextIndex.

use super::label::{self, Phrase};
use super::{Layout, Table};
use crate::common::shape::{Shape, one_decimal};
use crate::common::views::{LogView, RoleView, ServerView};
use crate::stage::geometry::Point;
use crate::stage::outlines::{group, rounded};
use crate::stage::server_shape::icon;
use raftglass_raft::{Index, ServerId};
use raftglass_text::Label;
use raftglass_text::stage::{board as text, log_ends_at};

const MATCH: &str = "M-4.5 0A4.5 4.5 0 1 1 4.5 0A4.5 4.5 0 1 1-4.5 0Z";
const NEXT: &str = "M0-5 6 4H-6Z";

/// Returns the numbers above the columns. Where they would touch, only every second column has one.
pub fn indexes(table: Table) -> Vec<Shape> {
    let layout = table.layout;
    let y = layout.top - layout.label;
    let is_numbered = |(index, _): &(Index, i32)| {
        index.0.is_multiple_of(2) || layout.ems(label::width(&index.to_string())) < layout.column
    };
    let number = |(index, x)| layout.label("label middle", x + layout.cell_width() / 2, y, index);
    let mut shapes: Vec<Shape> = table.columns().filter(is_numbered).map(number).collect();
    if !layout.is_narrow {
        shapes.push(layout.label("label end", layout.cells - layout.ems(0.6), y, text::INDEX));
    }
    shapes
}

/// Returns a zigzag line at each end of a row that has more entries than are in view.
pub fn crop_lines(table: Table) -> Vec<Shape> {
    let Table { layout, window, logs, .. } = table;
    let zigzag = |log: &LogView, x: i32| {
        let teeth = "l-3 3 3 3".repeat((layout.cell_height / 6).unsigned_abs() as usize);
        Shape::path(
            "crop-line",
            format!("M{x} {}{teeth}", layout.top_of(log.id) + layout.cell_height % 6 / 2),
        )
    };
    let is_scrolled = window.first > 1 || window.cut > 0.0;
    let before = logs.iter().filter(|log| is_scrolled && log.last().index > Index::ZERO);
    let after = logs.iter().filter(|log| log.last().index.0 >= window.first + layout.columns);
    let before = before.map(|log| zigzag(log, layout.cells - 4));
    before.chain(after.map(|log| zigzag(log, layout.table_end() + 3))).collect()
}

/// Returns the last index and term of a log that ends before the first column in view.
pub fn hidden_end(Table { layout, window, .. }: Table, log: &LogView, has_term: bool) -> Vec<Shape> {
    let last = log.last();
    if window.first <= last.index.0.max(1) {
        return Vec::new();
    }
    let width = |words: &str| layout.ems(label::width(words));
    let mut words = format!("← {}", text::last_entry(last));
    if !has_term || last.index == Index::ZERO || width(&words) > layout.table_width() {
        words = log_ends_at(last.index);
    }
    let (x, y) = (layout.cells + 4, layout.middle_of(log.id));
    vec![layout.plate(x, y, width(&words)), layout.label("label", x, y, words)]
}

/// Returns a line that leads the eye across the empty end of a row to its label.
pub fn guide(table: Table, server: ServerId, last_used: Index) -> Option<Shape> {
    let (layout, start) = (table.layout, table.x(last_used.next())?);
    let (y, end) = (layout.middle_of(server), layout.margin_start() - layout.ems(0.7));
    Some(Shape::path("guide", format!("M{} {y}.5H{end}", start + 4)))
}

/// Draws the words under a narrow row. Those for which the script has reserved no line are omitted.
pub fn words_below(layout: &Layout, server: ServerId, phrases: &[Phrase]) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (line, y) in label::wrap(phrases, layout.room_below).iter().zip(layout.word_lines_of(server)) {
        shapes.push(layout.plate(layout.cells, y, layout.ems(line.width())));
        shapes.extend(line.draw(layout, layout.cells, y));
    }
    shapes
}

/// Returns a line below each narrow row whose words are so far from its cells that they could belong to the next row.
pub fn row_lines(Table { layout, logs, .. }: Table) -> Vec<Shape> {
    if !layout.is_narrow || !layout.plan.has_lane && layout.word_lines < 2 {
        return Vec::new();
    }
    let line =
        |log: &LogView| format!("M{} {}.5h{}", layout.cells, layout.top_of(log.id) - 4, layout.table_width());
    vec![Shape::path("guide", logs.iter().skip(1).map(line).collect::<String>())]
}

/// A rectangle of cells: its first and last row, and the left edges of its first and last column.
#[derive(Clone, Copy)]
struct Block {
    rows: (ServerId, ServerId),
    columns: (i32, i32),
}

/// Returns the frames around the highlighted cells. Adjacent cells share one, unless words lie between their rows.
pub fn highlights(table: Table, cells: &[(ServerId, Index)]) -> Vec<Shape> {
    let layout = table.layout;
    let columns: Vec<(Index, i32)> = table.columns().collect();
    let mut blocks: Vec<Block> = Vec::new();
    for server in table.logs.iter().map(|log| log.id) {
        let is_highlighted = |(index, _): &(Index, i32)| cells.contains(&(server, *index));
        for run in columns.split(|column| !is_highlighted(column)) {
            let (Some((_, first)), Some((_, last))) = (run.first(), run.last()) else { continue };
            let block = Block { rows: (server, server), columns: (*first, *last) };
            let is_above = |other: &&mut Block| {
                other.columns == block.columns && other.rows.1.position() + 1 == server.position()
            };
            match blocks.iter_mut().find(is_above) {
                Some(above) if !layout.is_narrow && !layout.plan.has_lane => above.rows.1 = server,
                _ => blocks.push(block),
            }
        }
    }
    // A thin frame stays clear of the words under a narrow row.
    let (class, extra) = if layout.is_narrow { ("named thin", 2) } else { ("named", layout.gap) };
    blocks.into_iter().map(|block| block.outline(layout, class, extra)).collect()
}

impl Block {
    /// Returns an outline that is wider and higher than the cells by `extra` pixels.
    fn outline(self, layout: &Layout, class: &'static str, extra: i32) -> Shape {
        let [left, right] = [self.columns.0, self.columns.1 + layout.cell_width()].map(f64::from);
        let [top, bottom] =
            [layout.top_of(self.rows.0), layout.top_of(self.rows.1) + layout.cell_height].map(f64::from);
        let size = Point { x: right - left + f64::from(extra), y: bottom - top + f64::from(extra) };
        let centre = Point { x: left.midpoint(right), y: top.midpoint(bottom) };
        group("", centre, vec![Shape::path(class, rounded(size, layout.gap + 1))])
    }
}

/// Returns the bar after a server's last committed entry. That of a leader has a label.
pub fn commit_index(table: Table, view: &ServerView) -> Vec<Shape> {
    let layout = table.layout;
    let Some(left) = table.x(view.commit_index) else { return Vec::new() };
    let (x, top, lane) =
        (left + layout.column - layout.gap / 2, layout.top_of(view.id), layout.lane_of(view.id));
    let bar = |bottom: i32| Shape::path("commit-bar", format!("M{x} {top}V{bottom}"));
    if view.standing != RoleView::Leader {
        return vec![bar(top + layout.cell_height)];
    }
    let width = layout.ems(label::SMALL * label::width(&text::COMMIT));
    vec![
        layout.plate(x - 8 - width, lane, width),
        bar(lane + 5),
        layout.label("label small strong end", x - 8, lane, text::COMMIT),
    ]
}

/// Returns the marks of the leader's matchIndex and nextIndex under a follower's cells.
pub fn progress(table: Table, log: &LogView) -> Vec<Shape> {
    let (layout, Some(marks)) = (table.layout, log.marks) else { return Vec::new() };
    let mut shapes = Vec::new();
    if let Some(x) = table.x(marks.matched) {
        shapes.extend(pointer(layout, (x, log.id), MATCH, text::MATCH, Overflow::Left));
    }
    if let Some(x) = table.x(marks.next) {
        shapes.extend(pointer(layout, (x, log.id), NEXT, text::NEXT, Overflow::Right));
        if marks.next > log.last().index {
            shapes.push(Block { rows: (log.id, log.id), columns: (x, x) }.outline(
                layout,
                "nothing-there",
                0,
            ));
        }
    }
    shapes
}

/// The side to which a word that is wider than its cell extends. matchIndex is to the left of nextIndex.
#[derive(Clone, Copy)]
enum Overflow {
    Left,
    Right,
}

/// Returns a symbol and its word under the cell of a server whose left edge is at `x`. The word is omitted if it would
/// run into the margin.
fn pointer(
    layout: &Layout,
    (x, server): (i32, ServerId),
    symbol: &'static str,
    word: Label,
    overflow: Overflow,
) -> Vec<Shape> {
    let (middle, y) = (x + layout.cell_width() / 2, layout.lane_of(server));
    let (distance, width) = (layout.ems(0.65), layout.ems(label::SMALL * label::width(&word)));
    let fits = 2 * distance + width <= layout.column;
    let (symbol_x, class, offset) = match overflow {
        _ if fits => (middle - (distance + width) / 2 + distance / 3, "label small strong", distance),
        Overflow::Right => (middle, "label small strong", distance),
        Overflow::Left => (middle, "label small strong end", -distance),
    };
    let scale = one_decimal(f64::from(layout.label) / 14.0);
    let mut shapes = vec![icon("pointer", symbol, (symbol_x, y), &scale)];
    if offset < 0 || symbol_x + offset + width <= layout.table_end() + layout.label {
        shapes.insert(0, layout.plate(symbol_x + offset - if offset < 0 { width } else { 0 }, y, width));
        shapes.push(layout.label(class, symbol_x + offset, y, word));
    }
    shapes
}

//! The positions and sizes of the log view. Lengths are in CSS pixels.

use super::Plan;
use super::note::INDENT;
use super::plan::MAX_WORD_LINES;
use crate::stage::geometry::{Gutter, Point, Ring};
use crate::stage::lines_between_servers::px;
use crate::stage::logs::cell::{Cell, GAP};
use crate::stage::logs::window::{Extent, Window};
use crate::stage::reason::Grid;
use raftglass_raft::{ServerId, Term};

/// The width below which a row's words move under its cells.
const MIN_WIDE_STAGE: i32 = 600;

/// The limits of a wide or a narrow layout. A size is the width of a column of terms.
struct Limits {
    max_size: i32,
    /// The size below which only the columns get narrower, and long logs are then cropped.
    min_uncropped_size: i32,
    /// The room beside the table, on both sides together.
    padding: i32,
}

const WIDE: Limits = Limits { max_size: 96, min_uncropped_size: 36, padding: 48 };
const NARROW: Limits = Limits { max_size: 56, min_uncropped_size: 20, padding: 12 };

/// A length as a percentage of the size, with its minimum and maximum.
struct Proportion(i32, i32, i32);

impl Proportion {
    fn of(self, size: i32) -> i32 {
        let Proportion(percent, min, max) = self;
        ((size * percent + 50) / 100).max(min).min(max)
    }
}

const WIDE_LABEL: Proportion = Proportion(26, 14, 22);
const WIDE_GAP: Proportion = Proportion(11, GAP, 10);
const WIDE_RADIUS: Proportion = Proportion(42, 17, 36);
const WIDE_GUTTER: Proportion = Proportion(125, 72, 112);
const WIDE_EMPTY_GUTTER: Proportion = Proportion(50, 0, 32);
const WIDE_COMMAND_FONT: Proportion = Proportion(28, 12, 24);
const WIDE_TERM_FONT: Proportion = Proportion(41, 15, i32::MAX);
const WIDE_COMMAND_COLUMN: Proportion = Proportion(125, 0, i32::MAX);

/// The room for the longest word beside a server, in ems.
const DISCONNECTED_EMS: f64 = 8.6;
const CANDIDATE_EMS: f64 = 7.2;
const CRASHED_EMS: f64 = 5.8;

/// More columns than any screen shows. The limit keeps their width within an `i32`.
const MAX_COLUMNS: u64 = 1_000;

/// The number of columns by which a table is sized if a reader adds entries: enough for a few writes and elections.
const MIN_OPEN_COLUMNS: u64 = 6;

/// The width, and the length of a command, below which no column is narrowed to show more entries.
const MIN_COLUMN: i32 = 24;
const MIN_LETTERS: usize = 5;

/// The size below which a low stage cuts off the last rows, so that the others stay legible.
const MIN_SIZE: i32 = 20;

/// The distance from a message's centre to the tip of its arrow, and what an entry with a command adds to it.
const MESSAGE_REACH: i32 = 28;
const COMMAND_REACH: i32 = 11;

const NARROW_GUTTER: i32 = 62;
const NARROW_RADIUS: i32 = 16;
const NARROW_FONT: i32 = 12;
/// The height of a line under a narrow row.
const NARROW_LINE: i32 = 16;
/// The room for a highlight's frame, above and below a narrow row's words together.
const NARROW_FRAMES: i32 = 4;
/// The room below the last row for the signs of a reason.
const SIGNS_HEIGHT: i32 = 14;

/// The geometry of the log view. It depends on the stage's size and on the whole script, but not on the step.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Layout {
    pub(super) plan: Plan,
    /// Whether a row's words are under its cells, as on a phone.
    pub(super) is_narrow: bool,
    /// The font size of labels.
    pub label: i32,
    /// The font size in the cells.
    pub entry_font: i32,
    /// The radius of a server's disc.
    pub radius: i32,
    /// The left edge of the gutter.
    pub left: i32,
    /// The x of the servers' centres.
    pub(super) head: i32,
    /// The left edge of the first cell.
    pub cells: i32,
    /// The upper edge of the first cell.
    pub top: i32,
    /// The number of columns in view.
    pub columns: u64,
    /// The distances from one column to the next, and from one row to the next.
    pub column: i32,
    pub row: i32,
    /// The gap between two columns.
    pub(super) gap: i32,
    pub(super) cell_height: i32,
    /// The number of lines of words under a narrow row, and their maximum width in ems.
    pub(super) word_lines: usize,
    pub(super) room_below: f64,
}

impl Layout {
    /// Returns the largest layout that fits into a stage, centred in it.
    #[must_use]
    pub fn new(plan: Plan, width: i32, height: i32) -> Layout {
        let is_narrow = width < MIN_WIDE_STAGE;
        let limits = if is_narrow { NARROW } else { WIDE };
        let room = width - limits.padding;
        let columns = plan.columns.clamp(if plan.is_open_ended { MIN_OPEN_COLUMNS } else { 1 }, MAX_COLUMNS);
        let with_size = |size| {
            let layout =
                if is_narrow { Layout::narrow(plan, size, room, height) } else { Layout::wide(plan, size) };
            Layout { columns, column: layout.column.max(layout.min_column(usize::MAX)), ..layout }
        };
        let fits = |size: &i32| {
            let layout = with_size(*size);
            let fits_height = is_narrow || layout.height() + 12 <= height;
            fits_height
                && (layout.free_width(room) >= layout.table_width() || *size <= limits.min_uncropped_size)
        };
        let size = (MIN_SIZE..=limits.max_size).rev().find(fits).unwrap_or(MIN_SIZE);
        let layout = with_size(size).fitted_into(room);
        let left = (width - layout.width()).max(0) / 2;
        // Centring leaves the words under a row less room, but no less than the script needs.
        let lost = f64::from(left - limits.padding / 2) / f64::from(layout.label);
        let room_below = (layout.room_below - lost).max(layout.words_width());
        Layout { room_below, ..layout.moved(left, (height - layout.height()).max(0) / 2) }
    }

    /// Narrows the columns until all fit into `room`, or else keeps as many as do. An open-ended table fills it.
    fn fitted_into(self, room: i32) -> Layout {
        let free = self.free_width(room).max(0);
        let narrowest = self.min_column(MIN_LETTERS).max(MIN_COLUMN).min(self.column);
        let column = (free / self.columns as i32).clamp(narrowest, self.column);
        let fitting = u64::from((free / column).unsigned_abs()).max(1);
        Layout {
            column,
            columns: if self.plan.is_open_ended { fitting } else { fitting.min(self.columns) },
            ..self
        }
    }

    /// Returns the part of `room` that is left for the columns.
    fn free_width(&self, room: i32) -> i32 {
        room - (self.cells - self.left) - self.ems(self.margin())
    }

    /// Lays out rows with words on both sides, for cells and gaps of `size` together.
    fn wide(plan: Plan, size: i32) -> Layout {
        let (label, gap) = (WIDE_LABEL.of(size), WIDE_GAP.of(size));
        let radius = WIDE_RADIUS.of(size).min(size / 2 - 1);
        let gutter = if plan.has_gutter {
            WIDE_GUTTER.of(size) + plan.command_reach()
        } else {
            WIDE_EMPTY_GUTTER.of(size)
        };
        let words = match plan {
            Plan { has_disconnected: true, .. } => DISCONNECTED_EMS,
            Plan { has_gutter: true, .. } => CANDIDATE_EMS,
            _ => CRASHED_EMS,
        };
        Layout {
            plan,
            is_narrow: false,
            label,
            entry_font: if plan.letters.is_some() { WIDE_COMMAND_FONT } else { WIDE_TERM_FONT }.of(size),
            radius,
            left: 0,
            head: gutter + radius,
            cells: gutter + 2 * radius + px(f64::from(label) * words),
            top: 2 * label,
            columns: plan.columns,
            // A cell with a command has its term above it, as a word and a number.
            column: if plan.letters.is_some() { WIDE_COMMAND_COLUMN.of(size) } else { size },
            row: size + 2 + if plan.has_lane { label * 11 / 10 } else { 0 },
            gap,
            cell_height: size - gap,
            word_lines: 0,
            room_below: 0.0,
        }
    }

    /// Lays out rows with words under them. The rows share the stage's `height`, whatever the `size` of a column.
    fn narrow(plan: Plan, size: i32, width: i32, height: i32) -> Layout {
        let gutter = if plan.has_gutter { NARROW_GUTTER + plan.command_reach() } else { 0 };
        let (radius, cells) = (NARROW_RADIUS, gutter + 2 * NARROW_RADIUS + 8);
        let room_below = f64::from(width - cells) / f64::from(NARROW_FONT);
        let fitting = plan.words.iter().position(|words| *words <= room_below);
        let word_lines = fitting.map_or(MAX_WORD_LINES, |position| position + 1);
        let lines =
            word_lines as i32 * NARROW_LINE + NARROW_FRAMES + if plan.has_lane { NARROW_LINE + 2 } else { 0 };
        let top = 24;
        let room = (height - top - plan.signs_height()) / plan.rows;
        let cell_height = (room - lines).min((size - GAP).max(32)).max(MIN_SIZE);
        Layout {
            plan,
            is_narrow: true,
            label: NARROW_FONT,
            entry_font: if plan.letters.is_some() {
                NARROW_FONT
            } else {
                (cell_height.min(size) * 46 / 100).max(15)
            },
            radius,
            left: 0,
            head: gutter + radius,
            cells,
            top,
            columns: plan.columns,
            column: size,
            row: room.clamp(cell_height + lines, cell_height + lines + 10),
            gap: GAP,
            cell_height,
            word_lines,
            room_below,
        }
    }

    /// Returns the width of a column that its entries need, with commands of at most `max_letters`.
    fn min_column(&self, max_letters: usize) -> i32 {
        match self.plan.letters {
            Some(letters) => px(self.cell().column_for(letters.min(max_letters), Term(1))) + self.gap,
            None => self.plan.last_term.to_string().len() as i32 * self.entry_font * 7 / 10 + 4 + self.gap,
        }
    }

    /// Returns the same layout at an offset.
    #[must_use]
    pub fn moved(self, x: i32, y: i32) -> Layout {
        Layout { left: self.left + x, head: self.head + x, cells: self.cells + x, top: self.top + y, ..self }
    }

    /// Returns the width from the gutter to the end of the margin.
    #[must_use]
    pub fn width(&self) -> i32 {
        (self.table_end() + self.ems(self.margin())).max(self.cells + self.ems(self.words_width()))
            - self.left
    }

    /// Returns the width of the script's longest line under a row, in ems.
    fn words_width(&self) -> f64 {
        if self.is_narrow { self.plan.words[self.word_lines - 1].min(self.room_below) } else { 0.0 }
    }

    /// Returns the height that a narrow row needs for its words beyond their first line.
    #[must_use]
    pub fn wrapped_height(&self) -> i32 {
        self.word_lines.saturating_sub(1) as i32 * NARROW_LINE
    }

    /// Returns whether the table shows the entries of the script and of `used_columns` without shortening their commands.
    #[must_use]
    pub fn shows_all(&self, used_columns: u64) -> bool {
        self.columns >= self.plan.columns.max(used_columns) && self.column >= self.min_column(usize::MAX)
    }

    /// Returns the width of the margin, in ems.
    pub(super) fn margin(&self) -> f64 {
        if self.is_narrow { 0.0 } else { self.plan.margin[usize::from(self.has_two_lines())] }
    }

    /// Returns the x at which the margin's labels begin.
    pub(super) fn margin_start(&self) -> i32 {
        self.table_end() + self.ems(INDENT)
    }

    /// Returns whether a wide row is high enough for two lines of words.
    pub(super) fn has_two_lines(&self) -> bool {
        self.row >= self.ems(2.5)
    }

    /// Returns the height from the indexes to the end of the last row.
    #[must_use]
    pub fn height(&self) -> i32 {
        2 * self.label + self.plan.rows * self.row + self.plan.signs_height()
    }

    /// Returns the upper edge of the indexes.
    #[must_use]
    pub fn upper_edge(&self) -> i32 {
        self.top - 2 * self.label
    }

    /// Returns the servers as a column on a stage of this size.
    #[must_use]
    pub fn ring(&self, width: f64, height: f64) -> Ring {
        let scale = (f64::from(self.radius) / 26.0).clamp(1.0, 1.35);
        // A message stays clear of the trunk and of the disc.
        let reach = f64::from(MESSAGE_REACH + self.plan.command_reach()) * scale;
        let inner = f64::from(self.head - self.radius) - reach;
        let gutter = Gutter { outer: inner.min(f64::from(self.trunk()) + 24.0 * scale), inner, scale };
        let centre = |row| Point {
            x: f64::from(self.head),
            y: f64::from(self.top + row * self.row + self.cell_height / 2),
        };
        let servers = (0..self.plan.rows).map(centre).collect();
        Ring {
            width,
            height,
            radius: f64::from(self.radius),
            servers,
            gutter: Some(gutter),
            ..Ring::default()
        }
    }

    /// Returns the size of an entry.
    #[must_use]
    pub fn cell(&self) -> Cell {
        let has_only_term = self.plan.letters.is_none();
        Cell {
            column: f64::from(self.cell_width() + GAP),
            height: self.cell_height + 1,
            letter: f64::from(self.entry_font) * if has_only_term { 0.6 } else { 0.66 },
            has_term: self.plan.has_terms,
            has_only_term,
        }
    }

    /// Returns the scroll range of a table with `used_columns`.
    #[must_use]
    pub fn extent(&self, used_columns: u64) -> Extent {
        // An extent adds a spare column for nextIndex, which the used ones include if it is shown.
        Extent {
            view: self.table_width().into(),
            last_index: used_columns.saturating_sub(1),
            column: self.column.into(),
        }
    }

    /// Returns the origin of the rows and of the [`Grid`], which are laid out for gaps of [`GAP`].
    #[must_use]
    pub fn origin(&self) -> (i32, i32) {
        (self.cells - self.inset(), self.top - 1)
    }

    /// Returns the positions at which a reason frames the cells.
    pub(super) fn grid(&self, window: Window) -> Grid {
        let (band, inset) = (self.cell().band(), self.inset());
        let [width, top, row, band, cell_height] =
            [self.table_width(), 1 - inset, self.row, band, self.cell_height - band + 2 * inset]
                .map(f64::from);
        Grid { window, width, top, row, band, cell_height, ..Grid::default() }
    }

    /// Returns the font size of a server's name.
    #[must_use]
    pub fn name_font(&self) -> i32 {
        (self.radius * 68 / 100).clamp(12, 26)
    }

    /// Returns the width of the columns in view.
    #[must_use]
    pub fn table_width(&self) -> i32 {
        self.columns as i32 * self.column
    }

    pub(super) fn table_end(&self) -> i32 {
        self.cells + self.table_width()
    }

    pub(super) fn cell_width(&self) -> i32 {
        self.column - self.gap
    }

    fn inset(&self) -> i32 {
        (self.gap - GAP) / 2
    }

    /// Returns the x of the line that joins the branches.
    pub(super) fn trunk(&self) -> i32 {
        self.left + 4
    }

    /// Returns the x at which a branch ends.
    pub(super) fn rim(&self) -> i32 {
        self.head - self.radius - 6
    }

    pub(super) fn top_of(&self, server: ServerId) -> i32 {
        self.top + server.position() as i32 * self.row
    }

    pub(super) fn middle_of(&self, server: ServerId) -> i32 {
        self.top_of(server) + self.cell_height / 2
    }

    /// Returns the middle of the line directly under a row's cells.
    pub(super) fn lane_of(&self, server: ServerId) -> i32 {
        self.top_of(server) + self.cell_height + if self.is_narrow { 10 } else { self.ems(0.6) }
    }

    /// Returns the middles of a narrow row's lines of words.
    pub(super) fn word_lines_of(&self, server: ServerId) -> impl Iterator<Item = i32> {
        let first = self.lane_of(server) + if self.plan.has_lane { NARROW_LINE } else { 0 };
        (0..self.word_lines as i32).map(move |line| first + line * NARROW_LINE)
    }

    /// Converts a multiple of the labels' font size to pixels.
    pub(super) fn ems(&self, ems: f64) -> i32 {
        px(f64::from(self.label) * ems)
    }
}

impl Plan {
    fn command_reach(&self) -> i32 {
        if self.letters.is_some() { COMMAND_REACH } else { 0 }
    }

    fn signs_height(&self) -> i32 {
        if self.has_signs { SIGNS_HEIGHT } else { 0 }
    }
}

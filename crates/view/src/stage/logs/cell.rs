//! The cell of a log entry: its command, and its part of the band that names its term.

use super::command_label::{KeyForms, ShortForm, label_in_cell, short_form};
use crate::common::shape::Shape;
use crate::common::views::{EntryState, LogView, term_colour};
use raftglass_raft::{Entry, Index, Payload, Term};
use raftglass_text as text;

/// Horizontal gap between the boxes of two log entries, in CSS pixels.
pub const GAP: i32 = 4;

/// Default width of a character in a command, in CSS pixels.
pub const LETTER: f64 = 7.3;

/// The horizontal padding around an entry's term or command, in CSS pixels.
const PADDING: f64 = 4.0;

/// SVG path of a circular arrow.
pub const RETRY: &str = "M3.2 1.5A3.5 3.5 0 1 1 3-1.8M3.5-4.2V-1.2H.6";

/// The size of a cell (the box that shows one log entry) with its band, in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Cell {
    pub column: f64,
    pub height: i32,
    /// Width of a character in CSS pixels, which depends on the browser's minimum font size.
    pub letter: f64,
    /// Whether the cell names its term.
    pub has_term: bool,
    /// Whether the box shows its term in place of its command, as in the paper's figures.
    pub has_only_term: bool,
}

impl Cell {
    /// Returns the height of the band above the box. A low row has none, and names a term in its first box.
    #[must_use]
    pub fn band(&self) -> i32 {
        if self.has_term && !self.has_only_term && f64::from(self.height) >= 3.6 * self.letter {
            (self.letter * 1.7).max(0.37 * f64::from(self.height)) as i32
        } else {
            0
        }
    }

    /// Returns the column width in CSS pixels that a log entry needs for its term and a command of `letters`
    /// characters.
    #[must_use]
    pub fn column_for(&self, letters: usize, term: Term) -> f64 {
        let (command, term) = (letters as f64 * self.letter + PADDING, self.head_width(term));
        (if self.band() > 0 { command.max(term) } else { term + command } + f64::from(GAP)).ceil()
    }

    /// Returns the width of a term's short label.
    fn head_width(&self, term: Term) -> f64 {
        if !self.has_term {
            return 0.0;
        }
        text::term_in_short(term).len() as f64 * self.letter + PADDING / 2.0
    }

    /// Returns the width that the term takes from an entry's box, if it `names_term`. The command keeps some room.
    pub(super) fn head(&self, entry: &Entry, names_term: bool) -> i32 {
        if !names_term || self.has_only_term || self.band() > 0 {
            return 0;
        }
        let head = self.head_width(entry.term) as i32;
        let command = label_in_cell(
            &entry.payload,
            short_form(&entry.payload),
            self.letters_beside(head),
            &KeyForms::default(),
        );
        if command.is_empty() { 0 } else { head }
    }

    /// Returns the number of digits that fit into a box beside a term of `head` pixels.
    pub(super) fn letters_beside(&self, head: i32) -> usize {
        ((f64::from(self.column as i32 - GAP - head) - PADDING) / self.letter) as usize
    }

    /// Returns the width of a label in CSS pixels. Its letters are narrower than those of a command.
    fn label_width(&self, label: &str) -> f64 {
        text::display_width(label) as f64 * self.letter * 0.76 + PADDING
    }

    /// Returns the longest label of `term` that fits into `width` pixels. A bare number looks like an index, so it
    /// is the last resort.
    fn term_label(&self, term: Term, width: i32) -> String {
        let fits = |label: &String| self.label_width(label) <= f64::from(width + 1);
        [text::term_badge(term), text::term_in_short(term)]
            .into_iter()
            .find(fits)
            .unwrap_or_else(|| term.to_string())
    }
}

/// Returns an entry's CSS classes: its durability, its term colour, whether it conflicts with the leader's
/// log, and whether it is a no-op or damaged.
#[must_use]
pub fn class(view: &LogView, index: Index, entry: &Entry) -> String {
    let state = match view.state(index) {
        EntryState::Committed => "committed",
        EntryState::OnDisk | EntryState::InLog => "on-disk",
        EntryState::InMemory => "in-memory",
    };
    let conflicts = if view.conflicts(index) { " conflicts" } else { "" };
    let noop = if entry.payload == Payload::Noop { " noop" } else { "" };
    // Even a committed entry may be missing from this server's disk.
    let unsaved = if view.unsaved().contains(&index.0) { " unsaved" } else { "" };
    let damaged = if view.damaged.contains(&index) { " damaged" } else { "" };
    format!("entry {state} term-{}{conflicts}{noop}{unsaved}{damaged}", term_colour(entry.term))
}

/// Returns the shapes that draw a log entry, underlined if it `conflicts` with the leader's log. The origin is the
/// corner of its box, so the band is above it.
#[must_use]
pub fn shapes(entry: &Entry, conflicts: bool, cell: Cell) -> Vec<Shape> {
    draw(None, entry, conflicts, cell, &KeyForms::default(), &short_form)
}

/// Like [`shapes`], for an entry in its row. It continues the band of its term unless it `is_leftmost`, and a retry
/// has a mark.
#[must_use]
pub fn shapes_in_row(
    view: &LogView,
    index: Index,
    is_leftmost: bool,
    cell: Cell,
    keys: &KeyForms,
    short_form: ShortForm,
) -> Vec<Shape> {
    let Some(entry) = view.log.get(index) else { return Vec::new() };
    let (before, retry) = (view.log.term_at(index.previous()).filter(|_| !is_leftmost), view.retry(index));
    let label = if view.damaged.contains(&index) {
        Some(text::stage::disk::DAMAGE_MARK)
    } else {
        retry.filter(|(_, is_skipped)| *is_skipped).map(|_| text::stage::service::SKIPPED.as_str())
    };
    let relabelled = label.map(|label| Entry::command(entry.term, label.as_bytes()));
    let mut shapes =
        draw(before, relabelled.as_ref().unwrap_or(entry), view.conflicts(index), cell, keys, short_form);
    shapes.extend(retry.map(|_| Shape::Group {
        class: "retry-mark",
        transform: format!("translate({} 1)", cell.column as i32 - GAP - 4),
        shapes: vec![Shape::circle("", 7), Shape::path("", RETRY)],
    }));
    shapes
}

fn draw(
    before: Option<Term>,
    entry: &Entry,
    conflicts: bool,
    cell: Cell,
    keys: &KeyForms,
    short_form: ShortForm,
) -> Vec<Shape> {
    let (band, is_first) = (cell.band(), before != Some(entry.term));
    let (width, height) = (cell.column as i32 - GAP, cell.height - band - 2);
    let baseline = |middle: i32| middle + (cell.letter * 0.62).round() as i32;
    let mut shapes = vec![Shape::Cell { width: width - 1, height }];
    let head = cell.head(entry, is_first || conflicts);
    if cell.has_only_term {
        shapes.push(Shape::words(
            "entry-term alone",
            width / 2,
            baseline(height / 2),
            entry.term.to_string(),
        ));
    } else if band > 0 {
        // A later part fills the round corner of the one before it.
        let start = if is_first { "a4 4 0 0 0-4 4" } else { "h-12a4 4 0 0 1 4 4" };
        shapes.push(Shape::path("term-band", format!("M{width} 0V{}a4 4 0 0 0-4-4H4{start}V0Z", 4 - band)));
        if is_first {
            shapes.push(Shape::words(
                "entry-term banded",
                width / 2,
                baseline(-band / 2) - 1,
                cell.term_label(entry.term, width),
            ));
        }
    } else if head > 0 {
        shapes.push(Shape::path("term-band in-cell", format!("M4 1H{head}V{height}H4l-3-3V4Z")));
        shapes.push(Shape::words(
            "entry-term",
            (head + 1) / 2,
            baseline(height / 2),
            cell.term_label(entry.term, head),
        ));
    }
    let command = label_in_cell(&entry.payload, short_form(&entry.payload), cell.letters_beside(head), keys);
    if !cell.has_only_term && !command.is_empty() {
        let class = if command.starts_with('“') { "entry-command no-effect" } else { "entry-command" };
        shapes.push(Shape::words(class, (head + width) / 2, baseline(height / 2), command));
    }
    if conflicts {
        // A lone term leaves room for the line inside its box, unless that is low.
        let inside = (height * 6 / 7).max(baseline(height / 2) + 4).min(height);
        let (margin, y) = if cell.has_only_term { (width / 5, inside) } else { (3, height) };
        shapes.push(Shape::path("conflict-mark", format!("M{margin} {y}H{}", width - margin)));
    }
    shapes
}

#[cfg(test)]
mod tests;

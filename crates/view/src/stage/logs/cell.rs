//! The cell of a log entry: its term, and its command beside or below it.

use crate::common::shape::Shape;
use crate::common::views::{EntryState, LogView, term_colour};
use raftglass_raft::{Entry, Index, Payload, Term};
use raftglass_text as text;

/// Horizontal gap between the boxes of two log entries, in CSS pixels.
pub const GAP: i32 = 4;

/// Default width of a character in a command, in CSS pixels.
pub const LETTER: f64 = 7.3;

/// The horizontal padding around an entry's term or command, in CSS pixels.
const PADDING: f64 = 8.0;

/// The size of a cell (the box that shows one log entry), in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Cell {
    pub column: f64,
    pub height: i32,
    /// Width of a character in CSS pixels, which depends on the browser's minimum font size.
    pub letter: f64,
}

impl Cell {
    /// Returns whether the entry's box is tall enough for two lines, with the command below the term as in
    /// the paper.
    #[must_use]
    pub fn is_high(&self) -> bool {
        f64::from(self.height) >= 3.8 * self.letter
    }

    /// Returns the column width in CSS pixels that a log entry needs for its term and a command of `letters`
    /// characters.
    #[must_use]
    pub fn column_for(&self, letters: usize, term: Term) -> f64 {
        let command = letters as f64 * self.letter + PADDING;
        let inside = match self.is_high() {
            true if letters > 1 => command.max(self.label_width(&text::term_badge(term))),
            true => command.max(self.term_width(term)),
            false => self.term_width(term) + command,
        };
        (inside + f64::from(GAP)).ceil()
    }

    /// Returns the width of a term's short label in CSS pixels.
    fn term_width(&self, term: Term) -> f64 {
        self.label_width(&text::term_in_short(term)) + PADDING / 2.0
    }

    /// Returns the width of a label in CSS pixels. Its letters are narrower than those of a command.
    fn label_width(&self, label: &str) -> f64 {
        text::display_width(label) as f64 * self.letter * 0.9 + PADDING / 2.0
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

    /// Returns the number of command characters that fit beside or below the term.
    fn max_letters(&self, term: Term) -> usize {
        let taken = if self.is_high() { 0.0 } else { self.term_width(term) };
        // Use only half the padding, so that a single character still fits in a narrow cell.
        let remaining = self.column - f64::from(GAP) - taken;
        ((remaining - PADDING / 2.0) / self.letter) as usize
    }
}

/// Returns the display width of an entry's command in the logs panel, in characters.
#[must_use]
pub fn letters(payload: &Payload) -> usize {
    text::display_width(&text::command_in_short(payload, usize::MAX))
}

/// Returns an entry's CSS classes: its durability, its term colour, whether it conflicts with the leader's
/// log, and whether it is a no-op.
#[must_use]
pub fn class(view: &LogView, index: Index, entry: &Entry) -> String {
    let state = match view.state(index) {
        EntryState::Committed => "committed",
        EntryState::OnDisk | EntryState::InLog => "on-disk",
        EntryState::InMemory => "in-memory",
    };
    let conflicts = if view.conflicts(index) { " conflicts" } else { "" };
    let noop = if entry.payload == Payload::Noop { " noop" } else { "" };
    format!("entry {state} term-{}{conflicts}{noop}", term_colour(entry.term))
}

/// Returns the shapes that draw a log entry, underlined if it `conflicts` with the leader's log. If the
/// command does not fit, only the term is drawn.
#[must_use]
pub fn shapes(entry: &Entry, conflicts: bool, cell: Cell) -> Vec<Shape> {
    shapes_after(None, entry, conflicts, cell)
}

/// Like [`shapes`], for an entry that is drawn after one of the term `before`. Only the first entry of a term says
/// that its number is a term.
#[must_use]
pub fn shapes_after(before: Option<Term>, entry: &Entry, conflicts: bool, cell: Cell) -> Vec<Shape> {
    let label = |width| {
        if before == Some(entry.term) { entry.term.to_string() } else { cell.term_label(entry.term, width) }
    };
    let (width, height) = (cell.column as i32 - GAP, cell.height - 2);
    let mut shapes = vec![Shape::Cell { width: width - 1, height }];
    let term = label(width);
    let command = text::command_in_short(&entry.payload, cell.max_letters(entry.term));
    let baseline = |from: i32, to: i32| (from + to) / 2 + (cell.letter * 0.68).round() as i32;
    if command.is_empty() {
        shapes.push(Shape::words("entry-term", width / 2, baseline(0, height), term));
    } else if cell.is_high() {
        let (half, right) = (height / 2, width - 1);
        let path = format!("M.5 {half}V4.5A4 4 0 0 1 4.5.5H{}A4 4 0 0 1 {right}.5 4.5V{half}Z", right - 4);
        shapes.extend([
            Shape::path("entry-head", path),
            Shape::words("entry-term", width / 2, baseline(0, half), term),
            Shape::words("entry-command", width / 2, baseline(half, height) - 1, command),
        ]);
    } else {
        let head = cell.term_width(entry.term) as i32;
        let path = format!("M{head} .5V{height}.5H4.5A4 4 0 0 1 .5 {}V4.5A4 4 0 0 1 4.5.5Z", height - 4);
        shapes.extend([
            Shape::path("entry-head", path),
            Shape::words("entry-term", head / 2, baseline(0, height), label(head)),
            Shape::words("entry-command", (head + width) / 2, baseline(0, height), command),
        ]);
    }
    if conflicts {
        shapes.push(Shape::path("conflict-mark", format!("M3 {height}H{}", width - 3)));
    }
    shapes
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(term: u64, command: &str) -> Entry {
        Entry { term: Term(term), payload: Payload::Command(command.as_bytes().into()) }
    }

    /// Returns each drawn text with its left x, right x and baseline.
    fn words(entry: &Entry, cell: Cell) -> Vec<(String, f64, f64, i32)> {
        let drawn = shapes(entry, false, cell);
        let words = drawn.into_iter().filter_map(|shape| match shape {
            Shape::Words { at: (x, y), words, .. } => {
                let half = text::display_width(&words) as f64 * cell.letter / 2.0;
                Some((words, f64::from(x) - half, f64::from(x) + half, y))
            }
            _ => None,
        });
        words.collect()
    }

    #[test]
    fn term_and_command_stay_apart_and_in_their_cell() {
        let commands =
            ["set k1 11", "set abcdefghijkl 123456789", "set 名字 张三", "incr x", "a", "", "cas x 5 6"];
        for height in [14, 18, 22, 30, 34] {
            for column in [22.0, 38.0, 49.0, 56.0, 65.0, 72.0, 120.0] {
                for letter in [LETTER, 9.2, 12.1] {
                    let cell = Cell { column, height, letter };
                    for (term, command) in
                        [1, 12, 345].into_iter().flat_map(|term| commands.map(|command| (term, command)))
                    {
                        let found = words(&entry(term, command), cell);
                        let context = format!("{term} {command} in {cell:?}: {found:?}");
                        if let [(_, _, end, first), (_, begin, last, second)] = &found[..] {
                            assert!(end <= begin || second - first > 10, "{context}");
                            assert!(*begin >= 0.0 && *last <= column - f64::from(GAP) + 1.0, "{context}");
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn the_term_is_labelled_as_far_as_there_is_room() {
        let label = |column, height| {
            words(&entry(2, "set x 1"), Cell { column, height, letter: LETTER })[0].0.clone()
        };
        assert_eq!(
            [label(56.0, 34), label(56.0, 22), label(30.0, 34), label(18.0, 34)],
            ["term 2", "T2", "T2", "2"]
        );
    }

    #[test]
    fn column_sized_for_a_command_shows_it_in_full() {
        for (height, command) in
            [(22, "set k1 11"), (30, "set k1 11"), (22, "set counter 100"), (30, "set 名字 张三")]
        {
            let one = entry(7, command);
            let cell = Cell { column: 0.0, height, letter: LETTER };
            let column = cell.column_for(letters(&one.payload), one.term);
            let shown = words(&one, Cell { column, ..cell });
            assert_eq!(shown[1].0, text::command_in_short(&one.payload, usize::MAX), "{height}");
        }
    }
}

//! The cell of a log entry: its command, and its part of the band that names its term.

use super::window::Window;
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
    fn head(&self, entry: &Entry, names_term: bool) -> i32 {
        if !names_term || self.has_only_term || self.band() > 0 {
            return 0;
        }
        let head = self.head_width(entry.term) as i32;
        let command =
            label_in_cell(short_form(&entry.payload), self.letters_beside(head), &KeyForms::default());
        if command.is_empty() { 0 } else { head }
    }

    /// Returns the number of digits that fit into a box beside a term of `head` pixels.
    fn letters_beside(&self, head: i32) -> usize {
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

/// Returns an entry's whole command as the logs write it, such as `x=5`.
#[must_use]
pub fn short_form(payload: &Payload) -> String {
    text::command_in_short(payload, usize::MAX)
}

/// [`short_form`], or a faster function with the same labels. That one reads the whole command, however long it is.
pub type ShortForm<'a> = &'a dyn Fn(&Payload) -> String;

/// Returns the display width of an entry's command in the logs panel, in characters.
#[must_use]
pub fn letters(payload: &Payload) -> usize {
    let command = short_form(payload);
    // In a wide font, the estimate's error adds up to a character.
    command_width(&command) + usize::from(command.len() > 6)
}

/// Estimates the width of a command in digits. The widest letters count one and a half.
fn command_width(command: &str) -> usize {
    // It is not bold, and its hyphen is narrow.
    if command == "no-op" {
        return 4;
    }
    let wide_letters = command.chars().filter(|letter| matches!(letter, 'm' | 'w' | 'A'..='Z' | '…' | '→'));
    text::display_width(command) + wide_letters.count() / 2
}

/// Returns whether a command is at most `max_width` digits wide, without measuring a long one.
fn fits(command: &str, max_width: usize) -> bool {
    // A character has at most four bytes.
    command.len() / 4 <= max_width && command_width(command) <= max_width
}

/// Abbreviates the [short form](short_form) of a command to the width of `max_width` digits.
#[must_use]
pub fn fitted_command(command: &str, max_width: usize) -> String {
    let mut forms = (1..=max_width + 1).rev().map(|length| text::cut_to_width(command.to_owned(), length));
    forms.find(|command| fits(command, max_width)).unwrap_or_default()
}

/// The abbreviation of each key in one table, such as `gre…=`: the longest that fits all cells that need one.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct KeyForms {
    /// The abbreviated keys, each with the number of letters that it keeps.
    shortened: Vec<(String, usize)>,
}

impl KeyForms {
    #[must_use]
    pub fn of(logs: &[LogView], window: &Window, cell: Cell, short_form: ShortForm) -> KeyForms {
        let mut forms = KeyForms::default();
        for view in logs {
            for index in (window.first..window.first + window.columns).map(Index) {
                let Some(entry) = view.log.get(index) else { continue };
                let is_first =
                    window.is_leftmost(index) || view.log.term_at(index.previous()) != Some(entry.term);
                let head = cell.head(entry, is_first || view.conflicts(index));
                forms.make_room(&short_form(&entry.payload), cell.letters_beside(head));
            }
        }
        forms
    }

    /// Shortens the abbreviation of a write's key as far as a cell of `max_width` needs it.
    fn make_room(&mut self, command: &str, max_width: usize) {
        let Some((key, value)) = key_and_value(command) else { return };
        let (KeyPart::Letters(letters), _) = fit_write(key, value, max_width) else { return };
        match self.shortened.iter_mut().find(|(other, _)| other == key) {
            Some((_, kept)) => *kept = letters.min(*kept),
            None => self.shortened.push((key.to_owned(), letters)),
        }
    }

    /// Returns the number of letters in the table's abbreviation of `key`, if it has one.
    fn letters(&self, key: &str) -> Option<usize> {
        self.shortened.iter().find(|(other, _)| other == key).map(|(_, letters)| *letters)
    }
}

/// The part of a write's key that its cell shows.
#[derive(Clone, Copy)]
enum KeyPart {
    Whole,
    /// The first letters, and an ellipsis.
    Letters(usize),
    Nothing,
}

impl KeyPart {
    fn label(self, key: &str, value: &str) -> String {
        match self {
            KeyPart::Whole => format!("{key}={value}"),
            KeyPart::Letters(letters) => format!("{}={value}", abbreviation(key, letters)),
            KeyPart::Nothing => value.to_owned(),
        }
    }
}

fn key_and_value(command: &str) -> Option<(&str, &str)> {
    if command.starts_with('“') { None } else { command.split_once('=') }
}

fn abbreviation(text: &str, letters: usize) -> String {
    text.chars().take(letters).chain(['…']).collect()
}

/// Returns the parts of a write's key and value that fit into `max_width`. The value is empty if nothing fits.
fn fit_write(key: &str, value: &str, max_width: usize) -> (KeyPart, String) {
    let fits = |part: KeyPart, value: &str| fits(&part.label(key, value), max_width);
    let lengths = (1..max_width).rev();

    // The value tells a write from the others, so it stays whole even if the key has to go.
    let abbreviations = lengths.clone().map(KeyPart::Letters);
    for part in [KeyPart::Whole].into_iter().chain(abbreviations).chain([KeyPart::Nothing]) {
        if fits(part, value) {
            return (part, value.to_owned());
        }
    }
    // A value that is cut anyway keeps its key, unless the cell is too narrow for a letter of each.
    for parts in [&[KeyPart::Whole, KeyPart::Letters(1)][..], &[KeyPart::Nothing]] {
        for start in lengths.clone().map(|letters| abbreviation(value, letters)) {
            if let Some(part) = parts.iter().find(|part| fits(**part, &start)) {
                return (*part, start);
            }
        }
    }
    (KeyPart::Nothing, String::new())
}

/// Like [`fitted_command`], but a write is shortened by [`fit_write`], with the table's abbreviation of its key.
fn label_in_cell(whole: String, max_width: usize, keys: &KeyForms) -> String {
    if fits(&whole, max_width) {
        return whole;
    }
    let Some((key, value)) = key_and_value(&whole) else { return fitted_command(&whole, max_width) };
    let (mut part, value) = fit_write(key, value, max_width);
    if let (KeyPart::Letters(own), Some(shared)) = (part, keys.letters(key)) {
        part = KeyPart::Letters(own.min(shared));
    }
    part.label(key, &value)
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
    let command = label_in_cell(short_form(&entry.payload), cell.letters_beside(head), keys);
    if !cell.has_only_term && !command.is_empty() {
        let class = if command.starts_with('“') { "entry-command no-effect" } else { "entry-command" };
        shapes.push(Shape::words(class, (head + width) / 2, baseline(height / 2), command));
    }
    if conflicts {
        // A lone term leaves room for the line inside its box.
        let (margin, y) = if cell.has_only_term { (width / 5, height * 6 / 7) } else { (3, height) };
        shapes.push(Shape::path("conflict-mark", format!("M{margin} {y}H{}", width - margin)));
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
                    let cell = Cell { column, height, letter, has_term: true, has_only_term: false };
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
            words(
                &entry(2, "set x 1"),
                Cell { column, height, letter: LETTER, has_term: true, has_only_term: false },
            )[0]
            .0
            .clone()
        };
        assert_eq!(
            [label(56.0, 34), label(56.0, 22), label(30.0, 34), label(18.0, 34)],
            ["term 2", "T2", "T2", "2"]
        );
    }

    #[test]
    fn a_narrow_cell_shows_a_word_rather_than_its_key() {
        let cell = Cell { column: 52.0, height: 34, letter: LETTER, has_term: true, has_only_term: false };
        let shown = |command| words(&entry(1, command), cell)[1].0.clone();
        assert_eq!(
            ["set x pear", "set x banana", "set x mango", "set y banana", "set x 123456"].map(shown),
            ["x=pear", "banana", "mango", "banana", "123456"]
        );
        assert_eq!(
            ["set greeting hi", "set greeting hello", "set k 123456789", "set key 123456789"].map(shown),
            ["gr…=hi", "hello", "k=123…", "key=1…"]
        );
    }

    /// Returns the labels in the rows of S1 and of S3, which lacks the last of the `writes`.
    fn rows(writes: &[&str], column: f64, height: i32) -> [Vec<String>; 2] {
        let mut lines: Vec<_> = writes.iter().map(|write| format!("propose S1 \"set {write}\"")).collect();
        lines.insert(writes.len() - 1, "wait 99ms\ncrash S3".to_owned());
        let script = format!("servers=3 noop=off\nelect S1\n{}\nwait 99ms", lines.join("\n"));
        let world = crate::stage::reason::tests::world(&script);
        let logs: Vec<_> = world.servers().map(|server| LogView::new(server, &world, None)).collect();
        let cell = Cell { column, height, letter: LETTER, has_term: true, has_only_term: false };
        let columns = writes.len() as u64;
        let keys = KeyForms::of(&logs, &Window { first: 1, columns, cut: 0.0, column }, cell, &short_form);
        [&logs[0], &logs[2]].map(|view| {
            let shapes = (1..=columns)
                .flat_map(|index| shapes_in_row(view, Index(index), index == 1, cell, &keys, &short_form));
            let command = |shape| match shape {
                Shape::Words { class: "entry-command", words, .. } => Some(words),
                _ => None,
            };
            shapes.filter_map(command).collect()
        })
    }

    #[test]
    fn a_long_value_takes_no_key_from_another_cell() {
        let [row, _] =
            rows(&["x 1", "y 2", "x banana", "x distributed", "name 3", "name Al", "name Alice"], 52.0, 34);
        assert_eq!(row, ["x=1", "y=2", "banana", "x=dis…", "name=3", "n…=Al", "Alice"]);
    }

    #[test]
    fn an_abbreviated_key_has_one_form_in_a_table() {
        for (column, height, last, expected) in [
            (135.0, 34, "greeting welcome", ["greeting=hello", "x=1", "greeting=welcome"]),
            (98.0, 34, "greeting welcome", ["gr…=hello", "x=1", "gr…=welcome"]),
            // The first cell of a low row also has its term.
            (98.0, 22, "greeting welcome", ["gr…=hello", "x=1", "gr…=welcome"]),
            (70.0, 34, "greeting welcome", ["g…=hello", "x=1", "welcome"]),
            (98.0, 34, "greeting congratulations", ["g…=hello", "x=1", "g…=congrat…"]),
        ] {
            let [full, shorter] = rows(&["greeting hello", "x 1", last], column, height);
            assert_eq!(full, expected);
            assert_eq!(shorter, expected[..2]);
        }
    }

    #[test]
    fn a_cell_with_room_for_one_thing_shows_the_same_kind_as_its_neighbours() {
        for (has_only_term, expected) in [(false, "j"), (true, "6")] {
            let cell = Cell { column: 20.0, height: 21, letter: LETTER, has_term: true, has_only_term };
            let shown: Vec<_> = words(&entry(6, "j"), cell).into_iter().map(|(text, ..)| text).collect();
            assert_eq!(shown, [expected]);
        }
    }

    #[test]
    fn column_sized_for_a_command_shows_it_in_full() {
        for (height, command) in
            [(22, "set k1 11"), (30, "set k1 11"), (22, "set counter 100"), (30, "set 名字 张三")]
        {
            let one = entry(7, command);
            let cell = Cell { column: 0.0, height, letter: LETTER, has_term: true, has_only_term: false };
            let column = cell.column_for(letters(&one.payload), one.term);
            let shown = words(&one, Cell { column, ..cell });
            assert_eq!(shown[1].0, text::command_in_short(&one.payload, usize::MAX), "{height}");
        }
    }
}

//! The row of indexes above the logs.

use super::cell::{Cell, GAP};
use super::window::Window;
use crate::common::shape::Shape;
use raftglass_text::stage::disk::index_heading;

/// The baseline of the indexes, in CSS pixels.
const BASELINE: i32 = 16;

/// Returns the headings of the visible columns up to the index `last`. The first one also has the word "index". If
/// the columns are too narrow for that, the word takes the place of the first numbers.
#[must_use]
pub fn headings(window: &Window, last: u64, cell: Cell) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for index in window.first..(window.first + window.columns).min(last + 1) {
        let middle = ((index - window.first) as f64 + 0.5) * window.column - window.cut - f64::from(GAP / 2);
        let number = index.to_string();
        if !shapes.is_empty() {
            shapes.push(Shape::words("", middle as i32, BASELINE, number));
            continue;
        }
        let heading = index_heading(index);
        // Most letters of the word are narrower than a digit.
        let half_width = (4.6 + number.len() as f64) * cell.letter / 2.0;
        // The number stays above its own column.
        let rightmost = middle + window.column / 2.0 + f64::from(GAP) - half_width;
        let x = middle.max(half_width).min(rightmost);
        if x >= half_width || index == last {
            shapes.push(Shape::words("", x as i32, BASELINE, heading));
        }
    }
    shapes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::logs::cell::LETTER;

    fn labels(first: u64, cut: f64, column: f64, last: u64) -> Vec<String> {
        let window = Window { first, columns: 4, cut, column };
        let cell = Cell { column, height: 30, letter: LETTER, has_term: true };
        let label = |shape| match shape {
            Shape::Words { words, .. } => words,
            other => panic!("{other:?}"),
        };
        headings(&window, last, cell).into_iter().map(label).collect()
    }

    #[test]
    fn the_first_visible_index_is_named_and_an_empty_column_has_none() {
        assert_eq!(labels(1, 0.0, 52.0, 2), ["index 1", "2"]);
        assert_eq!(labels(8, 0.0, 52.0, 20), ["index 8", "9", "10", "11"]);
        assert_eq!(labels(1, 0.0, 52.0, 0), [""; 0]);
    }

    #[test]
    fn the_word_replaces_a_number_if_it_has_no_room() {
        assert_eq!(labels(1, 0.0, 23.0, 4), ["index 2", "3", "4"]);
        assert_eq!(labels(8, 30.0, 52.0, 10), ["index 9", "10"]);
    }
}

//! The row of indexes above the logs.

use super::cell::{Cell, GAP};
use super::window::Window;
use crate::common::shape::Shape;
use raftglass_text::stage::disk::index_heading;

/// The baseline of the indexes, in CSS pixels.
const BASELINE: i32 = 16;

/// Minimum distance between two numbers, in CSS pixels.
const MIN_DISTANCE: f64 = 1.0;

/// Returns the headings of the visible columns up to the index `last`. The first one also has the word "index", if
/// its column has room for that. Where the numbers would touch, only every second column has one.
#[must_use]
pub fn headings(window: &Window, last: u64, cell: Cell) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for index in window.first..(window.first + window.columns).min(last + 1) {
        let middle = ((index - window.first) as f64 + 0.5) * window.column - window.cut - f64::from(GAP / 2);
        let number = index.to_string();
        let number_width = number.len() as f64 * cell.letter;
        // Most letters of the word are narrower than a digit.
        let named_width = 4.6 * cell.letter + number_width;
        let has_room = named_width <= window.column + f64::from(GAP);
        if shapes.is_empty() && has_room {
            // A column that is partly out of view leaves the word to the next one.
            if named_width <= middle + window.column / 2.0 + f64::from(GAP + GAP / 2) || index == last {
                shapes.push(Shape::words(
                    "",
                    middle.max(named_width / 2.0) as i32,
                    BASELINE,
                    index_heading(index),
                ));
            }
        } else if number_width + MIN_DISTANCE <= window.column || index % 2 == 0 {
            shapes.push(Shape::words("", middle as i32, BASELINE, number));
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
        let cell = Cell { column, height: 30, letter: LETTER, has_term: true, has_only_term: false };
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
    fn no_headings_touch() {
        assert_eq!(labels(1, 0.0, 23.0, 4), ["1", "2", "3", "4"]);
        assert_eq!(labels(100, 0.0, 20.0, 200), ["100", "102"]);
        assert_eq!(labels(8, 30.0, 52.0, 10), ["index 9", "10"]);
    }
}

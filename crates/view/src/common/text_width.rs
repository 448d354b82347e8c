//! Estimates the width of texts in a drawing, whose font is unknown.

use raftglass_text::display_width;

/// The font size that [`width`] assumes, in CSS pixels.
const EM: f64 = 14.0;

/// The width of a digit, and of most letters, in that font.
const DIGIT: f64 = 9.0;

/// The first character of the East Asian scripts.
const FIRST_FULL_WIDTH: char = '\u{2e80}';

fn letter_width(letter: char) -> f64 {
    match letter {
        ' ' | ':' | '.' | ',' | 'i' | 'j' | 'l' | 't' | 'f' | 'r' => 5.4,
        'm' | 'M' | 'W' | '…' | '→' | FIRST_FULL_WIDTH.. => EM,
        'w' | 'A'..='Z' | '=' | '+' | '#' | '<' | '>' => 11.0,
        _ => DIGIT,
    }
}

/// Estimates the width of a bold text of 14 px in CSS pixels.
pub(crate) fn width(text: &str) -> f64 {
    text.chars().map(letter_width).sum()
}

pub(crate) fn in_ems(text: &str) -> f64 {
    width(text) / EM
}

/// Estimates the width of a text in digits: its [`display_width`], plus what its wide letters need beyond that.
pub(crate) fn in_digits(text: &str) -> usize {
    let letters = text.chars().filter(|letter| *letter < FIRST_FULL_WIDTH);
    let excess: f64 = letters.map(|letter| (letter_width(letter) - DIGIT).max(0.0)).sum();
    display_width(text) + (excess / DIGIT) as usize
}

/// Shortens a text to a [`width`] of at most `max_width`, including the ellipsis.
pub(crate) fn fitted(text: &str, max_width: f64) -> String {
    let shorter = text.char_indices().rev().map(|(end, _)| format!("{}…", &text[..end]));
    [text.to_owned()].into_iter().chain(shorter).find(|text| width(text) <= max_width).unwrap_or_default()
}

//! SVG shapes as values: the page renders them as elements, the animated picture as text.

use raftglass_text::common::html_escaping;
use raftglass_text::display_width;
use std::borrow::Cow;
use std::fmt;

/// An SVG shape. Colours come from the CSS class; lengths are in CSS pixels.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Shape {
    Circle {
        class: &'static str,
        at: (i32, i32),
        radius: i32,
    },
    Path {
        class: Cow<'static, str>,
        d: Cow<'static, str>,
        transform: Option<String>,
    },
    /// The rectangle of a log entry, offset by half a pixel for its border.
    Cell {
        width: i32,
        height: i32,
    },
    /// One line of text.
    Words {
        class: &'static str,
        at: (i32, i32),
        words: String,
    },
    Group {
        class: &'static str,
        transform: String,
        shapes: Vec<Shape>,
    },
}

impl Shape {
    /// Creates a circle centered on the origin.
    #[must_use]
    pub fn circle(class: &'static str, radius: i32) -> Shape {
        Shape::Circle { class, at: (0, 0), radius }
    }

    #[must_use]
    pub fn path(class: impl Into<Cow<'static, str>>, d: impl Into<Cow<'static, str>>) -> Shape {
        Shape::Path { class: class.into(), d: d.into(), transform: None }
    }

    /// Creates a line of text at the given position.
    #[must_use]
    pub fn words(class: &'static str, x: i32, y: i32, words: String) -> Shape {
        Shape::Words { class, at: (x, y), words }
    }
}

/// Formats the shape as SVG markup.
impl fmt::Display for Shape {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Shape::Circle { class, at: (x, y), radius } => {
                write!(f, "<circle class=\"{class}\"")?;
                // 0 is the default.
                for (name, value) in [("cx", x), ("cy", y)].iter().filter(|(_, value)| **value != 0) {
                    write!(f, " {name}=\"{value}\"")?;
                }
                write!(f, " r=\"{radius}\"/>")
            }
            Shape::Path { class, d, transform: None } => write!(f, "<path class=\"{class}\" d=\"{d}\"/>"),
            Shape::Path { class, d, transform: Some(transform) } => {
                write!(f, "<path class=\"{class}\" transform=\"{transform}\" d=\"{d}\"/>")
            }
            Shape::Cell { width, height } => {
                write!(f, "<rect x=\".5\" y=\".5\" width=\"{width}\" height=\"{height}\" rx=\"4\"/>")
            }
            Shape::Words { class, at: (x, y), words } => {
                write!(f, "<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{}</text>", escaped(words))
            }
            Shape::Group { class, transform, shapes } => {
                write!(f, "<g class=\"{class}\" transform=\"{transform}\">")?;
                shapes.iter().try_for_each(|shape| shape.fmt(f))?;
                f.write_str("</g>")
            }
        }
    }
}

/// Formats a number with at most one decimal place. The standard formatting of floats would add 7 kB to the page.
#[must_use]
pub fn one_decimal(number: f64) -> String {
    let tenths = (number * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    match (tenths.abs() / 10, tenths.abs() % 10) {
        (whole, 0) => format!("{sign}{whole}"),
        (whole, part) => format!("{sign}{whole}.{part}"),
    }
}

/// Escapes text for XML content or attributes.
#[must_use]
pub fn escaped(text: &str) -> String {
    // XML does not allow most control characters.
    let allowed: String = text.chars().filter(|letter| !letter.is_control()).collect();
    html_escaping::escaped(&allowed)
}

/// Wraps text into lines of at most `max_width` units, since SVG has no word wrap. A unit is half a character of
/// the text's [`display_width`].
#[must_use]
pub fn lines_of(text: &str, max_width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_inclusive([' ', '，', '。', '：', '；']) {
        match lines.last_mut() {
            Some(line) if 2 * display_width(&format!("{line}{}", word.trim_end())) <= max_width => {
                line.push_str(word)
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines.into_iter().map(|line| line.trim_end().to_owned()).collect()
}

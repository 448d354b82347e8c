//! The SVG elements of the diagram. Lengths are in CSS pixels, and `diagram.css` has the colours of the classes.

use crate::common::shape::escaped;
use crate::common::text_width;
use crate::common::views::term_colour;
use raftglass_raft::Term;
use std::fmt::{self, Display};

/// The factor by which the average regular letter is narrower than the bold one that [`text_width`] assumes.
const REGULAR_WIDTH: f64 = 0.93;

/// A `<g>` element whose content is in parts. A growing picture adds parts at the end and changes few others, so the page
/// replaces only those.
#[derive(Clone, Debug)]
pub struct Group {
    /// The name and value of the element's only attribute.
    pub attribute: (&'static str, String),
    pub parts: Vec<String>,
}

impl Group {
    pub(super) fn new(class: &str, parts: impl IntoIterator<Item = String>) -> Group {
        Group { attribute: ("class", class.into()), parts: parts.into_iter().collect() }
    }
}

impl Display for Group {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, value) = &self.attribute;
        write!(formatter, "<g {name}=\"{value}\">{}</g>", self.parts.concat())
    }
}

/// One line of text, with a bold part that may be empty.
#[derive(Clone, Debug)]
pub struct Words {
    text: String,
    bold: String,
}

impl Words {
    pub fn new(text: impl ToString, bold: impl ToString) -> Words {
        Words { text: text.to_string(), bold: bold.to_string() }
    }

    pub fn plain(text: impl ToString) -> Words {
        Words::new(text, "")
    }

    pub fn bold(text: impl ToString) -> Words {
        Words::new(text.to_string(), text)
    }

    pub fn width(&self, size: f64) -> f64 {
        let (all, bold) = (text_width::in_ems(&self.text), text_width::in_ems(&self.bold));
        let regular = if self.text.is_ascii() { REGULAR_WIDTH } else { 1.0 };
        size * ((all - bold) * regular + bold * 1.03)
    }

    /// Returns the first of `forms` that is at most `room` wide.
    pub fn fitting(forms: &[Words], size: f64, room: f64) -> Option<&Words> {
        forms.iter().find(|form| form.width(size) <= room)
    }

    /// Renders the words with their vertical middle at `y`.
    pub fn at(&self, class: &str, (x, y): (f64, f64), size: f64) -> String {
        let (mut text, bold) = (escaped(&self.text), escaped(&self.bold));
        if !bold.is_empty() {
            text = text.replacen(&bold, &format!("<tspan class=\"dg-bold\">{bold}</tspan>"), 1);
        }
        let y = y + 0.35 * size;
        format!(
            "<text class=\"dg-words {class}\" x=\"{x:.1}\" y=\"{y:.1}\" font-size=\"{size:.1}\">{text}</text>"
        )
    }

    /// Renders the words in a frame that is centred on a point.
    pub fn framed(&self, class: &str, (x, y): (f64, f64), size: f64) -> String {
        let Bounds { left, top, right, bottom } = self.frame((x, y), size);
        rect(class, (left, right), (top, bottom - top), size * 0.35) + &self.at("dg-middle", (x, y), size)
    }

    pub fn frame(&self, (x, y): (f64, f64), size: f64) -> Bounds {
        let (across, down) = (self.width(size) / 2.0 + size * 0.3, size * 0.68);
        Bounds { left: x - across, top: y - down, right: x + across, bottom: y + down }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

impl Bounds {
    pub fn overlaps(&self, other: &Bounds) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }
}

/// Renders a rectangle with round corners, or nothing if it has no width.
pub fn rect(class: &str, (left, right): (f64, f64), (top, height): (f64, f64), radius: f64) -> String {
    if right <= left {
        return String::new();
    }
    let width = right - left;
    format!(
        "<rect class=\"{class}\" x=\"{left:.1}\" y=\"{top:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" rx=\"{radius:.1}\"/>"
    )
}

pub fn path(class: &str, d: &str) -> String {
    format!("<path class=\"{class}\" d=\"{d}\"/>")
}

/// Returns the path data of straight lines through `points`.
pub fn through(points: impl IntoIterator<Item = (f64, f64)>) -> String {
    let points: Vec<String> = points.into_iter().map(|(x, y)| format!("{x:.1} {y:.1}")).collect();
    format!("M{}", points.join("L"))
}

/// Moves `inner` from the origin to a point, and scales it.
pub fn placed((x, y): (f64, f64), scale: f64, inner: &str) -> String {
    format!("<g transform=\"translate({x:.1} {y:.1}) scale({scale:.2})\">{inner}</g>")
}

/// Gives `inner` the colours of a term.
pub fn in_term(class: &str, term: Term, inner: &str) -> String {
    format!("<g class=\"{class} term-{}\">{inner}</g>", term_colour(term))
}

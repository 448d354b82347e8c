//! The parts that marks are made of: labels, badges and arrows.

use crate::common::shape::{Shape, one_decimal};
use crate::stage::geometry::Point;
use crate::stage::outlines::{group, outline, pair, width};

const LINE_HEIGHT: i32 = 18;
const PADDING: f64 = 7.0;

/// The factor on a line's estimated width, which may be too low for a wide font.
const SPARE_WIDTH: f64 = 1.05;

/// Radius of a badge, in CSS pixels.
pub(super) const BADGE_RADIUS: f64 = 9.0;

// The signs in badges, as SVG paths.
pub(super) const TICK: &str = "M-4 0-1 3.5 4.5-3.5";
pub(super) const EQUAL: &str = "M-4-2H4M-4 2H4";
pub(super) const UNEQUAL: &str = "M-4-2H4M-4 2H4M2.5-5-2.5 5";
pub(super) const UNKNOWN: &str = "M-3-2.5A3 3 0 1 1 1.5 0Q0 1 0 2M0 5V5.1";
pub(super) const DISK: &str = "M-4-3A4 1.6 0 0 1 4-3V3A4 1.6 0 0 1-4 3ZM4-3A4 1.6 0 0 1-4-3";
pub(super) const REPLY: &str = "M4 0H-4M-1-3.5-4.5 0-1 3.5";

/// The colour of a mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Tone {
    /// An operand.
    Plain,
    Yes,
    No,
    /// A pending step or result.
    Open,
    Warning,
}

impl Tone {
    pub(super) fn class(self) -> &'static str {
        match self {
            Tone::Plain => "operand",
            Tone::Yes => "operand yes",
            Tone::No => "operand no",
            Tone::Open => "operand undecided",
            Tone::Warning => "operand skipped",
        }
    }

    /// Returns a path in this colour.
    pub(super) fn path(self, class: &str, d: String) -> Shape {
        Shape::path(format!("{} {class}", self.class()), d)
    }
}

/// A few lines of text in a box.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Label(pub(super) Vec<(Tone, String)>);

impl Label {
    pub(super) fn size(&self) -> Point {
        let widest = self.0.iter().map(|(_, line)| width(line)).fold(0.0, f64::max);
        Point { x: widest * SPARE_WIDTH + 2.0 * PADDING, y: f64::from(LINE_HEIGHT * self.0.len() as i32 + 4) }
    }

    /// Returns versions of one line, longest first: the comparison with its result and without it, or that a check
    /// was skipped.
    pub(super) fn in_one_line(&self) -> Vec<Label> {
        let comparison = self.0.iter().take_while(|(tone, _)| *tone == Tone::Plain).last();
        let result = self.0.iter().find(|(tone, _)| !matches!(tone, Tone::Plain | Tone::Warning));
        let lines = match (comparison, result, self.0.last()) {
            (.., Some(skipped @ (Tone::Warning, _))) => vec![skipped.clone()],
            (Some((_, comparison)), Some((tone, result)), _) => {
                vec![(*tone, format!("{comparison} · {result}")), (*tone, comparison.clone())]
            }
            _ => self.0.iter().take(1).cloned().collect(),
        };
        lines.into_iter().map(|line| Label(vec![line])).collect()
    }

    /// Returns the box, which has the colour of the last line.
    pub(super) fn shape(&self, centre: Point, scale: f64) -> Shape {
        let top = 14 - LINE_HEIGHT * self.0.len() as i32 / 2;
        let line = |(number, (tone, line)): (i32, &(Tone, String))| {
            Shape::words(tone.class(), 0, top + number * LINE_HEIGHT, line.clone())
        };
        let shapes = [outline(self.size(), 7)].into_iter().chain((0..).zip(&self.0).map(line)).collect();
        let tone = self.0.last().map_or(Tone::Plain, |(tone, _)| *tone);
        let label = Shape::Group {
            class: "operand-label",
            transform: format!("scale({})", one_decimal(scale)),
            shapes,
        };
        group(tone.class(), centre, vec![label])
    }
}

/// Returns a small circle with a sign in it.
pub(super) fn badge(tone: Tone, sign: &'static str, centre: Point, scale: f64) -> Shape {
    let shapes = vec![Shape::circle("", BADGE_RADIUS as i32), Shape::path("", sign)];
    let badge =
        Shape::Group { class: "operand-badge", transform: format!("scale({})", one_decimal(scale)), shapes };
    group(tone.class(), centre, vec![badge])
}

/// Returns the SVG path of a straight arrow.
pub(super) fn arrow(from: Point, to: Point) -> String {
    let length = from.distance(&to).max(1.0);
    let (x, y) = (5.0 * (from.x - to.x) / length, 5.0 * (from.y - to.y) / length);
    let [one, other] =
        [1.0, -1.0].map(|side| pair(&Point { x: to.x + x - side * y, y: to.y + y + side * x }));
    format!("M{}L{to}M{one}L{to}L{other}", pair(&from), to = pair(&to))
}

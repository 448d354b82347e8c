//! The parts that marks are made of: colours, badges and arrows.

use crate::common::shape::{Shape, one_decimal};
use crate::stage::geometry::Point;
use crate::stage::outlines::{group, pair};

/// Radius of a badge, in CSS pixels.
pub(super) const BADGE_RADIUS: f64 = 9.0;

// The signs in badges, as SVG paths.
pub const TICK: &str = "M-4 0-1 3.5 4.5-3.5";
pub const EQUAL: &str = "M-4-2H4M-4 2H4";
pub const UNEQUAL: &str = "M-4-2H4M-4 2H4M2.5-5-2.5 5";
pub const UNKNOWN: &str = "M-3-2.5A3 3 0 1 1 1.5 0Q0 1 0 2M0 5V5.1";
pub const DISK: &str = "M-4-3A4 1.6 0 0 1 4-3V3A4 1.6 0 0 1-4 3ZM4-3A4 1.6 0 0 1-4-3";
pub const REPLY: &str = "M4 0H-4M-1-3.5-4.5 0-1 3.5";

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

/// Returns a small circle with a sign in it.
pub(super) fn badge(tone: Tone, sign: &'static str, centre: Point, scale: f64) -> Shape {
    let shapes = vec![Shape::circle("", BADGE_RADIUS as i32), Shape::path("", sign)];
    let badge =
        Shape::Group { class: "operand-badge", transform: format!("scale({})", one_decimal(scale)), shapes };
    group(tone.class(), centre, vec![badge])
}

/// Returns the SVG path of a straight arrow, whose head extends `head` pixels to each side.
pub(super) fn arrow(from: Point, to: Point, head: f64) -> String {
    let length = from.distance(&to).max(1.0);
    let (x, y) = (head * (from.x - to.x) / length, head * (from.y - to.y) / length);
    let [one, other] =
        [1.0, -1.0].map(|side| pair(&Point { x: to.x + x - side * y, y: to.y + y + side * x }));
    format!("M{}L{to}M{one}L{to}L{other}", pair(&from), to = pair(&to))
}

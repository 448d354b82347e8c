//! Lines of text in the log view.

use super::Layout;
use crate::common::shape::{Shape, one_decimal};
pub(super) use crate::common::text_width::in_ems as width;
use crate::stage::message_icons::Glyph;
use crate::stage::server_shape::icon;

/// The font sizes of the classes `large` and `small` in ems, as in the style sheets.
const LARGE: f64 = 1.15;
pub const SMALL: f64 = 0.9;
/// The factor by which a bold word may exceed its estimate in a wide font.
const STRONG: f64 = 1.1;
/// The room for a tick after a text, in ems.
const TICK: f64 = 1.6;
/// The separator of two labels in one line.
pub const SEPARATOR: &str = " · ";

/// A part of a line, which has one style and is never wrapped.
#[derive(Clone, PartialEq, Debug)]
pub struct Phrase {
    pub class: &'static str,
    pub text: String,
    /// The width to which the phrase is padded, in ems, so that those after it align across the rows.
    pub min_width: f64,
    pub has_tick: bool,
}

impl Phrase {
    pub fn new(class: &'static str, text: impl ToString) -> Phrase {
        Phrase { class, text: text.to_string(), min_width: 0.0, has_tick: false }
    }

    /// Returns the width in ems.
    fn width(&self) -> f64 {
        let factors = [("large", LARGE), ("strong", STRONG)].into_iter();
        let scale: f64 =
            factors.filter(|(class, _)| self.class.contains(class)).map(|(_, factor)| factor).product();
        (scale * width(&self.text) + if self.has_tick { TICK } else { 0.0 }).max(self.min_width)
    }
}

/// Phrases that are written one after another.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct TextLine(Vec<Phrase>);

impl TextLine {
    /// The distance between two phrases of different styles, in ems.
    const GAP: f64 = 0.5;

    /// Appends a phrase, unless it is empty. Neighbours of one style become one text.
    pub fn push(&mut self, phrase: Phrase) {
        match self.0.last_mut() {
            _ if phrase.text.is_empty() => {}
            Some(last) if last.class == phrase.class && !last.has_tick && last.min_width == 0.0 => {
                *last = Phrase { text: format!("{}{SEPARATOR}{}", last.text, phrase.text), ..phrase };
            }
            _ => self.0.push(phrase),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the width in ems.
    pub fn width(&self) -> f64 {
        (self.0.iter().map(|phrase| phrase.width() + Self::GAP).sum::<f64>() - Self::GAP).max(0.0)
    }

    /// Draws the line from `x` on, with its vertical middle at `y`.
    pub fn draw(&self, layout: &Layout, mut x: i32, y: i32) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for phrase in &self.0 {
            shapes.push(layout.label(phrase.class, x, y, &phrase.text));
            x += layout.ems(phrase.width());
            if phrase.has_tick {
                let scale = one_decimal(f64::from(layout.label) / 13.0);
                shapes.push(icon("tick", Glyph::VoteGranted.mark(), (x - layout.ems(0.4), y), &scale));
            }
            x += layout.ems(Self::GAP);
        }
        shapes
    }
}

impl FromIterator<Phrase> for TextLine {
    fn from_iter<I: IntoIterator<Item = Phrase>>(phrases: I) -> TextLine {
        let mut line = TextLine::default();
        phrases.into_iter().for_each(|phrase| line.push(phrase));
        line
    }
}

/// Fills lines of `max_width` ems with the phrases. A phrase that is wider than that gets a line of its own.
pub fn wrap(phrases: &[Phrase], max_width: f64) -> Vec<TextLine> {
    let (mut lines, mut start) = (Vec::new(), 0);
    while start < phrases.len() {
        let line = |end: usize| phrases[start..end].iter().cloned().collect::<TextLine>();
        let end =
            (start + 1..=phrases.len()).rfind(|end| line(*end).width() <= max_width).unwrap_or(start + 1);
        lines.push(line(end));
        start = end;
    }
    lines
}

/// Returns the smallest width in ems at which [`wrap`] needs at most `max_lines` lines, and none is too wide.
pub fn wrapped_width(phrases: &[Phrase], max_lines: usize) -> f64 {
    let first_line = |end: usize| phrases[..end].iter().cloned().collect::<TextLine>().width();
    if max_lines == 1 || phrases.is_empty() {
        return first_line(phrases.len());
    }
    let with_break_at = |end: usize| first_line(end).max(wrapped_width(&phrases[end..], max_lines - 1));
    (1..=phrases.len()).map(with_break_at).fold(f64::INFINITY, f64::min)
}

impl Layout {
    /// Returns a label whose vertical middle is at `y`.
    pub(super) fn label(&self, class: &'static str, x: i32, y: i32, text: impl ToString) -> Shape {
        Shape::words(class, x, y + self.ems(0.36), text.to_string())
    }

    /// Returns the background of a text under a row, which interrupts the lines that run from row to row.
    pub(super) fn plate(&self, x: i32, y: i32, width: i32) -> Shape {
        let half = self.ems(0.42);
        Shape::path("label-plate", format!("M{x} {}h{width}v{}H{x}Z", y - half, 2 * half + 1))
    }

    /// Draws up to two lines above each other, beside the row whose cells begin at `top`. Empty ones are left out.
    pub(super) fn stack(&self, x: i32, top: i32, [upper, lower]: &[TextLine; 2]) -> Vec<Shape> {
        let offset = if upper.is_empty() || lower.is_empty() { 0 } else { self.ems(0.62) };
        // Beside low cells, the lines extend downwards, where a partition's line leaves more room.
        let y = top + (self.cell_height / 2).max((2 * offset).min(self.row / 2 - 3));
        [upper.draw(self, x, y - offset), lower.draw(self, x, y + offset)].concat()
    }
}

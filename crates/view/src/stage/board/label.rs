//! Lines of text in the log view.

use super::Layout;
use crate::common::shape::Shape;
pub(super) use crate::common::text_width::in_ems as width;

impl Layout {
    /// Returns a label whose vertical middle is at `y`.
    pub(super) fn label(&self, class: &'static str, x: i32, y: i32, text: impl ToString) -> Shape {
        Shape::words(class, x, y + self.ems(0.36), text.to_string())
    }

    /// Returns up to two labels above each other, whose common middle is at `y`. Empty ones are left out.
    pub(super) fn stack(&self, x: i32, y: i32, lines: [(&'static str, &str); 2]) -> Vec<Shape> {
        let offset = if lines.iter().any(|(_, text)| text.is_empty()) { 0 } else { self.ems(0.62) };
        let placed =
            lines.into_iter().zip([y - offset, y + offset]).filter(|((_, text), _)| !text.is_empty());
        placed.map(|((class, text), y)| self.label(class, x, y, text)).collect()
    }
}

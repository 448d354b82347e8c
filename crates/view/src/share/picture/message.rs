//! Draws a message in flight as the stage does.

use super::recording::Flight;
use crate::common::shape::Shape;
use crate::common::views::term_colour;
use crate::stage::message_icons::arrow_transform;

/// Renders a message around the origin. `degrees` is the direction of its receiver. An entry shows its term if it has
/// no command, or if the picture `hides_commands`.
pub fn markup(flight: &Flight, degrees: i32, hides_commands: bool) -> String {
    let glyph = flight.glyph;
    let transform = Some(arrow_transform(degrees, flight.cargo.is_some()));
    let arrow = Shape::Path { class: "arrowhead".into(), d: glyph.arrow().into(), transform };
    let Some(cargo) = &flight.cargo else {
        let outline = Shape::path("outline", glyph.outline());
        let mark = Shape::path("mark", glyph.mark());
        return format!("<g class=\"{}\">{arrow}{outline}{mark}</g>", glyph.class());
    };
    // As on the stage, an entry without its command is nearly square, and its arrow and count move closer.
    let width = if hides_commands { 28 } else { 46 };
    let entry = |term, offset: i32| {
        let (colour, x, y) = (term_colour(term), offset - width / 2, -12 - offset);
        format!(
            "<rect class=\"term-{colour}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"24\" rx=\"4\"/>"
        )
    };
    let (first, last) =
        (cargo.first_term.map(|term| entry(term, 5)).unwrap_or_default(), entry(cargo.term, 0));
    let has_only_term = hides_commands || cargo.command.is_empty();
    let command =
        Shape::words("", 0, 4, if has_only_term { cargo.term.to_string() } else { cargo.command.clone() });
    let scaled = |shape: Shape| {
        if hides_commands { format!("<g transform=\"scale(.72)\">{shape}</g>") } else { shape.to_string() }
    };
    let count =
        flight.weight.clone().map(|count| scaled(Shape::words("count", 30, -14, count))).unwrap_or_default();
    let (colour, arrow) = (term_colour(cargo.term), scaled(arrow));
    format!("<g class=\"cargo term-{colour}\">{arrow}{first}{last}{command}</g>{count}")
}

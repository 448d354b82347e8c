//! Draws a message in flight as the stage does.

use super::recording::Flight;
use crate::common::shape::Shape;
use crate::common::views::term_colour;
use crate::stage::message_icons::arrow_transform;

/// Renders a message around the origin. `degrees` is the direction of its receiver.
pub fn markup(flight: &Flight, degrees: i32) -> String {
    let glyph = flight.glyph;
    let transform = Some(arrow_transform(degrees, flight.cargo.is_some()));
    let arrow = Shape::Path { class: "arrowhead".into(), d: glyph.arrow().into(), transform };
    let Some(cargo) = &flight.cargo else {
        let outline = Shape::path("outline", glyph.outline());
        let mark = Shape::path("mark", glyph.mark());
        return format!("<g class=\"{}\">{arrow}{outline}{mark}</g>", glyph.class());
    };
    let entry = |term, x: i32, y: i32| {
        format!(
            "<rect class=\"term-{}\" x=\"{x}\" y=\"{y}\" width=\"46\" height=\"24\" rx=\"4\"/>",
            term_colour(term)
        )
    };
    let first = cargo.first_term.map(|term| entry(term, -18, -17)).unwrap_or_default();
    let last = entry(cargo.term, -23, -12);
    let command = Shape::words("", 0, 4, cargo.command.clone());
    let count = flight.weight.clone().map(|count| Shape::words("count", 30, -14, count).to_string());
    let colour = term_colour(cargo.term);
    format!("<g class=\"cargo term-{colour}\">{arrow}{first}{last}{command}</g>{}", count.unwrap_or_default())
}

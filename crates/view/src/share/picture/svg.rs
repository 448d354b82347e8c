//! The parts of an SVG file that animated and still pictures share.

use super::disks;
use super::recording::Frame;
use crate::common::shape::{Shape, escaped, lines_of};
use crate::common::views::LogView;
use crate::stage::geometry::Ring;
use crate::stage::lines_between_servers;
use crate::stage::logs::cell::{self, Cell};
use crate::stage::logs::command_label;
use crate::stage::logs::window::Window;
use crate::stage::reason::Grid;
use crate::stage::service::Drawing;
use raftglass_raft::{Index, Payload};
use raftglass_text::{self as text, Sentence};

pub const STYLE: &str = include_str!("picture.css");

/// The left and right margin. This and the following sizes are in CSS pixels.
pub const SIDE_MARGIN: i32 = 20;
pub const LINE_HEIGHT: i32 = 20;
pub const HEADER_HEIGHT: i32 = 22;

/// Returns the start tag of a picture, with its title and description.
pub fn header(width: i32, height: i32, title: &str, description: &str) -> String {
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\" lang=\"{}\"><title>{}</title><desc>{}</desc>",
        text::language().tag(),
        escaped(title),
        escaped(description)
    )
}

/// Renders a picture's background and border.
pub fn sheet(width: i32, height: i32) -> String {
    format!(
        "<rect class=\"sheet\" x=\".5\" y=\".5\" width=\"{}\" height=\"{}\" rx=\"10\"/>",
        width - 1,
        height - 1
    )
}

/// Returns the network links, and the lines from each leader to its followers.
pub fn lines(ring: &Ring, frame: &Frame) -> Vec<Shape> {
    let links = lines_between_servers::links_with_cuts(ring, &frame.servers, &frame.cut_links);
    links.into_iter().chain(lines_between_servers::following(ring, &frame.servers)).collect()
}

/// Renders the parts of the service that are behind the ring, and those in front of it. A note replaces the heading.
pub fn service(ring: &Ring, frame: &Frame, explains: bool) -> [Vec<String>; 2] {
    let Drawing { tints, boundaries, values, labels, clients, has_note } = Drawing::new(&frame.service, ring);
    let clients = clients.into_iter().map(|(_, shape)| shape).collect();
    let mut layers = [[tints, boundaries].concat(), [values, clients, labels].concat()]
        .map(|shapes| shapes.iter().map(Shape::to_string).collect::<Vec<_>>());
    layers[1].extend((!has_note).then(|| disks::memory_heading(explains)));
    layers
}

/// Renders the entries of an index at `x`. `rows` yields each log with its y coordinate, and `show` receives
/// each SVG fragment with its CSS class.
pub fn log_column<'a>(
    index: Index,
    is_leftmost: bool,
    x: f64,
    size: Cell,
    (keys, short_form): (&command_label::KeyForms, command_label::ShortForm),
    rows: impl Iterator<Item = (i32, &'a LogView)>,
    show: &mut dyn FnMut(&str, String),
) {
    for (y, log) in rows {
        let Some(entry) = log.log.get(index) else { continue };
        let y = y + size.band();
        let mut shapes = cell::shapes_in_row(log, index, is_leftmost, size, keys, short_form);
        // A saved run has bare terms, but not the script that hides the commands.
        if !size.has_only_term && matches!(&entry.payload, Payload::Command(command) if command.is_empty()) {
            let (x, y) = ((size.column as i32 - cell::GAP) / 2, (size.height - size.band()) / 2 + 4);
            shapes.push(Shape::words("alone", x, y, entry.term.to_string()));
        }
        let inside: String = shapes.iter().map(Shape::to_string).collect();
        show(&cell::class(log, index, entry), format!("<g transform=\"translate({x:.0} {y})\">{inside}</g>"));
    }
}

/// Returns the positions of the cells in rows of this height.
pub fn grid(window: Window, width: f64, row: i32, cell: Cell) -> Grid {
    let [top, row, band, cell_height] =
        [HEADER_HEIGHT, row, cell.band(), cell.height - cell.band() - 1].map(f64::from);
    Grid { window, width, top, row, band, cell_height, ..Grid::default() }
}

/// Renders a sentence and its citation of the paper, as one element per line. See [`lines_of`] for the unit
/// of `max_width`.
pub fn sentence_lines(text: &Sentence, max_width: usize) -> Vec<String> {
    let lines = lines_of(&format!("{} {}", text.sentence, text.section), max_width);
    let first = if lines.len() > 1 { 26 } else { 36 };
    let mut svg = Vec::new();
    for (number, line) in lines.iter().enumerate() {
        let y = first + LINE_HEIGHT * number as i32;
        let (line, section) = match line.strip_suffix(text.section) {
            Some(line) if !text.section.is_empty() => {
                (line, format!("<tspan class=\"cited\">{}</tspan>", text.section))
            }
            _ => (&**line, String::new()),
        };
        svg.push(format!("<text x=\"{SIDE_MARGIN}\" y=\"{y}\">{}{section}</text>", escaped(line)));
    }
    svg
}

//! The parts around the logs of a picture: the headings, each server's term and vote, and the words of a reason.

use crate::common::shape::{Shape, lines_of};
use crate::common::views::{ServerView, term_colour};
use crate::stage::reason::ReasonWords;
use crate::stage::server_shape::{CYLINDER, icon};
use raftglass_text::Label;
use raftglass_text::stage::disk as text;

/// The width of the names, terms and votes. This and the following lengths are in CSS pixels.
pub const NAMES_WIDTH: i32 = 112;
/// The height of the heading, which is above the origin.
pub const HEADING_HEIGHT: i32 = 26;
/// The distance between the panel's edge and its contents.
pub const PADDING: i32 = 10;
/// The distance between the dots of a count.
const DOT_STEP: i32 = 13;
/// The middles of the columns of terms and of votes.
const COLUMNS: [i32; 2] = [42, 80];

fn heading(x: i32, y: i32, title: Label, detail: Option<Label>) -> String {
    let detail =
        detail.map(|detail| format!("<tspan class=\"cited\"> · {detail}</tspan>")).unwrap_or_default();
    format!("<text class=\"log-owner heading\" x=\"{x}\" y=\"{y}\">{title}{detail}</text>")
}

/// Renders the heading of the ring. Unless it `explains`, it does not say what a crash does.
pub fn memory_heading(explains: bool) -> String {
    heading(20, 15, text::IN_MEMORY, explains.then_some(text::ERASED))
}

/// Renders the panel around contents of this size, with its headings.
pub fn panel(width: i32, height: i32, has_votes: bool, explains: bool) -> String {
    let titles = COLUMNS.into_iter().zip([text::TERM, text::VOTE]).take(1 + usize::from(has_votes));
    let rule = Shape::path("row-line", format!("M{}.5 4V{}", NAMES_WIDTH - 10, height - 4));
    format!(
        "<rect class=\"lanes\" x=\"-{PADDING}\" y=\"-{HEADING_HEIGHT}\" width=\"{}\" height=\"{}\" rx=\"10\"/>{}{}<g class=\"log-indexes\">{}</g>{rule}",
        width + 2 * PADDING,
        height + HEADING_HEIGHT + 4,
        icon("disk", CYLINDER, (6, -12), "0.65"),
        heading(18, -7, text::ON_DISK, explains.then_some(text::SURVIVES)),
        titles
            .zip(["term-title", ""])
            .map(|((x, title), class)| Shape::words(class, x, 16, title.to_string()).to_string())
            .collect::<String>(),
    )
}

/// Renders a server's name, term, vote and disk fault. `y` is the middle of its cells.
pub fn row_head(view: &ServerView, y: i32, has_votes: bool) -> String {
    let mut shapes = vec![Shape::words("log-owner", 0, y + 4, view.id.to_string())];
    let values = view.term_and_vote().into_iter().flatten().take(1 + usize::from(has_votes));
    for ((value, is_saved), (x, class)) in values.zip(COLUMNS.into_iter().zip(["disk-term", "disk-vote"])) {
        shapes.extend(
            (!is_saved).then(|| Shape::path("unsaved-value", format!("M{} {}h30v18h-30Z", x - 15, y - 9))),
        );
        shapes.push(Shape::words(class, x, y + 4, value));
    }
    let fault = view.disk.and_then(|disk| disk.faults().first().copied());
    shapes.extend(fault.map(|fault| Shape::words("disk-fault", 0, y - 12, fault.to_owned())));
    format!(
        "<g class=\"term-{}\">{}</g>",
        term_colour(view.term),
        shapes.iter().map(Shape::to_string).collect::<String>()
    )
}

/// Renders the words of a reason at `top`, as wide as the panel. Returns the markup and its height.
pub fn reason(words: &ReasonWords, width: i32, top: i32) -> (String, i32) {
    let dot = |(number, is_counted): (i32, &bool)| {
        let class = if *is_counted { "tally-dot counted" } else { "tally-dot" };
        Shape::Circle { class, at: (6 + DOT_STEP * number, top + 17), radius: 4 }.to_string()
    };
    let dots: String = (0..).zip(&words.dots).map(dot).collect();
    let indent = DOT_STEP * words.dots.len() as i32;
    let wrap = |class, text: &str| {
        lines_of(text.trim(), ((width - indent) / 4) as usize).into_iter().map(move |line| (class, line))
    };
    let lines = wrap("log-owner", &words.title).chain(wrap("cited", &words.detail));
    let lines: Vec<String> = (1..)
        .zip(lines)
        .map(|(number, (class, line))| {
            Shape::words(class, 4 + indent, top + 3 + 18 * number, line).to_string()
        })
        .collect();
    let (width, height) = (width + 2 * PADDING, 18 * lines.len() as i32 + 14);
    let markup = format!(
        "<g class=\"{}\"><rect class=\"plate\" x=\"-{PADDING}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" rx=\"10\"/>{dots}</g>{}",
        words.class(),
        lines.concat()
    );
    (markup, height)
}

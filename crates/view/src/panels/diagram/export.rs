//! Exports the diagram as a standalone SVG file with a legend: for slides and exam sheets, dark on white.

use super::chart::MarkKind;
use super::diagram_view::{DiagramView, Drawing};
use super::draw_lanes::icon;
use super::drawing_area::DrawingArea;
use super::markup::{Words, in_term, path, placed, rect, through};
use super::viewport::Viewport;
use crate::share::picture::with_attributes;
use crate::stage::server_shape::CROSS;
use raftglass_raft::Term;
use raftglass_text::panels::diagram as text;
use raftglass_text::panels::diagram::Key;
use std::fmt::{self, Write as _};

/// The footer of an exported diagram, which identifies its run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Origin {
    /// Text with the run's seed and its numbers of servers and actions.
    pub run: String,
    /// Warning text if the cluster's rules deviate from Raft, otherwise `None`.
    pub modified: Option<String>,
}

/// The width of the exported diagram without its margins. This and the following sizes are in CSS pixels.
const WIDTH: f64 = 1_200.0;
const LEFT_MARGIN: f64 = 72.0;
const TOP_MARGIN: f64 = 56.0;
const LANE_HEIGHT: f64 = 72.0;
const RIGHT_MARGIN: f64 = 24.0;
const LEGEND_HEIGHT: f64 = 40.0;
const FOOTER_LINE_HEIGHT: f64 = 28.0;

const FONT: f64 = 12.0;

/// Renders the visible range as a standalone SVG file, whose `width` and `height` are in CSS pixels.
#[must_use]
pub fn export(diagram: &DiagramView, view: &Viewport, origin: &Origin) -> String {
    let mut svg = String::with_capacity(65_536);
    // Writing to a string never fails.
    let _ = write_file(&mut svg, diagram, view, origin);
    with_attributes(&svg, super::STYLE)
}

fn write_file(svg: &mut String, diagram: &DiagramView, view: &Viewport, origin: &Origin) -> fmt::Result {
    let height = LANE_HEIGHT * diagram.lanes() as f64 + DrawingArea::STRIP + DrawingArea::AXIS;
    let area = diagram.area(view.window, WIDTH, height);
    let drawing = diagram.draw(&area, view.shows_all, None);
    let warning_height = if origin.modified.is_some() { FOOTER_LINE_HEIGHT } else { 0.0 };
    let (width, height) = (
        LEFT_MARGIN + WIDTH + RIGHT_MARGIN,
        TOP_MARGIN + area.height + LEGEND_HEIGHT + FOOTER_LINE_HEIGHT + warning_height,
    );
    let title = text::title(view.window.from, view.window.to.min(diagram.now()));
    write!(
        svg,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\"><title>{title}</title><rect width=\"{width}\" height=\"{height}\" fill=\"#fff\"/>"
    )?;
    *svg += &Words::bold(title).at("", (16.0, 26.0), 20.0);
    for server in diagram.servers() {
        let y = TOP_MARGIN + area.y(server);
        *svg += &Words::bold(server).at("", (16.0, y - 5.0), 16.0);
        let (_, term) = diagram.lane_label(server, view.window.to);
        if term > Term::ZERO {
            *svg += &Words::plain(text::term(term)).at("dg-soft", (16.0, y + 12.0), FONT);
        }
    }
    write!(
        svg,
        "<svg x=\"{LEFT_MARGIN}\" y=\"{TOP_MARGIN}\" width=\"{WIDTH}\" height=\"{:.1}\">{}",
        area.height, drawing.svg
    )?;
    let now = area.x(diagram.now());
    *svg += &path("dg-now-line", &through([(now, area.top()), (now, area.bottom())]));
    svg.push_str("</svg>");
    let far = matches!(diagram, DiagramView::Far(_));
    write_legend(svg, TOP_MARGIN + area.height + LEGEND_HEIGHT / 2.0 + 4.0, &drawing, far)?;
    let y = height - FOOTER_LINE_HEIGHT / 2.0;
    *svg += &Words::plain(&origin.run).at("dg-soft", (16.0, y), FONT);
    if let Some(modified) = &origin.modified {
        *svg += &Words::bold(modified).at("dg-bad", (16.0, y - FOOTER_LINE_HEIGHT), FONT);
    }
    svg.push_str("</svg>\n");
    Ok(())
}

/// Returns the legend's rows, each an SVG sample 32 px wide and its label. `far` and `near` select the rows
/// for the overview and for the detailed chart; `has` and `has_losses` select those for marks and lost
/// messages.
#[must_use]
pub fn legend_rows(
    (far, near): (bool, bool),
    has: impl Fn(MarkKind) -> bool,
    has_losses: bool,
) -> Vec<(String, &'static str)> {
    let line = |attributes: &str| format!("<path class=\"dg-arrow\" {attributes} d=\"M0 0H26\"/>");
    let arrow = |attributes: &str| line(attributes) + &path("dg-tip", "M32 0l-8 3.4v-6.8Z");
    let lane = |class: &str| rect(class, (1.0, 31.0), (-7.0, 14.0), 3.0);
    let sign = |sign: MarkKind| placed((16.0, 0.0), 1.0, &icon(sign));
    let cell = |class: &str| rect(class, (9.0, 23.0), (-7.0, 14.0), 3.0);
    let histogram =
        |class: &str| format!("<path class=\"dg-traffic{class}\" d=\"M0 8V-2H8V-6H24V2H32V8Z\"/>");
    let rows = [
        (far, histogram(""), Key::Traffic),
        (far && has_losses, histogram(" lost"), Key::Losses),
        (near, arrow("stroke-width=\"1.8\""), Key::Request),
        (near, arrow("stroke-width=\"0.9\""), Key::Heartbeat),
        (near, arrow("stroke-width=\"1.4\" stroke-dasharray=\"3.6\""), Key::Answer),
        (
            near && has_losses,
            line("stroke-width=\"1.8\"") + &placed((26.0, 0.0), 1.2, &path("dg-lost", CROSS)),
            Key::Lost,
        ),
        (true, lane("dg-leads"), Key::Leader),
        (true, lane("dg-runs"), Key::Candidate),
        (true, if near { lane("dg-follows") } else { path("dg-follows", "M0 0H32") }, Key::Follower),
        (has(MarkKind::Crash), path("dg-stands", "M2 0H32"), Key::Stopped),
        (has(MarkKind::TimedOut), sign(MarkKind::TimedOut), Key::Timeout),
        (has(MarkKind::Granted), sign(MarkKind::Granted), Key::Vote),
        (has(MarkKind::Durable), sign(MarkKind::Durable), Key::Durable),
        (has(MarkKind::Stored), cell("dg-cell stored"), Key::Entries),
        (
            has(MarkKind::Commit),
            if near { cell("dg-cell commit") } else { path("dg-commit-tick", "M16 -4V4") },
            Key::Commit,
        ),
    ];
    let used = rows.into_iter().filter(|(used, ..)| *used);
    used.map(|(_, shape, key)| (in_term("dg-sample", Term(1), &shape), text::key(key))).collect()
}

/// Writes a legend of the items that occur in the drawing.
fn write_legend(svg: &mut String, y: f64, drawing: &Drawing, far: bool) -> fmt::Result {
    let mut x = 16.0;
    for (shape, label) in legend_rows((far, !far), |sign| drawing.signs.contains(&sign), drawing.loses) {
        let words = Words::plain(label);
        svg.write_str(&placed((x, y), 1.0, &(shape + &words.at("", (38.0, 0.0), FONT))))?;
        x += 48.0 + words.width(FONT);
    }
    Ok(())
}

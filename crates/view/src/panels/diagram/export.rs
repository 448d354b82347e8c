//! Exports the diagram as a standalone SVG file with a legend: for slides and exam sheets, dark on white.

use super::chart::MarkKind;
use super::diagram_view::{DiagramView, Drawing};
use super::draw;
use super::drawing_area::DrawingArea;
use super::viewport::Viewport;
use raftglass_raft::Term;
use raftglass_sim::Micros;
use raftglass_text::common::html_escaping::escaped;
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

const STYLE: &str = include_str!("export.css");

/// Renders the visible range as a standalone SVG file, whose `width` and `height` are in CSS pixels.
#[must_use]
pub fn export(diagram: &DiagramView, view: &Viewport, origin: &Origin) -> String {
    let mut svg = String::with_capacity(65_536);
    // Writing to a string never fails.
    let _ = write_file(&mut svg, diagram, view, origin);
    svg
}

fn write_file(svg: &mut String, diagram: &DiagramView, view: &Viewport, origin: &Origin) -> fmt::Result {
    let lanes = diagram.lanes();
    let area = DrawingArea::new(view.window, WIDTH, LANE_HEIGHT * lanes as f64 + DrawingArea::AXIS, lanes);
    let drawing = diagram.draw(&area, view.folds, None);
    let warning_height = if origin.modified.is_some() { FOOTER_LINE_HEIGHT } else { 0.0 };
    let (width, height) = (
        LEFT_MARGIN + WIDTH + RIGHT_MARGIN,
        TOP_MARGIN + area.height + LEGEND_HEIGHT + FOOTER_LINE_HEIGHT + warning_height,
    );
    let title = text::title(view.window.from, view.window.to.min(diagram.now()));
    write!(
        svg,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\"><title>{title}</title><style>{STYLE}</style>\
         <rect width=\"{width}\" height=\"{height}\" fill=\"#fff\"/><text class=\"title\" x=\"16\" y=\"32\">{title}</text>"
    )?;
    for server in diagram.servers() {
        let y = TOP_MARGIN + area.y(server);
        write!(svg, "<text class=\"name\" x=\"16\" y=\"{:.1}\">{}</text>", y + 1.0, server)?;
        let (_, term) = diagram.lane_label(server, view.window);
        if term > Term::ZERO {
            write!(svg, "<text class=\"soft\" x=\"16\" y=\"{:.1}\">{}</text>", y + 16.0, text::term(term))?;
        }
    }
    write!(
        svg,
        "<svg x=\"{LEFT_MARGIN}\" y=\"{TOP_MARGIN}\" width=\"{WIDTH}\" height=\"{:.1}\">{}",
        area.height, drawing.svg
    )?;
    write_current_time(svg, diagram.now(), &area)?;
    svg.push_str("</svg>");
    let far = matches!(diagram, DiagramView::Far(_));
    write_legend(svg, TOP_MARGIN + area.height + LEGEND_HEIGHT / 2.0 + 4.0, &drawing, far)?;
    let mut y = height - FOOTER_LINE_HEIGHT / 2.0 + 4.0;
    write!(svg, "<text class=\"soft\" x=\"16\" y=\"{y}\">{}</text>", escaped(&origin.run))?;
    if let Some(modified) = &origin.modified {
        y -= FOOTER_LINE_HEIGHT;
        write!(svg, "<text class=\"not-raft\" x=\"16\" y=\"{y}\">{}</text>", escaped(modified))?;
    }
    svg.push_str("</svg>\n");
    Ok(())
}

/// Draws the line of the current time, and shades the future.
fn write_current_time(svg: &mut String, now: Micros, area: &DrawingArea) -> fmt::Result {
    let now = area.x(now).max(0.0);
    if now >= area.width {
        return Ok(());
    }
    let (width, height) = (area.width - now, area.bottom());
    write!(
        svg,
        "<rect class=\"dg-after\" x=\"{now:.1}\" y=\"0\" width=\"{width:.1}\" height=\"{height:.1}\"/>\
         <path class=\"dg-now\" d=\"M{now:.1} 0V{height:.1}\"/>"
    )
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
    let line = |class: &str| {
        format!(
            "<path class=\"dg-arrow {class}\" d=\"M0 0H28\"/><path class=\"dg-heads {class}\" d=\"M32 0l-7 3.2v-6.4Z\"/>"
        )
    };
    let cross = "<path class=\"dg-arrow append asks\" d=\"M0 0H26\"/><path class=\"dg-heads append\" d=\"M22 -4l8 8m0 -8l-8 8\"/>";
    let bar = |class: &str, shape: &str| format!("<g class=\"{class} term-1\">{shape}</g>");
    let sign = |sign: MarkKind| {
        let (class, shape) = draw::mark_icon(sign);
        format!("<path class=\"dg-mark {class} term-1\" transform=\"translate(16 0)\" d=\"{shape}\"/>")
    };
    let histogram =
        |class: &str| format!("<path class=\"dg-traffic{class}\" d=\"M0 8V-2H8V-6H24V2H32V8Z\"/>");
    let rows = [
        (far, histogram(""), Key::Traffic),
        (far && has_losses, histogram(" lost"), Key::Losses),
        (near, line("vote asks"), Key::Vote),
        (near, line("append asks"), Key::Entries),
        (near, line("heartbeat asks"), Key::Heartbeat),
        (near, line("append answers"), Key::Answer),
        (near && has_losses, cross.to_owned(), Key::Lost),
        (true, bar("dg-leads", "<rect y=\"-7\" width=\"32\" height=\"14\" rx=\"3\"/>"), Key::Leader),
        (true, bar("dg-runs", "<rect x=\"1\" y=\"-6\" width=\"30\" height=\"12\" rx=\"3\"/>"), Key::Candidate),
        (true, bar("dg-follows", "<path d=\"M0 0H32\"/>"), Key::Follower),
        (has(MarkKind::Crash), bar("dg-stands", "<path d=\"M2 0H32\"/>"), Key::Stopped),
        (has(MarkKind::TimedOut), sign(MarkKind::TimedOut), Key::Timeout),
        (has(MarkKind::Durable), sign(MarkKind::Durable), Key::Durable),
        (
            has(MarkKind::Commit),
            "<path class=\"dg-mark commit\" d=\"M14 -5V5\"/><text class=\"dg-index\" x=\"18\" y=\"4\">3</text>".to_owned(),
            Key::Commit,
        ),
    ];
    rows.into_iter().filter(|(used, ..)| *used).map(|(_, shape, key)| (shape, text::key(key))).collect()
}

/// Writes a legend of the items that occur in the drawing.
fn write_legend(svg: &mut String, y: f64, drawing: &Drawing, far: bool) -> fmt::Result {
    let mut x = 16.0;
    for (shape, label) in legend_rows((far, !far), |sign| drawing.signs.contains(&sign), drawing.loses) {
        write!(
            svg,
            "<g transform=\"translate({x:.0} {y:.1})\">{shape}<text x=\"40\" y=\"4\">{label}</text></g>"
        )?;
        // An estimate of the label's width.
        x += 56.0 + label.chars().map(|c| if c.is_ascii() { 6.6 } else { 12.0 }).sum::<f64>();
    }
    Ok(())
}

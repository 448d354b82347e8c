//! Renders lanes, arrows and marks as SVG, for the page and the exported file. Style sheets colour them by class.

use super::chart::{Arrow, Chart, End, Lane, MarkKind, State, Stretch};
use super::drawing_area::{DrawingArea, MessageLine};
use super::hit_test::Item;
use super::visible_items::{MergedItem, VisibleItems};
use crate::common::views::term_colour;
use raftglass_raft::{Kind, ServerId, Term};
use raftglass_sim::{Gist, Micros};
use raftglass_text::panels::diagram as text;
use std::fmt::{self, Write as _};

/// The width of a term's label, in CSS pixels.
const TERM_WIDTH: f64 = 52.0;
/// The width of a commit index's label, in CSS pixels.
const INDEX_WIDTH: f64 = 22.0;
/// Axis labels closer to an edge than this many CSS pixels are aligned inward, so that they are not clipped.
const AXIS_LABEL_MARGIN: f64 = 28.0;
/// Distance between the repeated term labels on a leader's bar, in CSS pixels.
const TERM_LABEL_SPACING: f64 = 320.0;
/// The width of the crown icon in a leader's bar, in CSS pixels.
const CROWN_WIDTH: f64 = 22.0;
/// CSS classes of arrows, in drawing order. The arrowheads of a class share one path.
const ARROW_CLASSES: [&str; 6] =
    ["heartbeat asks", "heartbeat answers", "append answers", "append asks", "vote answers", "vote asks"];

/// Renders the content of the diagram's `<svg>`: time axis, lanes, arrows and marks. The lane of `selected`
/// is highlighted.
#[must_use]
pub fn content(
    chart: &Chart,
    area: &DrawingArea,
    visible: &VisibleItems,
    selected: Option<ServerId>,
) -> String {
    content_with(chart, area, visible, selected, text::tick)
}

/// Renders the content of the diagram's `<svg>`, as [`content`] does, but formats the times on the axis with
/// `label`.
#[must_use]
pub fn content_with(
    chart: &Chart,
    area: &DrawingArea,
    visible: &VisibleItems,
    selected: Option<ServerId>,
    label: impl Fn(Micros) -> String,
) -> String {
    let mut svg = String::with_capacity(32_768);
    // Writing to a string never fails.
    let _ = write_axis(&mut svg, area, label);
    let _ = write_content(&mut svg, chart, area, visible, selected);
    svg
}

fn write_content(
    svg: &mut String,
    chart: &Chart,
    area: &DrawingArea,
    visible: &VisibleItems,
    selected: Option<ServerId>,
) -> fmt::Result {
    for lane in &chart.lanes {
        write_highlight(svg, area, lane.server, selected)?;
        write!(svg, "<path class=\"dg-base\" d=\"M0 {:.1}H{:.0}\"/>", area.y(lane.server), area.width)?;
    }
    write_arrows(svg, chart, area, visible)?;
    for lane in &chart.lanes {
        write_lane(svg, chart, area, lane)?;
    }
    write_marks(svg, chart, area, visible)
}

pub(super) fn write_axis(
    svg: &mut String,
    area: &DrawingArea,
    label: impl Fn(Micros) -> String,
) -> fmt::Result {
    let bottom = area.bottom();
    svg.push_str("<g class=\"dg-scale\">");
    for at in area.window.scale(area.width) {
        let x = area.x(at).round();
        let anchor = match x {
            x if x < AXIS_LABEL_MARGIN => " text-anchor=\"start\"",
            x if x > area.width - AXIS_LABEL_MARGIN => " text-anchor=\"end\"",
            _ => "",
        };
        write!(svg, "<path d=\"M{x}.5 0V{}\"/>", bottom + 4.0)?;
        write!(svg, "<text x=\"{x}\" y=\"{}\"{anchor}>{}</text>", bottom + 18.0, label(at))?;
    }
    svg.push_str("</g>");
    Ok(())
}

/// Writes a rectangle that highlights the server's lane, if the server is selected.
pub(super) fn write_highlight(
    svg: &mut String,
    area: &DrawingArea,
    server: ServerId,
    selected: Option<ServerId>,
) -> fmt::Result {
    if selected != Some(server) {
        return Ok(());
    }
    let (y, width, height) = (area.y(server) - area.lane() / 2.0, area.width, area.lane());
    write!(
        svg,
        "<rect class=\"dg-chosen\" x=\"0\" y=\"{y:.1}\" width=\"{width:.0}\" height=\"{height:.1}\"/>"
    )
}

/// Returns the visible stretches (periods of constant role and term) of a server's lane, each with its left
/// and right x in CSS pixels.
fn visible_stretches<'a>(
    chart: &'a Chart,
    area: &'a DrawingArea,
    lane: &'a Lane,
) -> impl Iterator<Item = (&'a Stretch, f64, f64)> {
    let first = lane.stretches.partition_point(|stretch| stretch.from <= area.window.from).saturating_sub(1);
    let begins = lane.stretches.iter().skip(first);
    let ends = lane.stretches.iter().skip(first + 1).map(|next| next.from).chain([chart.to]);
    begins
        .zip(ends)
        .take_while(|(stretch, _)| stretch.from <= area.window.to)
        .map(|(stretch, end)| (stretch, area.x(stretch.from).max(-20.0), area.x(end).min(area.width + 20.0)))
        .filter(|(_, from, to)| to > from)
}

fn write_lane(svg: &mut String, chart: &Chart, area: &DrawingArea, lane: &Lane) -> fmt::Result {
    let y = area.y(lane.server);
    let mut before: Option<Term> = None;
    write!(svg, "<g class=\"dg-lane\" data-lane=\"{}\">", lane.server)?;
    for (stretch, from, to) in visible_stretches(chart, area, lane) {
        let Stretch { state, term, .. } = *stretch;
        let class = state_class(state);
        write!(svg, "<g class=\"{class} term-{}\">", term_colour(term))?;
        let width = (to - from).max(0.5);
        match state {
            State::Leader | State::Candidate => {
                let inset = if state == State::Candidate { 1.0 } else { 0.0 };
                let (top, height) = (y - DrawingArea::BAR + inset, 2.0 * (DrawingArea::BAR - inset));
                write!(
                    svg,
                    "<rect x=\"{from:.1}\" y=\"{top:.1}\" width=\"{width:.1}\" height=\"{height}\" rx=\"3\"/>"
                )?;
            }
            State::Follower | State::Stopped => write!(svg, "<path d=\"M{from:.1} {y:.1}H{to:.1}\"/>")?,
        }
        // A leader's bar repeats its term. Other stretches have a label where the term begins.
        let is_new = before != Some(term) && area.x(stretch.from) >= 0.0;
        match state {
            _ if term == Term::ZERO => {}
            State::Leader => write_leader_terms(svg, area, stretch, (from, to), y)?,
            State::Candidate | State::Follower if is_new && to - from >= TERM_WIDTH => {
                let (right, up) =
                    if state == State::Candidate { (8.0, DrawingArea::BAR + 4.0) } else { (2.0, 7.0) };
                write!(
                    svg,
                    "<text x=\"{:.1}\" y=\"{:.1}\">{}</text>",
                    from + right,
                    y - up,
                    text::term(term)
                )?;
            }
            _ => {}
        }
        before = Some(term);
        svg.push_str("</g>");
    }
    svg.push_str("</g>");
    Ok(())
}

/// Repeats the term along a leader's bar, so that it is visible at any scroll position.
pub(super) fn write_leader_terms(
    svg: &mut String,
    area: &DrawingArea,
    stretch: &Stretch,
    (from, to): (f64, f64),
    y: f64,
) -> fmt::Result {
    let begins = area.x(stretch.from);
    // The first visible label.
    let mut x = begins + ((from - begins) / TERM_LABEL_SPACING).floor() * TERM_LABEL_SPACING + CROWN_WIDTH;
    while x + TERM_WIDTH <= to {
        if x >= from {
            write!(svg, "<text x=\"{x:.1}\" y=\"{:.1}\">{}</text>", y + 4.0, text::term(stretch.term))?;
        }
        x += TERM_LABEL_SPACING;
    }
    Ok(())
}

pub(super) fn state_class(state: State) -> &'static str {
    match state {
        State::Follower => "dg-follows",
        State::Candidate => "dg-runs",
        State::Leader => "dg-leads",
        State::Stopped => "dg-stands",
    }
}

/// Returns the CSS class of a message's arrow, by message type and by request or reply.
fn arrow_class(arrow: &Arrow) -> &'static str {
    let is_request = arrow.trip.kind.is_request();
    let number = match arrow.trip.kind {
        Kind::RequestVote | Kind::PreVote | Kind::TimeoutNow => 5,
        Kind::RequestVoteReply | Kind::PreVoteReply => 4,
        _ if arrow.routine && is_request => 0,
        _ if arrow.routine || arrow.trip.kind == Kind::ConfirmTermReply => 1,
        Kind::AppendEntries | Kind::ConfirmTerm => 3,
        Kind::AppendEntriesReply | Kind::ConfirmTermReply => 2,
    };
    ARROW_CLASSES.get(number).copied().unwrap_or_default()
}

fn write_arrows(svg: &mut String, chart: &Chart, area: &DrawingArea, visible: &VisibleItems) -> fmt::Result {
    let mut heads: [String; ARROW_CLASSES.len()] = Default::default();
    svg.push_str("<g class=\"dg-arrows\">");
    for (class_name, heads) in ARROW_CLASSES.into_iter().zip(&mut heads) {
        for drawn in visible.arrows.iter().filter(|drawn| arrow_class(drawn.what) == class_name) {
            let line = area.line(drawn.what, chart);
            write_arrow(svg, drawn.what, drawn.count, class_name, &line)?;
            write_head(heads, drawn.what, &line)?;
        }
    }
    for (class, heads) in ARROW_CLASSES.iter().zip(heads).filter(|(_, heads)| !heads.is_empty()) {
        write!(svg, "<path class=\"dg-heads {class}\" d=\"{heads}\"/>")?;
    }
    svg.push_str("</g>");
    Ok(())
}

fn write_arrow(svg: &mut String, arrow: &Arrow, count: u32, class: &str, line: &MessageLine) -> fmt::Result {
    let ((x, y), (to_x, to_y)) = (line.from, line.to);
    let end = match arrow.end {
        End::Flying => "flying",
        End::Held { .. } => "held",
        End::Received { .. } => "received",
        End::Lost { .. } => "lost",
    };
    let refuses = if arrow.trip.gist == Gist::Refuses { " refuses" } else { "" };
    let many = if count > 1 { " many" } else { "" };
    write!(
        svg,
        "<path class=\"dg-arrow {class}{refuses}{many}\" data-kind=\"{}\" data-id=\"{}\" data-end=\"{end}\" \
         data-from=\"{}\" data-to=\"{}\" d=\"M{x:.1} {y:.1}L{to_x:.1} {to_y:.1}\"/>",
        arrow.trip.kind.name(),
        arrow.trip.id.0,
        arrow.trip.from,
        arrow.trip.to
    )
}

/// Writes the end of an arrow: a head if the message arrives, a cross if it is lost, a pause sign if it is
/// held.
fn write_head(heads: &mut String, arrow: &Arrow, line: &MessageLine) -> fmt::Result {
    let ((x, y), (to_x, to_y)) = (line.from, line.to);
    match arrow.end {
        End::Lost { .. } => write!(heads, "M{:.1} {:.1}l8 8m0 -8l-8 8", to_x - 4.0, to_y - 4.0),
        End::Held { .. } => write!(heads, "M{:.1} {:.1}v10m4 -10v10", to_x - 2.0, to_y - 5.0),
        End::Flying | End::Received { .. } => {
            let length = (to_x - x).hypot(to_y - y).max(0.1);
            let (ux, uy) = ((to_x - x) / length, (to_y - y) / length);
            let corner = |side: f64| (to_x - 7.0 * ux - 3.2 * side * uy, to_y - 7.0 * uy + 3.2 * side * ux);
            let ((left_x, left_y), (right_x, right_y)) = (corner(1.0), corner(-1.0));
            write!(heads, "M{to_x:.1} {to_y:.1}L{left_x:.1} {left_y:.1}L{right_x:.1} {right_y:.1}Z")
        }
    }
}

fn write_marks(svg: &mut String, chart: &Chart, area: &DrawingArea, visible: &VisibleItems) -> fmt::Result {
    // Positions of the commit index labels drawn so far. A label must not overlap another one or a term
    // label.
    let mut index_labels: Vec<(Option<ServerId>, f64)> = Vec::new();
    svg.push_str("<g class=\"dg-marks\">");
    // The most important marks are drawn last, on top.
    for kind in MarkKind::ALL.into_iter().rev() {
        for MergedItem { what: mark, .. } in visible.marks.iter().filter(|drawn| drawn.what.sign == kind) {
            let stretch = mark.server.and_then(|server| chart.stretch(server, mark.at));
            let term = stretch.map_or(Term::ZERO, |stretch| stretch.term);
            write_mark_icon(svg, area, kind, mark.at, mark.server, term)?;
            let Some(index) = mark.index else { continue };
            let x = area.x(mark.at);
            let overlaps = |at: f64, width: f64| x - at < width && x - at > -INDEX_WIDTH;
            let lane = mark.server.and_then(|server| chart.lanes.get(server.position()));
            let overlaps_term = lane.is_some_and(|lane| {
                lane.stretches.iter().any(|stretch| overlaps(area.x(stretch.from), TERM_WIDTH + 4.0))
            });
            let overlaps_index =
                index_labels.iter().any(|(server, at)| *server == mark.server && overlaps(*at, INDEX_WIDTH));
            if !overlaps_term && !overlaps_index {
                index_labels.push((mark.server, x));
                let y = mark.server.map_or(0.0, |server| area.y(server)) - 10.0;
                write!(svg, "<text class=\"dg-index\" x=\"{:.1}\" y=\"{y:.1}\">{index}</text>", x + 4.0)?;
            }
        }
    }
    svg.push_str("</g>");
    Ok(())
}

/// Writes the SVG icon of an event on the lane of `server`, or across all lanes for `None`, in the colour of
/// `term`.
pub(super) fn write_mark_icon(
    svg: &mut String,
    area: &DrawingArea,
    kind: MarkKind,
    at: Micros,
    server: Option<ServerId>,
    term: Term,
) -> fmt::Result {
    let (x, y) = area.sign(kind, at, server);
    let ((name, shape), term) = (mark_icon(kind), term_colour(term));
    if server.is_none() {
        write!(svg, "<path class=\"dg-everywhere\" d=\"M{x:.1} 12V{:.1}\"/>", area.bottom())?;
    }
    write!(
        svg,
        "<path class=\"dg-mark {name} term-{term}\" data-mark=\"{name}\" transform=\"translate({x:.1} {y:.1})\" d=\"{shape}\"/>"
    )
}

/// Returns the CSS class of an event's icon and its SVG path, centered on the origin.
pub(super) fn mark_icon(kind: MarkKind) -> (&'static str, &'static str) {
    match kind {
        MarkKind::Violation => ("violation", "M0-8 8 0 0 8-8 0ZM0-4V1M0 3V4"),
        MarkKind::Crash => ("crash", "M-6-6 6 6M6-6-6 6"),
        MarkKind::Restart => ("restart", "M5-2A5.4 5.4 0 1 0 4.4 3.3M5.8-6.4V-1.6H1"),
        MarkKind::Elected => ("elected", "M-6 4V-3.5L-3 0 0-5 3 0 6-3.5V4Z"),
        MarkKind::TimedOut => ("timed-out", "M-5 0A5 5 0 1 1 5 0A5 5 0 1 1-5 0ZM0-3V0L2 1.6"),
        MarkKind::Granted => {
            ("granted", "M-5.5 0A5.5 5.5 0 1 1 5.5 0A5.5 5.5 0 1 1-5.5 0ZM-2.6 0.2-0.8 2 2.6-2")
        }
        MarkKind::Refused => ("refused", "M-5.5 0A5.5 5.5 0 1 1 5.5 0A5.5 5.5 0 1 1-5.5 0ZM-2-2 2 2M2-2-2 2"),
        MarkKind::Deposed => ("deposed", "M-4-3 0 2 4-3"),
        MarkKind::CutOff => ("cut-off", "M-6 0H-2M2 0H6M-2-5 2 5"),
        MarkKind::Connected => ("connected", "M-6 0H6M-3-3V3M3-3V3"),
        MarkKind::Done => ("done", "M-4-3H4L0 4Z"),
        MarkKind::Proposed => ("proposed", "M-4-4H4L0 3Z"),
        MarkKind::Commit => ("commit", "M0-9V-18"),
        MarkKind::Durable => ("durable", "M-3-3H3V3H-3Z"),
        MarkKind::Beat => ("beat", "M0-8V8"),
    }
}

/// Returns the SVG path that highlights a message's arrow or an event's icon.
#[must_use]
pub fn outline(chart: &Chart, area: &DrawingArea, item: &Item) -> String {
    match item {
        Item::Arrow(arrow) => {
            let MessageLine { from, to } = area.line(arrow, chart);
            format!("M{:.1} {:.1}L{:.1} {:.1}", from.0, from.1, to.0, to.1)
        }
        Item::Mark(mark) => mark_outline(area, mark.at, mark.server, mark.sign),
    }
}

/// Returns the SVG path of the circle that highlights an event's icon.
pub(super) fn mark_outline(
    area: &DrawingArea,
    at: Micros,
    server: Option<ServerId>,
    kind: MarkKind,
) -> String {
    let (x, y) = area.sign(kind, at, server);
    format!("M{:.1} {y:.1}a10 10 0 1 1 20 0a10 10 0 1 1 -20 0Z", x - 10.0)
}

//! Renders the zoomed-out overview as SVG, with the same CSS classes as `draw.rs`.

use super::chart::{MarkKind, State};
use super::draw::{state_class, write_axis, write_highlight, write_leader_terms, write_mark_icon};
use super::drawing_area::DrawingArea;
use super::overview::{Column, LanePiece, Overview, OverviewMark};
use crate::common::views::term_colour;
use raftglass_raft::ServerId;
use raftglass_text::timeline as text;
use std::fmt::{self, Write as _};

/// Half the height of a leader's or candidate's bar, in CSS pixels. The bar is thin so that the histogram
/// behind it stays visible.
const BAR_HALF_HEIGHT: f64 = 5.0;
/// The minimum width of a leader's bar that gets a crown icon, in CSS pixels.
const MIN_CROWN_BAR_WIDTH: f64 = 20.0;
/// The minimum height of a column of lost messages, in CSS pixels.
const MIN_LOST_HEIGHT: f64 = 2.0;

/// Writes the zoomed-out diagram as SVG: the time axis, each server's message histogram and roles, and the
/// event icons.
pub(super) fn write(
    svg: &mut String,
    overview: &Overview,
    area: &DrawingArea,
    marks: &[OverviewMark],
    hide_heartbeats: bool,
    selected: Option<ServerId>,
) -> fmt::Result {
    write_axis(svg, area, text::scale)?;
    let columns: Vec<(ServerId, Vec<Column>)> =
        overview.servers().map(|server| (server, overview.columns(server, area, hide_heartbeats))).collect();
    let max_messages =
        columns.iter().flat_map(|(_, columns)| columns).map(|column| column.messages).fold(1.0, f64::max);
    for (server, columns) in &columns {
        write_highlight(svg, area, *server, selected)?;
        write_columns(svg, area, *server, columns, max_messages)?;
    }
    for server in overview.servers() {
        write!(svg, "<g class=\"dg-lane\" data-lane=\"{server}\">")?;
        for piece in overview.pieces(server, area) {
            write_piece(svg, area, area.y(server), piece)?;
        }
        svg.push_str("</g>");
    }
    svg.push_str("<g class=\"dg-marks\">");
    for kind in MarkKind::ALL.into_iter().rev() {
        for merged in marks.iter().filter(|merged| merged.sign == kind) {
            write_mark(svg, overview, area, merged)?;
        }
    }
    svg.push_str("</g>");
    Ok(())
}

fn write_mark(
    svg: &mut String,
    overview: &Overview,
    area: &DrawingArea,
    merged: &OverviewMark,
) -> fmt::Result {
    let (at, server) = (merged.mark.place.at, merged.server);
    match (merged.sign, server) {
        // A tick on the bar.
        (MarkKind::Commit, Some(server)) => {
            let (x, y) = (area.x(at), area.y(server) - BAR_HALF_HEIGHT);
            write!(svg, "<path class=\"dg-mark commit\" data-mark=\"commit\" d=\"M{x:.1} {y:.1}v-4\"/>")
        }
        // No crown on a bar that is narrower than the crown.
        (MarkKind::Elected, Some(leader))
            if area.x(overview.until(leader, at)) - area.x(at) < MIN_CROWN_BAR_WIDTH =>
        {
            Ok(())
        }
        (kind, server) => write_mark_icon(svg, area, kind, at, server, overview.term(server, at)),
    }
}

fn write_columns(
    svg: &mut String,
    area: &DrawingArea,
    server: ServerId,
    columns: &[Column],
    max_messages: f64,
) -> fmt::Result {
    let (baseline, max_height) = (area.y(server) + area.lane() / 2.0, area.lane() - 3.0);
    let level = |messages: f64| max_height * messages / max_messages;
    write_histogram(svg, "dg-traffic", baseline, columns, |column| level(column.messages))?;
    if columns.iter().any(|column| column.lost > 0.0) {
        let lost =
            |column: &Column| if column.lost > 0.0 { level(column.lost).max(MIN_LOST_HEIGHT) } else { 0.0 };
        write_histogram(svg, "dg-traffic lost", baseline, columns, lost)?;
    }
    Ok(())
}

fn write_histogram(
    svg: &mut String,
    class: &str,
    baseline: f64,
    columns: &[Column],
    height: impl Fn(&Column) -> f64,
) -> fmt::Result {
    let (Some(first), Some(last)) = (columns.first(), columns.last()) else { return Ok(()) };
    let level = |column: &Column| (baseline - height(column)).round();
    write!(svg, "<path class=\"{class}\" d=\"M{:.0} {baseline:.0}V{}", first.from, level(first))?;
    // Neighbours of the same height share one segment.
    for pair in columns.windows(2) {
        if let [one, next] = pair
            && level(one) != level(next)
        {
            write!(svg, "H{:.0}V{}", one.to, level(next))?;
        }
    }
    write!(svg, "H{:.0}V{baseline:.0}Z\"/>", last.to)
}

fn write_piece(svg: &mut String, area: &DrawingArea, y: f64, piece: LanePiece) -> fmt::Result {
    let LanePiece { stretch, from, to } = piece;
    write!(svg, "<g class=\"{} term-{}\">", state_class(stretch.state), term_colour(stretch.term))?;
    match stretch.state {
        State::Leader | State::Candidate => {
            let (top, width, height) = (y - BAR_HALF_HEIGHT, (to - from).max(1.0), 2.0 * BAR_HALF_HEIGHT);
            write!(
                svg,
                "<rect x=\"{from:.1}\" y=\"{top:.1}\" width=\"{width:.1}\" height=\"{height}\" rx=\"1\"/>"
            )?;
        }
        State::Follower | State::Stopped => write!(svg, "<path d=\"M{from:.1} {y:.1}H{to:.1}\"/>")?,
    }
    if stretch.state == State::Leader {
        write_leader_terms(svg, area, &stretch, (from, to), y)?;
    }
    svg.push_str("</g>");
    Ok(())
}

//! Renders the zoomed-out overview as SVG, with the same CSS classes as `draw.rs`.

use super::chart::{MarkKind, State, Stretch};
use super::draw;
use super::draw_lanes::state_class;
use super::drawing_area::DrawingArea;
use super::markup::{Words, in_term, path, rect};
use super::overview::{Column, LanePiece, Overview, OverviewMark};
use raftglass_raft::ServerId;
use raftglass_text::timeline as text;
use std::cmp::Reverse;
use std::fmt::{self, Write as _};

/// Half the height of a leader's or candidate's bar, in CSS pixels. The bar is thin so that the histogram
/// behind it stays visible.
const BAR_HALF_HEIGHT: f64 = 5.0;
/// The minimum width of a leader's bar that gets a crown icon, in CSS pixels.
const MIN_CROWN_BAR_WIDTH: f64 = 20.0;
/// The distance between the repeated terms on a leader's bar, in CSS pixels.
const TERM_SPACING: f64 = 320.0;
/// The minimum height of a column of lost messages, in CSS pixels.
const MIN_LOST_HEIGHT: f64 = 2.0;

/// Writes the zoomed-out diagram as SVG: the time axis, each server's message histogram and roles, and the
/// event icons.
pub(super) fn write(
    svg: &mut String,
    overview: &Overview,
    area: &DrawingArea,
    marks: &[OverviewMark],
    selected: Option<ServerId>,
) -> fmt::Result {
    *svg += &draw::highlight(area, selected);
    *svg += &draw::axis(area, &draw::ticks(area, text::scale));
    let columns: Vec<(ServerId, Vec<Column>)> =
        overview.servers().map(|server| (server, overview.columns(server, area))).collect();
    let max_messages =
        columns.iter().flat_map(|(_, columns)| columns).map(|column| column.messages).fold(1.0, f64::max);
    for (server, columns) in &columns {
        write_columns(svg, area, *server, columns, max_messages)?;
    }
    for server in overview.servers() {
        write!(svg, "<g class=\"dg-lane\" data-lane=\"{server}\">")?;
        for piece in overview.pieces(server, area) {
            *svg += &lane_piece(area, area.y(server), piece);
        }
        svg.push_str("</g>");
    }
    svg.push_str("<g class=\"dg-marks\">");
    // The most important marks are drawn last, on top.
    let mut marks: Vec<&OverviewMark> = marks.iter().collect();
    marks.sort_by_key(|merged| Reverse(merged.sign));
    for merged in marks {
        write_mark(svg, overview, area, merged)?;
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
            write!(svg, "<path class=\"dg-commit-tick\" data-mark=\"commit\" d=\"M{x:.1} {y:.1}v-4\"/>")
        }
        // No crown on a bar that is narrower than the crown.
        (MarkKind::Elected, Some(leader))
            if area.x(overview.until(leader, at)) - area.x(at) < MIN_CROWN_BAR_WIDTH =>
        {
            Ok(())
        }
        (kind, server) => svg.write_str(&draw::mark(area, kind, at, server)),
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

fn lane_piece(area: &DrawingArea, y: f64, LanePiece { stretch, from, to }: LanePiece) -> String {
    let class = state_class(stretch.state);
    let mut svg = match stretch.state {
        State::Leader | State::Candidate => {
            rect(class, (from, to.max(from + 1.0)), (y - BAR_HALF_HEIGHT, 2.0 * BAR_HALF_HEIGHT), 1.0)
        }
        State::Follower | State::Stopped => path(class, &format!("M{from:.1} {y:.1}H{to:.1}")),
    };
    if stretch.state == State::Leader {
        svg += &leader_terms(area, &stretch, (from, to), y);
    }
    in_term("dg-stretch", stretch.term, &svg)
}

/// Repeats the term along a leader's bar, so that it is visible at any scroll position.
fn leader_terms(area: &DrawingArea, stretch: &Stretch, (from, to): (f64, f64), y: f64) -> String {
    let (begins, words) = (area.x(stretch.from), Words::plain(text::term(stretch.term)));
    let first = begins + ((from - begins) / TERM_SPACING).floor() * TERM_SPACING + MIN_CROWN_BAR_WIDTH + 2.0;
    let places = (0..).map(|number| first + f64::from(number) * TERM_SPACING);
    let places = places.take_while(|x| x + words.width(12.0) <= to).filter(|x| *x >= from);
    places.map(|x| words.at("dg-on-term dg-bold", (x, y), 12.0)).collect()
}

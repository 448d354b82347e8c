//! Renders a chart as SVG, for figures, the panel, its export and traces: the axis, the terms and the arrows, and the
//! order of all layers.

use super::chart::{Arrow, Chart, End, MarkKind, State};
use super::draw_lanes::{self, icon};
use super::draw_timers;
use super::drawing_area::{DrawingArea, MessageLine};
use super::hit_test::Item;
use super::markup::{Bounds, Group, Words, in_term, path, placed, rect, through};
use super::visible_items::VisibleItems;
use crate::stage::server_shape::{CROSS, SUSPENDED};
use raftglass_raft::{ServerId, Term};
use raftglass_sim::{Gist, MessageId, Micros};
use raftglass_text::panels::diagram as text;
use std::collections::BTreeMap;

/// The style sheet of the drawing, which the site also serves.
pub(crate) const STYLE: &str = include_str!("diagram.css");

/// The number of arrows above which they would hide the lanes, and are faded.
pub(super) const MAX_CLEAR_ARROWS: usize = 60;
/// The number of arrows that are replaced together when one of them grows.
const ARROWS_PER_PART: usize = 8;

/// The choices in which figures, the panel and traces differ.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The times on the axis with their labels, which may be empty.
    pub ticks: Vec<(Micros, String)>,
    /// The server whose row is highlighted.
    pub selected: Option<ServerId>,
    /// The messages that are thickened, while all others are faded.
    pub shown: Vec<MessageId>,
    /// Whether all arrows are faded, and expired timers have no numbers.
    pub is_crowded: bool,
    /// Whether the window stays in place. Labels of earlier periods then move to its left edge.
    pub is_fixed: bool,
    pub hides_terms: bool,
    pub running_timers: RunningTimers,
}

/// The way in which a running timer is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum RunningTimers {
    /// Up to its expiry, with its duration if that is within the window.
    #[default]
    Ahead,
    /// Up to its expiry, always with its duration.
    Numbered,
    /// Only up to the present, because the run ends there.
    Cut,
}

/// A chart with everything that its parts need to be drawn.
#[derive(Clone, Copy)]
pub(super) struct Canvas<'a> {
    pub chart: &'a Chart,
    pub area: &'a DrawingArea,
    pub visible: &'a VisibleItems<'a>,
    pub options: &'a Options,
}

/// The labels between the lanes. Each is left out if it would cover an earlier one.
#[derive(Default)]
pub(super) struct Labels {
    taken: Vec<Bounds>,
    svg: String,
}

impl Labels {
    pub fn add(&mut self, bounds: Bounds, svg: &str) -> bool {
        let is_free = !self.taken.iter().any(|taken| taken.overlaps(&bounds));
        if is_free {
            self.taken.push(bounds);
            self.svg += svg;
        }
        is_free
    }
}

/// Renders the content of the diagram's `<svg>`. Nothing but running timers lies beyond the chart's end.
#[must_use]
pub fn content(chart: &Chart, area: &DrawingArea, visible: &VisibleItems, options: &Options) -> String {
    Canvas { chart, area, visible, options }.groups().iter().map(Group::to_string).collect()
}

/// Returns the ticks of an axis without folds, whose times are formatted with `label`.
pub fn ticks(area: &DrawingArea, label: impl Fn(Micros) -> String) -> Vec<(Micros, String)> {
    area.window.scale(area.width).into_iter().map(|at| (at, label(at))).collect()
}

pub(super) fn axis(area: &DrawingArea, ticks: &[(Micros, String)]) -> String {
    let (bottom, size) = (area.bottom(), area.sizes.small());
    let mut lines = format!("M{:.1} {bottom:.1}H{:.1}", area.sizes.left, area.right());
    let (mut grid, mut numbers) = (String::new(), String::new());
    for (at, label) in ticks {
        let x = area.x(*at).round() + 0.5;
        grid += &format!("M{x} {:.1}V{bottom:.1}", area.top());
        lines += &format!("M{x} {bottom:.1}v5");
        if !label.is_empty() {
            let words = Words::plain(label);
            let half = words.width(size) / 2.0 + 2.0;
            let point = (x.min(area.width - half).max(half), bottom + area.sizes.label.max(13.0));
            numbers += &words.at("dg-soft dg-middle", point, size);
        }
    }
    format!("<g class=\"dg-scale\">{}{}{numbers}</g>", path("dg-grid", &grid), path("dg-axis", &lines))
}

/// Renders a rectangle that highlights the row of the selected server.
pub(super) fn highlight(area: &DrawingArea, selected: Option<ServerId>) -> String {
    let Some(server) = selected else { return String::new() };
    let top = area.top() + area.lane() * server.position() as f64;
    rect("dg-chosen", (0.0, area.width), (top, area.lane()), 0.0)
}

impl Canvas<'_> {
    /// Renders the diagram from back to front.
    pub fn groups(self) -> Vec<Group> {
        let Canvas { area, options, .. } = self;
        let mut labels = Labels::default();
        let timers = draw_timers::timers(self, &mut labels);
        let [others, shown] = self.arrows(&mut labels);
        let bands = draw_lanes::bands(self);
        let mut groups = vec![
            Group::new("dg-backdrop", [highlight(area, options.selected), axis(area, &options.ticks)]),
            Group::new("dg-timers", timers),
            Group::new("dg-bands", [self.terms(), bands.clone()]),
            others,
            shown,
            // The second copy of the lanes lets the arrows only shimmer through, so that the words stay legible.
            Group::new("dg-veil", [bands]),
        ];
        groups.extend(draw_lanes::signs(self));
        groups.push(Group::new("dg-labels", [labels.svg]));
        groups
    }

    /// Renders the strip of terms, as in the paper's Figure 5. A term ends once any server has a later one.
    fn terms(&self) -> String {
        if self.area.sizes.strip == 0.0 || self.options.hides_terms {
            return String::new();
        }
        // The time at which each term began, and that at which it got a leader.
        let mut terms: BTreeMap<Term, (Micros, Option<Micros>)> = BTreeMap::new();
        for stretch in self.chart.lanes.iter().flat_map(|lane| &lane.stretches) {
            let (from, won) = terms.entry(stretch.term).or_insert((stretch.from, None));
            *from = stretch.from.min(*from);
            if stretch.state == State::Leader {
                *won = Some(won.map_or(stretch.from, |won| won.min(stretch.from)));
            }
        }
        let (mut svg, mut next) = (String::new(), None);
        for (term, (from, won)) in terms.into_iter().rev().filter(|(term, _)| *term > Term::ZERO) {
            svg += &self.term(term, from, won, next);
            next = Some(next.map_or(from, |next: Micros| next.min(from)));
        }
        format!("<g class=\"dg-terms\">{svg}</g>")
    }

    fn term(&self, term: Term, from: Micros, won: Option<Micros>, end: Option<Micros>) -> String {
        let (area, height) = (self.area, self.area.sizes.strip);
        let left = area.visible_x(from);
        let right = end.map_or(area.visible_x(self.chart.to), |end| area.visible_x(end) - 4.0);
        if right <= left {
            return String::new();
        }
        let led = won.map_or(right, |won| area.visible_x(won).min(right));
        let mut svg = String::new();
        if led > left {
            svg += &rect("dg-runs", (left + 1.0, right.min(led + 6.0) - 1.0), (3.0, height - 2.0), 4.0);
        }
        svg += &rect("dg-leads", (led, right), (2.0, height), 4.0);
        let (name, number) = (text::term(term), term.to_string());
        let mut forms = vec![Words::bold(&name), Words::bold(&number)];
        let is_whole = self.options.is_fixed || from > area.window.from || area.window.from == Micros::ZERO;
        match (won, end) {
            // The chart may lack the beginning of this term, and its label would jump with each redraw.
            _ if !is_whole => {}
            (Some(_), _) if led < right => {
                svg += &self.centred(&[Words::plain(text::ELECTION)], "dg-in-term", (left, led));
                svg += &self.centred(&forms, "dg-on-term", (led, right));
            }
            (won, end) => {
                let describe = if end.is_some() { text::without_leader } else { text::in_election };
                if won.is_none() {
                    forms.splice(..0, [&name, &number].map(|name| Words::new(describe(name), name)));
                }
                svg += &self.centred(&forms, "dg-in-term", (left, right));
            }
        }
        in_term("dg-term", term, &svg)
    }

    /// Renders the first form that fits into the widest part of the strip between `left`, the folds and `right`.
    fn centred(&self, forms: &[Words], class: &str, (left, right): (f64, f64)) -> String {
        let (area, size) = (self.area, self.area.sizes.label);
        let folds = area.folds.iter().flat_map(|fold| [area.x(fold.from), area.x(fold.to)]);
        let edges: Vec<f64> =
            [left].into_iter().chain(folds.map(|x| x.min(right).max(left))).chain([right]).collect();
        let parts = edges.chunks(2).map(|part| (part[1] - part[0], part[0].midpoint(part[1])));
        let (room, x) = parts.max_by(|one, other| one.0.total_cmp(&other.0)).unwrap_or_default();
        let point = (x, 2.0 + area.sizes.strip / 2.0);
        let words = Words::fitting(forms, size, room - 6.0);
        words.map(|words| words.at(&format!("dg-middle {class}"), point, size)).unwrap_or_default()
    }

    /// Renders the ordinary arrows, and those that the script shows.
    fn arrows(&self, labels: &mut Labels) -> [Group; 2] {
        let arrows = self.visible.arrows.iter().map(|drawn| drawn.what);
        let (shown, others): (Vec<&Arrow>, Vec<_>) =
            arrows.partition(|arrow| self.options.shown.contains(&arrow.trip.id));
        shown.iter().for_each(|arrow| self.add_delay(arrow, labels));
        let fades = self.options.is_crowded || !self.options.shown.is_empty();
        [
            Group::new(
                if fades { "dg-arrows dg-faded" } else { "dg-arrows" },
                self.arrow_parts(&others, false),
            ),
            Group::new("dg-arrows", self.arrow_parts(&shown, true)),
        ]
    }

    /// Renders a few neighbours of the same term as one part.
    fn arrow_parts(&self, arrows: &[&Arrow], are_shown: bool) -> Vec<String> {
        let part = |arrows: &[&Arrow]| {
            let svg: String = arrows.iter().map(|arrow| self.arrow(arrow, are_shown)).collect();
            in_term("dg-messages", arrows[0].trip.term, &svg)
        };
        let terms = arrows.chunk_by(|one, next| one.trip.term == next.trip.term);
        terms.flat_map(|arrows| arrows.chunks(ARROWS_PER_PART)).map(part).collect()
    }

    fn arrow(&self, arrow: &Arrow, is_shown: bool) -> String {
        let (trip, pen) = (arrow.trip, self.area.sizes.pen());
        let (width, head) = match trip.gist {
            _ if is_shown => (1.5, 6.5),
            _ if arrow.routine => (0.5, 3.8),
            Gist::Asks | Gist::Heartbeat => (1.0, 5.0),
            Gist::Agrees | Gist::Refuses => (0.8, 5.0),
        };
        let line = self.area.line(arrow, self.chart.to);
        let (dx, dy) = (line.to.0 - line.from.0, line.to.1 - line.from.1);
        let (length, head) = (dx.hypot(dy), head * pen);
        let (tip, line_end) = match arrow.end {
            End::Lost { .. } => (placed(line.to, pen * 0.7, &path("dg-lost", CROSS)), line.to),
            End::Held { .. } => (placed(line.to, pen * 0.7, &path("dg-held", SUSPENDED)), line.to),
            _ if length < head / 2.0 => (String::new(), line.to),
            _ => {
                let (x, y) = line.at(1.0 - head / length);
                let (across, down) = (dy / length * head * 0.42, dx / length * head * 0.42);
                let corners = [line.to, (x - across, y + down), (x + across, y - down)];
                (path("dg-tip", &through(corners)), line.at((1.0 - 0.8 * head / length).max(0.0)))
            }
        };
        let end = match arrow.end {
            End::Flying => "flying",
            End::Held { .. } => "held",
            End::Received { .. } => "received",
            End::Lost { .. } => "lost",
        };
        let dashes = if trip.kind.is_request() {
            String::new()
        } else {
            format!(" stroke-dasharray=\"{:.1}\"", 2.0 * pen)
        };
        format!(
            "<path class=\"dg-arrow\" data-kind=\"{}\" data-id=\"{}\" data-end=\"{end}\" data-from=\"{}\" data-to=\"{}\" \
             stroke-width=\"{:.1}\"{dashes} d=\"{}\"/>{tip}",
            trip.kind.name(),
            trip.id.0,
            trip.from,
            trip.to,
            width * pen,
            through([line.from, line_end])
        )
    }

    /// Writes the time that a delivered message took into the free gap between lanes that is nearest to its receiver.
    fn add_delay(&self, arrow: &Arrow, labels: &mut Labels) {
        let End::Received { at } = arrow.end else { return };
        let (way, size) = (self.area.way(arrow), self.area.sizes.small());
        let number = text::millis(at.since(arrow.sent));
        let words = Words::new(text::with_unit(&number), number);
        let half = words.frame((0.0, 0.0), size).right;
        let gaps = arrow.trip.from.position().abs_diff(arrow.trip.to.position());
        (0..gaps).any(|skipped| {
            let (x, y) = way.at(self.area.share_in_gap(&way, skipped));
            let point = (x.min(self.area.right() - half).max(self.area.sizes.left + half), y);
            labels.add(
                words.frame(point, size),
                &in_term("dg-delay", arrow.trip.term, &words.framed("dg-frame-in-term", point, size)),
            )
        });
    }
}

/// Renders the icon of an event on the lane of `server`, or across all lanes for `None`.
pub(super) fn mark(area: &DrawingArea, kind: MarkKind, at: Micros, server: Option<ServerId>) -> String {
    let (x, y) = area.sign(kind, at, server);
    let line = if server.is_none() {
        path("dg-everywhere", &through([(x, y), (x, area.bottom())]))
    } else {
        String::new()
    };
    line + &placed((x, y), 1.0, &icon(kind))
}

/// Returns the SVG path that highlights a message's arrow or an event's icon.
#[must_use]
pub fn outline(chart: &Chart, area: &DrawingArea, item: &Item) -> String {
    match item {
        Item::Arrow(arrow) => {
            let MessageLine { from, to } = area.line(arrow, chart.to);
            through([from, to])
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

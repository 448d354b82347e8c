//! One interface for both zoom levels of the diagram: the chart with each message, and the overview.

use super::chart::{Chart, Key, MarkKind, State};
use super::draw::{self, MAX_CLEAR_ARROWS, Options};
use super::draw_lanes::state_class;
use super::drawing_area::DrawingArea;
use super::hit_test::{HitTargets, Item, all};
use super::overview::{Overview, OverviewMark};
use super::visible_items::VisibleItems;
use super::{draw_overview, tooltips};
use crate::timeline::Window;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::Micros;
use raftglass_text::panels::diagram as text;

/// The data of the space-time diagram at one of its two zoom levels.
#[derive(Clone, Copy, Debug)]
pub enum DiagramView<'a> {
    /// Zoomed in: every message is drawn.
    Near(&'a Chart),
    /// Zoomed out: roles and message histograms are drawn instead of single messages.
    Far(Overview<'a>),
}

/// A selectable item of the diagram, at either zoom level.
#[derive(Clone, Copy, Debug)]
pub enum DiagramItem<'a> {
    Near(Item<'a>),
    Far(OverviewMark),
}

impl DiagramItem<'_> {
    /// Returns whether any part of the item is in the time range `window`. A message in flight ends at `now`.
    #[must_use]
    pub fn is_within(&self, window: Window, now: Micros) -> bool {
        match self {
            DiagramItem::Near(item) => item.is_within(window, now),
            DiagramItem::Far(merged) => window.shows(merged.mark.place.at),
        }
    }

    #[must_use]
    pub fn key(&self) -> Key {
        match self {
            DiagramItem::Near(item) => item.key(),
            DiagramItem::Far(merged) => merged.key(),
        }
    }
}

/// The rendered diagram, with its hit targets and the data for its legend.
#[derive(Clone, Debug, Default)]
pub struct Drawing {
    /// The content of an `<svg>`.
    pub svg: String,
    pub targets: HitTargets,
    /// The kinds of event icons drawn, for the legend.
    pub signs: Vec<MarkKind>,
    /// Whether lost messages are drawn, for the legend.
    pub loses: bool,
}

impl<'a> DiagramView<'a> {
    /// Returns the virtual time up to which the diagram has data.
    #[must_use]
    pub fn now(&self) -> Micros {
        match self {
            DiagramView::Near(chart) => chart.to,
            DiagramView::Far(overview) => overview.now,
        }
    }

    #[must_use]
    pub fn lanes(&self) -> usize {
        match self {
            DiagramView::Near(chart) => chart.lanes.len(),
            DiagramView::Far(overview) => overview.servers,
        }
    }

    pub fn servers(&self) -> impl Iterator<Item = ServerId> + use<> {
        (1..=self.lanes()).filter_map(|number| ServerId::new(u8::try_from(number).ok()?))
    }

    /// Returns the panel's drawing area for a time range and a size in CSS pixels.
    #[must_use]
    pub fn area(&self, window: Window, width: f64, height: f64) -> DrawingArea {
        let area = DrawingArea::of_panel(window, width, height, self.lanes());
        if matches!(self, DiagramView::Near(_)) { area.with_timers() } else { area }
    }

    /// Renders the diagram as SVG, highlighting the lane of `selected`. See [`VisibleItems::new`] for `shows_all`.
    #[must_use]
    pub fn draw(&self, area: &DrawingArea, shows_all: bool, selected: Option<ServerId>) -> Drawing {
        match self {
            DiagramView::Near(chart) => {
                let visible = VisibleItems::new(chart, area, shows_all);
                let is_crowded = visible.arrows.len() > MAX_CLEAR_ARROWS;
                let options = Options {
                    ticks: draw::ticks(area, text::tick),
                    selected,
                    is_crowded,
                    ..Options::default()
                };
                Drawing {
                    svg: draw::content(chart, area, &visible, &options),
                    targets: HitTargets::new(chart, area, &visible),
                    signs: visible.marks.iter().map(|drawn| drawn.what.sign).collect(),
                    loses: visible.arrows.iter().any(|drawn| drawn.what.is_lost()),
                }
            }
            DiagramView::Far(overview) => {
                let marks = overview.marks(area);
                let mut svg = String::with_capacity(32_768);
                // Writing to a string never fails.
                let _ = draw_overview::write(&mut svg, overview, area, &marks, selected);
                Drawing {
                    loses: svg.contains("dg-traffic lost"),
                    svg,
                    targets: HitTargets::of_overview(area, &marks),
                    signs: marks.iter().map(|merged| merged.sign).collect(),
                }
            }
        }
    }

    #[must_use]
    pub fn item(&self, key: Key, area: &DrawingArea) -> Option<DiagramItem<'a>> {
        match self {
            DiagramView::Near(chart) => chart.item(key).map(DiagramItem::Near),
            DiagramView::Far(overview) => {
                overview.marks(area).into_iter().find(|merged| merged.key() == key).map(DiagramItem::Far)
            }
        }
    }

    /// Returns all drawn items, sorted by time.
    #[must_use]
    pub fn items(&self, area: &DrawingArea, shows_all: bool) -> Vec<DiagramItem<'a>> {
        match self {
            DiagramView::Near(chart) => {
                let visible = VisibleItems::new(chart, area, shows_all);
                all(&visible).into_iter().map(DiagramItem::Near).collect()
            }
            DiagramView::Far(overview) => overview.marks(area).into_iter().map(DiagramItem::Far).collect(),
        }
    }

    /// Returns the SVG path that highlights an item.
    #[must_use]
    pub fn outline(&self, area: &DrawingArea, item: &DiagramItem) -> String {
        match (self, item) {
            (DiagramView::Near(chart), DiagramItem::Near(item)) => draw::outline(chart, area, item),
            (_, DiagramItem::Far(merged)) => {
                draw::mark_outline(area, merged.mark.place.at, merged.server, merged.sign)
            }
            (DiagramView::Far(_), _) => String::new(),
        }
    }

    /// Returns the CSS class of a server's role and its term at the time `at`, for the lane's label.
    #[must_use]
    pub fn lane_label(&self, server: ServerId, at: Micros) -> (&'static str, Term) {
        let stretch = match self {
            DiagramView::Near(chart) => chart.stretch(server, at),
            DiagramView::Far(overview) => overview.at(server, at),
        };
        stretch.map_or(("", Term::ZERO), |stretch| (state_class(stretch.state), stretch.term))
    }

    /// Returns the tooltip of a lane at the given time. Only the overview has lane tooltips.
    #[must_use]
    pub fn lane_tooltip(&self, server: ServerId, at: Micros) -> Option<String> {
        let DiagramView::Far(overview) = self else { return None };
        let stretch = overview.at(server, at).filter(|_| at <= overview.known())?;
        let role = match stretch.state {
            State::Follower => text::Key::Follower,
            State::Candidate => text::Key::Candidate,
            State::Leader => text::Key::Leader,
            State::Stopped => text::Key::Stopped,
        };
        Some(text::lane(server, role, stretch.term, stretch.from, overview.until(server, at)))
    }

    /// Returns a sentence that summarizes the visible range for screen readers.
    #[must_use]
    pub fn summary(&self, area: &DrawingArea) -> String {
        let (from, to) = (area.window.from, area.window.to);
        match self {
            DiagramView::Near(chart) => tooltips::summary(chart, from, to),
            DiagramView::Far(overview) => {
                let marks = overview.marks(area);
                let count = |sign| {
                    marks.iter().filter(|mark| mark.sign == sign).map(|mark| u64::from(mark.count)).sum()
                };
                let [elections, crashes, commits] =
                    [MarkKind::Elected, MarkKind::Crash, MarkKind::Commit].map(count);
                text::summary_from_afar(from, to.min(overview.now), elections, crashes, commits)
            }
        }
    }
}

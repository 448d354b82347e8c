//! One interface for both zoom levels of the diagram: the chart with each message, and the overview.

use super::chart::{Chart, MarkKind, State};
use super::draw::{self, class_of};
use super::drawing_area::DrawingArea;
use super::hit_test::{HitTargets, Item, Key, all};
use super::overview::{Overview, OverviewMark};
use super::visible_items::VisibleItems;
use super::{draw_overview, tooltips};
use crate::timeline::Window;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::Micros;
use raftglass_text::diagram as text;

#[derive(Clone, Copy, Debug)]
pub enum DiagramView<'a> {
    Near(&'a Chart),
    Far(Overview<'a>),
}

#[derive(Clone, Copy, Debug)]
pub enum DiagramItem<'a> {
    Near(Item<'a>),
    Far(OverviewMark),
}

impl DiagramItem<'_> {
    /// See [`Item::is_within`].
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

#[derive(Clone, Debug, Default)]
pub struct Drawing {
    /// The content of an `<svg>`.
    pub svg: String,
    pub targets: HitTargets,
    /// The kinds of marks in it, for the legend.
    pub signs: Vec<MarkKind>,
    /// Whether it shows lost messages, for the legend.
    pub loses: bool,
}

impl<'a> DiagramView<'a> {
    /// The time up to which there is data.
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

    /// Renders the SVG. `folds` hides heartbeats; the lane of `selected` is highlighted.
    #[must_use]
    pub fn draw(&self, area: &DrawingArea, folds: bool, selected: Option<ServerId>) -> Drawing {
        match self {
            DiagramView::Near(chart) => {
                let visible = VisibleItems::new(chart, area, (area.window.from, area.window.to), folds);
                Drawing {
                    svg: draw::content(chart, area, &visible, selected),
                    targets: HitTargets::new(chart, area, &visible),
                    signs: visible.marks.iter().map(|drawn| drawn.what.sign).collect(),
                    loses: visible.arrows.iter().any(|drawn| drawn.what.is_lost()),
                }
            }
            DiagramView::Far(overview) => {
                let marks = overview.marks(area);
                let mut svg = String::with_capacity(32_768);
                // Writing to a string never fails.
                let _ = draw_overview::write(&mut svg, overview, area, &marks, folds, selected);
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

    /// All drawn items, sorted by time.
    #[must_use]
    pub fn items(&self, area: &DrawingArea, folds: bool) -> Vec<DiagramItem<'a>> {
        match self {
            DiagramView::Near(chart) => {
                let visible = VisibleItems::new(chart, area, (area.window.from, area.window.to), folds);
                all(&visible).into_iter().map(DiagramItem::Near).collect()
            }
            DiagramView::Far(overview) => overview.marks(area).into_iter().map(DiagramItem::Far).collect(),
        }
    }

    /// The path that highlights an item.
    #[must_use]
    pub fn outline(&self, area: &DrawingArea, item: &DiagramItem) -> String {
        match (self, item) {
            (DiagramView::Near(chart), DiagramItem::Near(item)) => draw::outline(chart, area, item),
            (_, DiagramItem::Far(merged)) => {
                draw::circle(area, merged.mark.place.at, merged.server, merged.sign)
            }
            (DiagramView::Far(_), _) => String::new(),
        }
    }

    /// The class of a server's role and its term, for the lane's label: at the left edge, but in the overview at the
    /// right edge, since no server has a role at the start of a run.
    #[must_use]
    pub fn lane_label(&self, server: ServerId, window: Window) -> (&'static str, Term) {
        let stretch = match self {
            DiagramView::Near(chart) => chart.stretch(server, window.from),
            DiagramView::Far(overview) => overview.at(server, window.to),
        };
        stretch.map_or(("", Term::ZERO), |stretch| (class_of(stretch.state), stretch.term))
    }

    /// The tooltip of a lane at a moment. Only the overview has one.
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

    /// One sentence about the visible range, for screen readers.
    #[must_use]
    pub fn summary(&self, area: &DrawingArea) -> String {
        let (from, to) = (area.window.from, area.window.to);
        match self {
            DiagramView::Near(chart) => tooltips::summary(chart, from, to),
            DiagramView::Far(overview) => {
                let marks = overview.marks(area);
                let count =
                    |sign| marks.iter().filter(|it| it.sign == sign).map(|it| u64::from(it.count)).sum();
                let [elections, crashes, commits] =
                    [MarkKind::Elected, MarkKind::Crash, MarkKind::Commit].map(count);
                text::summary_from_afar(from, to.min(overview.now), elections, crashes, commits)
            }
        }
    }
}

//! Hit testing: the item under the pointer, and the order of items for the arrow keys.

use super::chart::{Arrow, Chart, Key, Mark};
use super::drawing_area::{DrawingArea, MessageLine};
use super::overview::OverviewMark;
use super::visible_items::VisibleItems;
use crate::timeline::Window;
use raftglass_sim::{MessageId, Micros};

/// A selectable item of the zoomed-in diagram: a message's arrow or an event's icon.
#[derive(Clone, Copy, Debug)]
pub enum Item<'a> {
    Arrow(&'a Arrow),
    Mark(&'a Mark),
}

impl Item<'_> {
    /// Returns the time at which the item starts.
    #[must_use]
    pub fn at(&self) -> Micros {
        match self {
            Item::Arrow(arrow) => arrow.sent,
            Item::Mark(mark) => mark.at,
        }
    }

    #[must_use]
    pub fn key(&self) -> Key {
        match self {
            Item::Arrow(arrow) => (arrow.sent, true, arrow.trip.id.0),
            Item::Mark(mark) => (mark.at, false, mark.number),
        }
    }

    /// Returns whether any part of the item is in `window`. A message in flight ends at `now`.
    #[must_use]
    pub fn is_within(&self, window: Window, now: Micros) -> bool {
        let end = match self {
            Item::Arrow(arrow) => arrow.over(now),
            Item::Mark(mark) => mark.at,
        };
        self.at() <= window.to && end >= window.from
    }
}

impl Chart {
    #[must_use]
    pub fn item(&self, key: Key) -> Option<Item<'_>> {
        match key {
            (_, true, id) => self.arrow(MessageId(id)).map(Item::Arrow),
            (at, false, number) => self.marks(at, at).find(|mark| mark.number == number).map(Item::Mark),
        }
    }
}

/// Maximum distance of the pointer from an event's icon (and, below, from an arrow) for a hit, in CSS pixels.
const MARK_RADIUS: f64 = 10.0;
const ARROW_RADIUS: f64 = 7.0;

/// The positions of all drawn items. Computed with the drawing, so that a pointer move is cheap.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct HitTargets {
    marks: Vec<((f64, f64), Key)>,
    arrows: Vec<(MessageLine, Key)>,
}

impl HitTargets {
    #[must_use]
    pub fn new(chart: &Chart, area: &DrawingArea, visible: &VisibleItems) -> HitTargets {
        let mark = |mark: &Mark| (area.sign(mark.sign, mark.at, mark.server), Item::Mark(mark).key());
        let arrow = |arrow: &Arrow| (area.line(arrow, chart.to), Item::Arrow(arrow).key());
        HitTargets {
            marks: visible.marks.iter().map(|drawn| mark(drawn.what)).collect(),
            arrows: visible.arrows.iter().map(|drawn| arrow(drawn.what)).collect(),
        }
    }

    #[must_use]
    pub fn of_overview(area: &DrawingArea, marks: &[OverviewMark]) -> HitTargets {
        let merged = |merged: &OverviewMark| {
            (area.sign(merged.sign, merged.mark.place.at, merged.server), merged.key())
        };
        HitTargets { marks: marks.iter().map(merged).collect(), arrows: Vec::new() }
    }

    /// Returns the nearest event icon within the hit radius of a point, or else the nearest such arrow, or
    /// `None`.
    #[must_use]
    pub fn under(&self, (x, y): (f64, f64)) -> Option<Key> {
        let marks = self.marks.iter().map(|((mark_x, mark_y), key)| ((mark_x - x).hypot(mark_y - y), *key));
        let arrows = self.arrows.iter().map(|(line, key)| (line.distance((x, y)), *key));
        nearest(marks, MARK_RADIUS).or_else(|| nearest(arrows, ARROW_RADIUS))
    }
}

fn nearest(candidates: impl Iterator<Item = (f64, Key)>, radius: f64) -> Option<Key> {
    let near = candidates.filter(|(distance, _)| *distance <= radius);
    near.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, key)| key)
}

/// Returns all drawn items, sorted by time.
#[must_use]
pub fn all<'a>(visible: &VisibleItems<'a>) -> Vec<Item<'a>> {
    let arrows = visible.arrows.iter().map(|drawn| Item::Arrow(drawn.what));
    let mut items: Vec<Item<'a>> =
        arrows.chain(visible.marks.iter().map(|drawn| Item::Mark(drawn.what))).collect();
    items.sort_by_key(Item::key);
    items
}

/// Returns the drawn item that follows `key` in time if `forward` is set, otherwise the one that precedes it;
/// `None` at either end. Without `key`, returns the last item.
#[must_use]
pub fn beside<'a>(visible: &VisibleItems<'a>, key: Option<Key>, forward: bool) -> Option<Item<'a>> {
    let items = all(visible);
    let Some(key) = key else { return items.last().copied() };
    if forward {
        items.into_iter().find(|item| item.key() > key)
    } else {
        items.into_iter().rev().find(|item| item.key() < key)
    }
}

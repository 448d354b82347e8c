//! Selects the items to draw: arrows or marks that would overlap are merged into one.

use super::chart::{Arrow, Chart, Mark, MarkKind};
use super::drawing_area::DrawingArea;
use crate::timeline::Window;

/// A drawn item that represents `count` similar ones.
#[derive(Clone, Copy, Debug)]
pub struct MergedItem<'a, T> {
    /// The first of the merged items.
    pub what: &'a T,
    pub count: u32,
}

/// The arrows (messages) and marks (event icons) to draw for a time range, after merging those that would
/// overlap.
#[derive(Clone, Debug)]
pub struct VisibleItems<'a> {
    /// Arrows in the order in which the messages were sent.
    pub arrows: Vec<MergedItem<'a, Arrow>>,
    /// The event icons, oldest first.
    pub marks: Vec<MergedItem<'a, Mark>>,
}

/// Above this number of arrows, neighbours with the same kind, sender and receiver are merged.
const MAX_ARROWS: usize = 400;

impl<'a> VisibleItems<'a> {
    /// Selects and merges the items in the area's window. Without `shows_all`, it leaves out disk writes, and the
    /// messages that tell nothing new.
    #[must_use]
    pub fn new(chart: &'a Chart, area: &DrawingArea, shows_all: bool) -> VisibleItems<'a> {
        let has_mark = |mark: &Mark| shows_all || mark.sign != MarkKind::Durable;
        VisibleItems::matching(chart, area, |arrow| shows_all || arrow.is_notable(), has_mark)
    }

    pub(super) fn matching(
        chart: &'a Chart,
        area: &DrawingArea,
        has_arrow: impl Fn(&Arrow) -> bool,
        has_mark: impl Fn(&Mark) -> bool,
    ) -> VisibleItems<'a> {
        let Window { from, to } = area.window;
        let arrows: Vec<&Arrow> = chart.arrows(from, to).filter(|arrow| has_arrow(arrow)).collect();
        let group =
            |arrow: &Arrow| (arrow.trip.from, arrow.trip.to, arrow.trip.kind, arrow.routine, arrow.is_lost());
        let merge = |gap: f64| merged(arrows.iter().copied(), group, |arrow| area.x(arrow.sent), |_| gap);
        let (mut arrows, mut gap) = (merge(0.0), 1.0);
        while arrows.len() > MAX_ARROWS && gap < 512.0 {
            arrows = merge(gap);
            gap *= 2.0;
        }
        let marks = chart.marks(from, to).filter(|mark| has_mark(mark));
        let group = |mark: &Mark| (mark.server, mark.sign);
        let marks = merged(marks, group, |mark| area.x(mark.at), |mark| min_gap(mark.sign));
        VisibleItems { arrows, marks }
    }
}

/// Returns the minimum distance between two event icons of one kind on a lane, in CSS pixels.
fn min_gap(kind: MarkKind) -> f64 {
    match kind {
        MarkKind::Stored | MarkKind::Commit => 4.0,
        MarkKind::Durable => 8.0,
        _ => 12.0,
    }
}

/// Merges each item into the previous one of its group if that is nearer than `min_gap`.
fn merged<'a, T, Group: PartialEq>(
    items: impl Iterator<Item = &'a T>,
    group_of: impl Fn(&T) -> Group,
    x: impl Fn(&T) -> f64,
    min_gap: impl Fn(&T) -> f64,
) -> Vec<MergedItem<'a, T>> {
    let mut drawn: Vec<MergedItem<'a, T>> = Vec::new();
    // For each of the few groups: its last item's x, and its index in `drawn`.
    let mut last: Vec<(Group, f64, usize)> = Vec::new();
    for item in items {
        let (group, at) = (group_of(item), x(item));
        let found = last.iter_mut().find(|(other, ..)| *other == group);
        if let Some((_, before, number)) = &found
            && at - before < min_gap(item)
        {
            if let Some(first) = drawn.get_mut(*number) {
                first.count += 1;
            }
            continue;
        }
        match found {
            Some(found) => *found = (group, at, drawn.len()),
            None => last.push((group, at, drawn.len())),
        }
        drawn.push(MergedItem { what: item, count: 1 });
    }
    drawn
}

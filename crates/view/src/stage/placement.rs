//! Finds free places for labels around the ring, each on the side of a partition to which it belongs.

use crate::panels::network::partition::midpoint;
use crate::stage::geometry::{Point, Ring, TIMER_GAP};
use raftglass_raft::ServerSet;

/// The distance between the places that are tried, in CSS pixels.
const STEP: f64 = 8.0;

/// Minimum distance of a label from other things, in CSS pixels.
const GAP: f64 = 4.0;

/// The preferred length of the line from a label to its server, in CSS pixels.
const LINE_LENGTH: f64 = 26.0;

/// The size of an entry in flight at scale 1, in CSS pixels.
const ENTRY_SIZE: Point = Point { x: 48.0, y: 28.0 };

// The costs of a place's flaws, in CSS pixels of distance from the preferred place.
const COVERS_LINK: f64 = 20.0;
const MEETS_ENTRIES: f64 = 200.0;
const NEARER_TO_OTHERS: f64 = 45.0;
const COVERS_SPARE_CAPTION: f64 = 120.0;
const LINE_CROSSES_LABEL: f64 = 90.0;
const LINE_CROSSES_SERVER: f64 = 600.0;
const COVERS_CAPTION: f64 = 400.0;
const TOUCHES_BOUNDARY: f64 = 250.0;
const ON_OTHER_SIDE: f64 = 2_000.0;

/// A rectangle, in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Area {
    pub(super) centre: Point,
    pub(super) size: Point,
}

/// The thing that a label should be near.
#[derive(Clone, Copy)]
pub(super) enum Anchor {
    /// The server at this position on the ring, to which the label has a line.
    Server(usize),
    Point(Point),
}

/// The space on the stage, with the labels that have a place so far.
pub(super) struct Space<'a> {
    pub(super) ring: &'a Ring,
    /// The servers' captions, each with whether it is always shown.
    pub(super) captions: Vec<(Area, bool)>,
    /// The line between the two sides of a partition.
    pub(super) boundary: Option<(Point, Point)>,
    /// The links on which a leader sends entries.
    pub(super) busy_links: Vec<(Point, Point)>,
    pub(super) taken: Vec<Area>,
    /// Whether a label may have a line across a server, rather than no place.
    pub(super) allows_crossing: bool,
}

impl Space<'_> {
    /// Returns the space around a ring without labels.
    pub(super) fn empty(ring: &Ring) -> Space<'_> {
        let (captions, busy_links, taken) = Default::default();
        Space { ring, captions, boundary: None, busy_links, taken, allows_crossing: true }
    }

    /// Takes the best place for a label of this size, and returns its centre, or `None` if every place would cover
    /// a server or a label, or belong to other servers than those of `side`.
    pub(super) fn take(&mut self, size: Point, anchor: Anchor, side: ServerSet) -> Option<Point> {
        let places = |length: f64, size: f64| places(length - 2.0 * GAP, size).map(|place| place + GAP);
        let mut best: (f64, Option<Area>) =
            (if self.allows_crossing { ON_OTHER_SIDE } else { LINE_CROSSES_SERVER }, None);
        for y in places(self.ring.height, size.y) {
            for x in places(self.ring.width, size.x) {
                let area = Area { centre: Point { x, y }, size };
                let distance = self.distance(&area, anchor);
                if distance < best.0 && self.is_free(&area) {
                    let cost = distance + self.flaws(&area, anchor, side);
                    if cost < best.0 {
                        best = (cost, Some(area));
                    }
                }
            }
        }
        self.taken.extend(best.1);
        best.1.map(|area| area.centre)
    }

    fn reach(&self) -> f64 {
        self.ring.radius + TIMER_GAP
    }

    fn distance(&self, area: &Area, anchor: Anchor) -> f64 {
        match anchor {
            Anchor::Point(point) => area.centre.distance(&point),
            Anchor::Server(position) => self.ring.servers.get(position).map_or(f64::INFINITY, |server| {
                // A line that is too short cannot be seen.
                let excess = area.distance(server) - self.reach() - LINE_LENGTH;
                excess.max(-3.0 * excess) + area.centre.distance(server) / 8.0
            }),
        }
    }

    fn is_free(&self, area: &Area) -> bool {
        self.ring.servers.iter().all(|server| area.distance(server) >= self.reach() + GAP)
            && !self.taken.iter().any(|other| area.overlaps(other))
    }

    fn flaws(&self, area: &Area, anchor: Anchor, side: ServerSet) -> f64 {
        let servers = &self.ring.servers;
        let mut cost = 0.0;
        let mut add = |is_flawed: bool, flaw: f64| cost += if is_flawed { flaw } else { 0.0 };
        for (number, server) in servers.iter().enumerate() {
            servers.iter().take(number).for_each(|other| add(area.is_crossed(server, other), COVERS_LINK));
        }
        let [x, y] = [(area.size.x, ENTRY_SIZE.x), (area.size.y, ENTRY_SIZE.y)]
            .map(|(own, entry)| own + entry * self.ring.scale());
        let reached_by_entries = Area { size: Point { x, y }, ..*area };
        for (from, to) in &self.busy_links {
            add(reached_by_entries.is_crossed(from, to), MEETS_ENTRIES);
        }
        for (caption, is_shown) in &self.captions {
            add(area.overlaps(caption), if *is_shown { COVERS_CAPTION } else { COVERS_SPARE_CAPTION });
        }
        if let Anchor::Server(position) = anchor
            && let Some(own) = servers.get(position)
        {
            let size = Point { x: 1.7 * self.reach(), y: 1.7 * self.reach() };
            for server in servers.iter().filter(|server| *server != own) {
                add(Area { centre: *server, size }.is_crossed(&area.centre, own), LINE_CROSSES_SERVER);
            }
            let captions = self.captions.iter().filter(|(_, is_shown)| *is_shown).map(|(caption, _)| caption);
            for label in captions.chain(&self.taken) {
                add(label.is_crossed(&area.centre, own), LINE_CROSSES_LABEL);
            }
        }
        if side.len() < servers.len() {
            let is_own = |position: usize| side.iter().any(|server| server.position() == position);
            let distance = |position: &usize| area.distance(&servers[*position]);
            let nearest = (0..servers.len()).min_by(|one, other| distance(one).total_cmp(&distance(other)));
            let own = side.iter().next().and_then(|server| servers.get(server.position()));
            match self.boundary.zip(own) {
                Some(((from, to), own)) => {
                    add(offset(&from, &to, &area.centre) * offset(&from, &to, own) < 0.0, ON_OTHER_SIDE);
                    add(area.straddles(&from, &to), TOUCHES_BOUNDARY);
                    add(!nearest.is_some_and(is_own), NEARER_TO_OTHERS);
                }
                None => add(!nearest.is_some_and(is_own), ON_OTHER_SIDE),
            }
        }
        cost
    }
}

impl Area {
    pub(super) fn between(from: &Point, to: &Point) -> Area {
        Area {
            centre: midpoint(from, to),
            size: Point { x: (to.x - from.x).abs(), y: (to.y - from.y).abs() },
        }
    }

    /// Returns the distance from the area's edge to a point, or 0 for a point inside it.
    pub(super) fn distance(&self, point: &Point) -> f64 {
        let x = ((point.x - self.centre.x).abs() - self.size.x / 2.0).max(0.0);
        let y = ((point.y - self.centre.y).abs() - self.size.y / 2.0).max(0.0);
        (x * x + y * y).sqrt()
    }

    pub(super) fn overlaps(&self, other: &Area) -> bool {
        (self.centre.x - other.centre.x).abs() < self.size.x.midpoint(other.size.x) + GAP
            && (self.centre.y - other.centre.y).abs() < self.size.y.midpoint(other.size.y) + GAP
    }

    /// Returns the size of the intersection with another area, in square pixels.
    pub(super) fn overlap(&self, other: &Area) -> f64 {
        let along = |one: f64, other: f64, distance: f64| {
            (one.midpoint(other) - distance.abs()).min(one).min(other).max(0.0)
        };
        along(self.size.x, other.size.x, self.centre.x - other.centre.x)
            * along(self.size.y, other.size.y, self.centre.y - other.centre.y)
    }

    /// Returns whether the area has corners on both sides of the line through two points.
    fn straddles(&self, from: &Point, to: &Point) -> bool {
        let extent = ((to.x - from.x).abs() * self.size.y).midpoint((to.y - from.y).abs() * self.size.x);
        offset(from, to, &self.centre).abs() < extent
    }

    fn is_crossed(&self, from: &Point, to: &Point) -> bool {
        self.straddles(from, to) && self.overlaps(&Area::between(from, to))
    }
}

/// Returns the centres that are tried for a label of this size between 0 and `length`.
pub(super) fn places(length: f64, size: f64) -> impl Iterator<Item = f64> {
    let spare = length - size;
    let steps = (spare / STEP).ceil().max(1.0);
    (0..=steps as u32)
        .filter(move |_| spare >= 0.0)
        .map(move |step| size / 2.0 + spare * f64::from(step) / steps)
}

/// Returns the signed distance of `point` from the line through `from` and `to`, times the distance between them.
fn offset(from: &Point, to: &Point, point: &Point) -> f64 {
    (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x)
}

//! Places the only two things on the ring that depend on their surroundings: clients' tokens and sides' counts.

use crate::stage::geometry::{Point, Ring, TIMER_GAP};
use crate::stage::lines_between_servers::px;
use crate::stage::server_shape::drawn_radius;
use raftglass_raft::ServerSet;

/// Radius of a client's token, in CSS pixels.
pub(super) const TOKEN_RADIUS: f64 = 12.0;

/// The distance between the places that are tried for a count, in CSS pixels.
const STEP: f64 = 8.0;

/// A rectangle, in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Area {
    pub(super) centre: Point,
    pub(super) size: Point,
}

/// The space between the heading and the clients' row.
pub(super) struct Space<'a> {
    pub(super) ring: &'a Ring,
    /// The line between the two sides of a partition.
    pub(super) boundary: Option<(Point, Point)>,
    pub(super) taken: Vec<Area>,
}

impl Space<'_> {
    /// Takes the outermost free place on the rim of the server at `server`.
    pub(super) fn take_on_rim(&mut self, server: Point) -> Point {
        let ring = self.ring;
        let distance = f64::from(drawn_radius(px(ring.radius))) + TOKEN_RADIUS;
        // Steps of 15°.
        let turn =
            |at: &Point| Some(Point { x: at.x * 0.9659 - at.y * 0.2588, y: at.x * 0.2588 + at.y * 0.9659 });
        let offsets = std::iter::successors(Some(Point { x: -distance, y: 0.0 }), turn).take(24);
        let places = offsets.map(|at| Point { x: server.x + at.x, y: server.y + at.y });
        let score = |at: &Point| {
            let others = ring.servers.iter().filter(|other| **other != server);
            let clearance = (others.map(|other| at.distance(other) - ring.radius - TIMER_GAP - 2.0))
                .chain(self.taken.iter().map(|area| area.distance(at)))
                .chain([at.x, ring.width - at.x, at.y - ring.heading, ring.height - ring.client_row - at.y])
                .fold(TOKEN_RADIUS, f64::min);
            1_000.0 * clearance + at.distance(&ring.center)
        };
        let centre = places.max_by(|one, other| score(one).total_cmp(&score(other))).unwrap_or(server);
        self.taken.push(Area::square(centre, 2.0 * TOKEN_RADIUS));
        centre
    }

    /// Takes the free place nearest to `anchor` whose nearest server belongs to `side`, if there is one.
    pub(super) fn take_near(&mut self, size: Point, anchor: Point, side: ServerSet) -> Option<Point> {
        let mut best = (f64::INFINITY, None);
        for y in places(self.ring.heading, self.ring.height - self.ring.client_row, size.y) {
            for x in places(0.0, self.ring.width, size.x) {
                let area = Area { centre: Point { x, y }, size };
                let distance = area.centre.distance(&anchor);
                if distance < best.0 && self.is_free(&area, side) {
                    best = (distance, Some(area));
                }
            }
        }
        self.taken.extend(best.1);
        best.1.map(|area| area.centre)
    }

    fn is_free(&self, area: &Area, side: ServerSet) -> bool {
        let servers = &self.ring.servers;
        let gap = servers.iter().map(|server| area.distance(server)).fold(f64::INFINITY, f64::min);
        let mut own = side.iter().filter_map(|server| servers.get(server.position()));
        gap >= self.ring.radius + TIMER_GAP + 4.0
            && !self.taken.iter().any(|other| area.overlaps(other))
            && own.any(|own| {
                area.distance(own) <= gap && self.boundary.is_none_or(|line| area.is_beside(line, own))
            })
    }
}

impl Area {
    pub(super) fn square(centre: Point, size: f64) -> Area {
        Area { centre, size: Point { x: size, y: size } }
    }

    /// Returns the distance from the area's edge to a point, or 0 for a point inside it.
    fn distance(&self, point: &Point) -> f64 {
        let x = ((point.x - self.centre.x).abs() - self.size.x / 2.0).max(0.0);
        let y = ((point.y - self.centre.y).abs() - self.size.y / 2.0).max(0.0);
        (x * x + y * y).sqrt()
    }

    fn overlaps(&self, other: &Area) -> bool {
        (self.centre.x - other.centre.x).abs() < self.size.x.midpoint(other.size.x) + 2.0
            && (self.centre.y - other.centre.y).abs() < self.size.y.midpoint(other.size.y) + 2.0
    }

    /// Returns whether the whole area is on the same side of a line as `point`.
    fn is_beside(&self, (from, to): (Point, Point), point: &Point) -> bool {
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let offset = |at: &Point| dx * (at.y - from.y) - dy * (at.x - from.x);
        offset(&self.centre) * offset(point).signum()
            >= (dx.abs() * self.size.y).midpoint(dy.abs() * self.size.x)
    }
}

/// Returns the centres that are tried for a label of this size between two coordinates.
fn places(from: f64, to: f64, size: f64) -> impl Iterator<Item = f64> {
    let centres = (0_u16..1_000).map(move |step| from + 2.0 + size / 2.0 + STEP * f64::from(step));
    centres.take_while(move |centre| centre + size / 2.0 <= to)
}

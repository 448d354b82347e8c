//! Determines which servers lie on each side of a line drawn on the stage.

use crate::stage::geometry::{Point, Ring};
use raftglass_raft::{ServerId, ServerSet};

/// Minimum length of a drawn line, in CSS pixels. Shorter drags are treated as accidental.
const MIN_LENGTH: f64 = 24.0;

/// Length over which the direction at a line's end is measured, in CSS pixels. The last few pixels of a drag
/// are unreliable.
const TAIL_LENGTH: f64 = 24.0;

/// Returns the servers that a drawn line separates from S1, or `None` if the line is too short or all servers
/// are on one side.
///
/// The polyline is extended straight ahead at both ends, so it need not begin or end outside the ring. If its
/// ends nearly meet, it is closed into a loop instead.
#[must_use]
pub fn other_side(ring: &Ring, line: &[Point]) -> Option<ServerSet> {
    let length: f64 = line.windows(2).map(|ends| ends[0].distance(&ends[1])).sum();
    let (first, last) = (line.first()?, line.last()?);
    if length < MIN_LENGTH {
        return None;
    }
    let is_loop = line.len() > 2 && first.distance(last) < length / 5.0;
    let boundary =
        if is_loop { [line, &[*first]].concat() } else { extended(line, ring.width + ring.height) };
    let (s1, others) = ring.servers.split_first()?;
    let across = others.iter().zip(2..).filter(|(server, _)| crossings(&boundary, s1, server) % 2 == 1);
    let side: ServerSet = across.filter_map(|(_, number)| ServerId::new(number)).collect();
    (!side.is_empty()).then_some(side)
}

fn extended(line: &[Point], by: f64) -> Vec<Point> {
    let start = extrapolate(line.iter(), by);
    let end = extrapolate(line.iter().rev(), by);
    start.into_iter().chain(line.iter().copied()).chain(end).collect()
}

/// Returns the point `by` pixels beyond the line's first point.
fn extrapolate<'a>(mut line: impl Iterator<Item = &'a Point> + Clone, by: f64) -> Option<Point> {
    let end = *line.next()?;
    let far = line.clone().find(|point| point.distance(&end) >= TAIL_LENGTH).or_else(|| line.last())?;
    let length = far.distance(&end).max(1.0);
    Some(Point { x: end.x + (end.x - far.x) / length * by, y: end.y + (end.y - far.y) / length * by })
}

/// Returns the number of times that a polyline crosses the segment between two points.
fn crossings(line: &[Point], from: &Point, to: &Point) -> usize {
    let crosses = |one: &Point, other: &Point| {
        left_of(from, to, one) != left_of(from, to, other)
            && left_of(one, other, from) != left_of(one, other, to)
    };
    line.windows(2).filter(|ends| crosses(&ends[0], &ends[1])).count()
}

/// Returns whether a point lies strictly left of the line through `from` and `to`. The test is strict so that
/// a corner counts on the same side for both segments that meet there.
fn left_of(from: &Point, to: &Point, point: &Point) -> bool {
    (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x) > 0.0
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(points: &[(f64, f64)]) -> Vec<Point> {
        points.iter().map(|(x, y)| Point { x: *x, y: *y }).collect()
    }

    /// Returns a ring of five servers: S1 at the top, S2 and S3 at the right, S4 and S5 at the left.
    fn ring_of_five() -> Ring {
        Ring::new(5, 600.0, 400.0)
    }

    fn side(points: &[(f64, f64)]) -> Vec<u8> {
        let side = other_side(&ring_of_five(), &line(points));
        side.map_or_else(Vec::new, |side| side.iter().map(|id| id.number()).collect())
    }

    #[test]
    fn straight_line_separates_its_two_sides() {
        assert_eq!(side(&[(0.0, 120.0), (600.0, 120.0)]), [2, 3, 4, 5]);
        assert_eq!(side(&[(0.0, 260.0), (600.0, 260.0)]), [3, 4]);
        assert_eq!(side(&[(320.0, 0.0), (320.0, 400.0)]), [2, 3], "to the right of S1");
        assert_eq!(side(&[(320.0, 400.0), (320.0, 0.0)]), [2, 3], "drawn the other way");
    }

    #[test]
    fn a_stroke_through_the_ring_need_not_leave_it() {
        assert_eq!(side(&[(280.0, 260.0), (320.0, 260.0)]), [3, 4]);
    }

    #[test]
    fn a_bent_line_goes_around_a_server() {
        // Down the middle, but S4 at the lower left is passed on its left.
        let ring = ring_of_five();
        let s4 = ring.servers[3];
        let bent = [(320.0, 0.0), (320.0, s4.y - 80.0), (s4.x - 60.0, s4.y - 60.0), (s4.x - 60.0, 400.0)];
        assert_eq!(side(&bent), [2, 3, 4]);
    }

    #[test]
    fn loop_separates_the_enclosed_servers() {
        let ring = ring_of_five();
        let around = |index: usize| {
            let Point { x, y } = ring.servers[index];
            [
                (x - 60.0, y - 60.0),
                (x + 60.0, y - 60.0),
                (x + 60.0, y + 60.0),
                (x - 60.0, y + 60.0),
                (x - 60.0, y - 50.0),
            ]
        };
        assert_eq!(side(&around(2)), [3]);
        assert_eq!(side(&around(0)), [2, 3, 4, 5], "S1 alone");
    }

    #[test]
    fn short_or_outside_lines_separate_nothing() {
        assert!(side(&[(0.0, 2.0), (600.0, 2.0)]).is_empty());
        assert!(side(&[(300.0, 200.0), (310.0, 200.0)]).is_empty());
        assert!(side(&[(300.0, 200.0)]).is_empty());
        assert!(side(&[]).is_empty());
    }

    #[test]
    fn line_through_center_separates_correctly_at_any_angle() {
        for count in 2..=9_u8 {
            let ring = Ring::new(count.into(), 600.0, 400.0);
            for step in 0..90 {
                let angle = f64::from(step) * std::f64::consts::PI / 45.0 + 0.01;
                let (dx, dy) = (angle.cos() * 300.0, angle.sin() * 300.0);
                let Point { x, y } = ring.center;
                let through = line(&[(x - dx, y - dy), (x + dx, y + dy)]);
                let found = other_side(&ring, &through).map_or(0, |side| side.len());
                let left = |at: &&Point| left_of(&through[0], &through[1], at);
                let expected = ring.servers.iter().filter(|at| left(at) != left(&&ring.servers[0])).count();
                assert_eq!(found, expected, "{count} servers, {step}");
            }
        }
    }
}

//! The geometry of the boundary lines between a partition's groups.

use super::{Groups, midpoint};
use crate::common::sorting::sort_by_numbers;
use crate::stage::geometry::{Point, Ring, TIMER_GAP};
use crate::stage::lines_between_servers::px;
use raftglass_raft::ServerId;

/// Distance by which a partition's boundary line extends beyond the ring of servers, in CSS pixels.
const OVERHANG: f64 = 72.0;

/// Returns the end points of the boundary lines, one line for each sequence of neighbours on the ring that
/// share a group. A line crosses only the links between those servers and the others, because the servers lie
/// on an ellipse.
#[must_use]
pub fn boundaries(ring: &Ring, groups: &Groups) -> Vec<(Point, Point)> {
    let count = ring.servers.len();
    let group = |index: usize| {
        // Positions are below nine, so the cast is lossless.
        ServerId::new((index % count) as u8 + 1).map_or(0, |server| groups.index_of(server))
    };
    // The gaps between neighbours in different groups. Gap n follows the server at position n.
    let gaps: Vec<usize> = (0..count).filter(|index| group(*index) != group(index + 1)).collect();
    let next = |index: usize| gaps.get((index + 1) % gaps.len().max(1)).copied().unwrap_or_default();
    let mut pairs: Vec<(usize, usize)> = gaps
        .iter()
        .enumerate()
        .map(|(index, gap)| (*gap.min(&next(index)), *gap.max(&next(index))))
        .collect();
    sort_by_numbers(&mut pairs, |(one, other)| (*one as u64, *other as u64));
    pairs.dedup();
    pairs.iter().filter_map(|(one, other)| line_through(ring, *one, *other)).collect()
}

/// Returns the SVG path of one of the [`boundaries`]. Where a straight line would cross a server, it bends towards
/// the middle of the ring.
#[must_use]
pub fn boundary_path(ring: &Ring, line: (Point, Point)) -> String {
    let corners: Vec<String> =
        corners(ring, line).iter().map(|at| format!("{} {}", px(at.x), px(at.y))).collect();
    format!("M{}", corners.join("L"))
}

fn corners(ring: &Ring, (from, to): (Point, Point)) -> Vec<Point> {
    let straight = vec![from, to];
    if is_clear(ring, &straight) {
        return straight;
    }
    let overhang_share = OVERHANG / from.distance(&to);
    let gaps = [from.towards(&to, overhang_share), to.towards(&from, overhang_share)];
    let bent = |tenths: u8| {
        let bend = midpoint(&from, &to).towards(&ring.center, f64::from(tenths) / 10.0);
        let [start, end] = gaps.map(|gap| gap.towards(&bend, -ring.radius / gap.distance(&bend).max(1.0)));
        vec![start, bend, end]
    };
    (0..=12).map(bent).find(|corners| is_clear(ring, corners)).unwrap_or(straight)
}

/// Returns whether the line through `corners` touches no server.
fn is_clear(ring: &Ring, corners: &[Point]) -> bool {
    let reach = ring.radius + TIMER_GAP + 4.0;
    let avoids =
        |server: &Point| corners.windows(2).all(|ends| server.distance_to_line(&ends[0], &ends[1]) >= reach);
    ring.servers.iter().all(avoids)
}

/// Returns the end points of the line through two gaps between neighbouring servers. Gap n follows the server
/// at position n.
fn line_through(ring: &Ring, one: usize, other: usize) -> Option<(Point, Point)> {
    let (start, end) = (gap_center(ring, one)?, gap_center(ring, other)?);
    let (dx, dy) = (end.x - start.x, end.y - start.y);
    let length = dx.hypot(dy);
    if length < 1.0 {
        // With two servers both gaps coincide, so draw a vertical line between the servers.
        let half = ring.radius + OVERHANG / 2.0;
        return Some((Point { y: start.y - half, ..start }, Point { y: start.y + half, ..start }));
    }
    let (ux, uy) = (dx / length * OVERHANG, dy / length * OVERHANG);
    Some((Point { x: start.x - ux, y: start.y - uy }, Point { x: end.x + ux, y: end.y + uy }))
}

fn gap_center(ring: &Ring, gap: usize) -> Option<Point> {
    let count = ring.servers.len();
    Some(midpoint(ring.servers.get(gap % count)?, ring.servers.get((gap + 1) % count)?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::panels::network::partition::other_side;
    use raftglass_raft::ServerSet;

    #[test]
    fn boundary_line_reproduces_its_partition() {
        for count in 2..=9_u8 {
            let ring = Ring::new(count.into(), 700.0, 420.0);
            let members = ServerSet::up_to(count);
            for first in 2..=count {
                for last in first..=count {
                    let side: ServerSet = (first..=last).filter_map(ServerId::new).collect();
                    let lines = boundaries(&ring, &Groups::whole(members).split(side));
                    assert_eq!(lines.len(), 1, "{first} to {last} of {count}");
                    let (start, end) = lines[0];
                    assert_eq!(other_side(&ring, &[start, end]), Some(side), "{first} to {last} of {count}");
                }
            }
        }
    }

    #[test]
    fn no_boundary_crosses_one_of_up_to_five_servers() {
        for (width, height) in
            [(328.0, 204.0), (360.0, 204.0), (390.0, 256.0), (390.0, 380.0), (400.0, 444.0)]
        {
            for count in 2..=5_u8 {
                let ring = Ring::round(count.into(), width, height);
                for (first, last) in
                    (2..=count).flat_map(|first| (first..=count).map(move |last| (first, last)))
                {
                    let side: ServerSet = (first..=last).filter_map(ServerId::new).collect();
                    let line = boundaries(&ring, &Groups::whole(ServerSet::up_to(count)).split(side))[0];
                    assert!(
                        is_clear(&ring, &corners(&ring, line)),
                        "{first} to {last} of {count} in {width}×{height}"
                    );
                }
            }
        }
    }

    #[test]
    fn more_groups_have_more_lines_and_a_whole_network_has_none() {
        let ring = Ring::new(5, 600.0, 400.0);
        let id = |number| ServerId::new(number).expect("a server");
        let whole = Groups::whole(ServerSet::up_to(5));
        assert_eq!(boundaries(&ring, &whole), []);
        let three = whole.moved(id(1), None).split([id(2), id(3)].into_iter().collect());
        assert_eq!(boundaries(&ring, &three).len(), 3);
        // S1 and S3 share a group but are not neighbours, so each gets its own line, which their link
        // crosses.
        let crossed = whole.split([id(1), id(3)].into_iter().collect());
        assert_eq!(boundaries(&ring, &crossed).len(), 4);
    }
}

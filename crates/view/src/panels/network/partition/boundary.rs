//! The geometry of the boundary lines between a partition's groups.

use super::{Groups, midpoint};
use crate::common::sorting::sort_by_numbers;
use crate::stage::geometry::{Point, Ring};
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

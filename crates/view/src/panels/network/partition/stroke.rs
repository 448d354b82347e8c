//! The drag gesture that partitions the network, by drawing a line or by dragging a server to another group.

use super::{Groups, other_side};
use crate::stage::geometry::{Point, Ring};
use raftglass_raft::ServerId;
use std::rc::Rc;

/// A drag gesture in progress that partitions the network, by drawing a line or by dragging a server.
#[derive(Clone, PartialEq, Debug)]
pub struct Stroke {
    ring: Rc<Ring>,
    /// The server being dragged; `None` if a line is being drawn.
    pub server: Option<ServerId>,
    /// The pointer's positions, the newest last.
    pub line: Vec<Point>,
}

/// Minimum pointer movement that adds a point to the line, in CSS pixels.
const MIN_STEP: f64 = 4.0;
const MAX_POINTS: usize = 2_000;

impl Stroke {
    /// Starts a gesture at `at`. Drags the server at that point if there is one and `can_drag` is set, and
    /// otherwise draws a line.
    #[must_use]
    pub fn new(ring: Rc<Ring>, at: Point, can_drag: bool) -> Stroke {
        let index = ring.servers.iter().position(|server| can_drag && server.distance(&at) <= ring.radius);
        // A ring has at most nine servers, so the cast is lossless.
        let server = index.and_then(|index| ServerId::new(index as u8 + 1));
        Stroke { ring, server, line: vec![at] }
    }

    pub fn move_to(&mut self, to: Point) {
        if self.line.last().is_none_or(|last| last.distance(&to) >= MIN_STEP) && self.line.len() < MAX_POINTS
        {
            self.line.push(to);
        }
    }

    /// Returns the partition groups that result from the gesture, or `None` if it changes nothing.
    #[must_use]
    pub fn groups(&self, before: &Groups) -> Option<Groups> {
        let after = match self.server {
            Some(server) => before.moved(server, self.drop_target(server)?),
            None => before.split(other_side(&self.ring, &self.line)?),
        };
        (after != *before).then_some(after)
    }

    /// Returns the server nearest to the pointer: `Some(None)` if that is the dragged server itself, and
    /// `None` while the pointer is still inside the dragged server's disc.
    fn drop_target(&self, server: ServerId) -> Option<Option<ServerId>> {
        let (origin, at) = (self.ring.servers.get(server.position())?, self.line.last()?);
        if origin.distance(at) < self.ring.radius {
            return None;
        }
        let others = (1..).filter_map(ServerId::new).zip(&self.ring.servers);
        let nearest = others.min_by(|(_, one), (_, other)| one.distance(at).total_cmp(&other.distance(at)));
        Some(nearest.map(|(other, _)| other).filter(|other| *other != server))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::test_fixture::id;
    use raftglass_raft::ServerSet;

    fn ring() -> Rc<Ring> {
        Rc::new(Ring::new(5, 600.0, 400.0))
    }

    fn at(server: u8) -> Point {
        ring().servers[id(server).position()]
    }

    #[test]
    fn dragged_server_joins_nearest_group_or_is_isolated() {
        let before = Groups::whole(ServerSet::up_to(5)).split([id(1), id(2)].into_iter().collect());
        let mut stroke = Stroke::new(ring(), at(3), true);
        assert_eq!(stroke.server, Some(id(3)));
        assert_eq!(stroke.groups(&before), None, "it has not moved");
        stroke.move_to(at(2));
        assert_eq!(stroke.groups(&before), Some(before.moved(id(3), Some(id(2)))));
        stroke.move_to(at(4));
        assert_eq!(stroke.groups(&before), None, "they are together already");
        let out = Point { x: at(3).x + 60.0, y: at(3).y + 40.0 };
        stroke.move_to(out);
        assert_eq!(stroke.groups(&before), Some(before.moved(id(3), None)));
    }

    #[test]
    fn draws_a_line_unless_a_server_can_be_dragged() {
        let whole = Groups::whole(ServerSet::up_to(5));
        let mut stroke = Stroke::new(ring(), at(3), false);
        assert_eq!(stroke.server, None);
        stroke.move_to(at(3));
        assert_eq!(stroke.line.len(), 1, "it stays where it is");
        let mut beside = Stroke::new(ring(), Point { x: 10.0, y: 120.0 }, true);
        beside.move_to(Point { x: 590.0, y: 120.0 });
        assert_eq!(beside.groups(&whole), Some(whole.moved(id(1), None)));
    }
}

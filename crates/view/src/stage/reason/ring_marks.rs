//! Draws a reason on the ring.

use super::signs::{self, Tone, arrow, badge};
use super::{Operands, Purpose, Reason};
use crate::common::shape::Shape;
use crate::stage::geometry::{Point, Ring, TIMER_GAP};
use crate::stage::lines_between_servers::px;
use crate::stage::outlines::group;
use crate::stage::server_shape::{CROSS, CROWN};
use raftglass_raft::{ServerId, ServerSet};

/// A fallen crown's distance from its disc in CSS pixels, and its angle from the top in degrees, as in `reason.css`.
const CROWN_GAP: f64 = 16.0;
const CROWN_ANGLE: f64 = 50.0;

impl Reason {
    /// Returns the marks on the ring, if any.
    #[must_use]
    pub fn ring_marks(&self, ring: &Ring, members: ServerSet) -> Vec<Shape> {
        let servers = Servers { ring, members };
        let Some(own) = servers.centre(self.server) else { return Vec::new() };
        let mut shapes = Vec::new();
        let mut connect = |tone: Tone, class, from: ServerId, to: ServerId, sign: Option<&'static str>| {
            let Some((one, other)) = servers.centre(from).zip(servers.centre(to)).filter(|_| from != to)
            else {
                return;
            };
            let (start, end) = (servers.rim(one, other), servers.rim(other, one));
            shapes.push(tone.path(class, arrow(start, end, 5.0)));
            let middle = Point { x: start.x.midpoint(end.x), y: start.y.midpoint(end.y) };
            shapes.extend(sign.map(|sign| badge(tone, sign, middle, ring.scale())));
        };
        match self.operands {
            Operands::GivenVote { candidate, voted_for, .. } => {
                connect(Tone::Yes, "operand-line", self.server, voted_for, Some(signs::TICK));
                connect(Tone::No, "operand-line dashed", self.server, candidate, Some(CROSS));
            }
            Operands::Terms { sender, was_leader, .. } => {
                connect(Tone::Plain, "operand-line", sender, self.server, None);
                shapes.extend(was_leader.then(|| fallen_crown(ring, own)));
            }
            Operands::Replies { purpose, counted } => {
                for server in servers.members.iter() {
                    if counted.contains(server) {
                        connect(Tone::Yes, "operand-line", server, self.server, Some(signs::TICK));
                    } else if purpose != Purpose::ServedRead {
                        connect(
                            Tone::Open,
                            "operand-line dashed thin",
                            server,
                            self.server,
                            Some(signs::UNKNOWN),
                        );
                    }
                }
                shapes.extend((purpose == Purpose::Leadership).then(|| fallen_crown(ring, own)));
            }
            _ => {}
        }
        shapes
    }
}

struct Servers<'a> {
    ring: &'a Ring,
    members: ServerSet,
}

impl Servers<'_> {
    fn position(&self, server: ServerId) -> Option<usize> {
        self.members.iter().position(|member| member == server)
    }

    fn centre(&self, server: ServerId) -> Option<Point> {
        self.ring.servers.get(self.position(server)?).copied()
    }

    /// Returns the point just outside the timer of the server at `centre` that faces `target`.
    fn rim(&self, centre: Point, target: Point) -> Point {
        let share = (self.ring.radius + TIMER_GAP + 4.0) / centre.distance(&target).max(1.0);
        Point { x: centre.x + (target.x - centre.x) * share, y: centre.y + (target.y - centre.y) * share }
    }
}

/// Returns a crown that has slid off the disc at `centre`.
fn fallen_crown(ring: &Ring, centre: Point) -> Shape {
    let crown = Shape::Path {
        class: "fallen-crown".into(),
        d: CROWN.into(),
        transform: Some(format!("translate(0 {}) scale(1.3)", px(-ring.radius - CROWN_GAP))),
    };
    let falling = Shape::Group {
        class: "falling",
        transform: format!("rotate({})", px(CROWN_ANGLE)),
        shapes: vec![crown],
    };
    group(Tone::No.class(), centre, vec![falling])
}

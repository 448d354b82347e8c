//! Draws a reason on the ring.

use super::label::{self, Tone, arrow, badge};
use super::{Check, Operands, Purpose, Reason, Unsaved};
use crate::common::server_names::Names;
use crate::common::shape::Shape;
use crate::stage::geometry::{Point, Ring, TIMER_GAP};
use crate::stage::lines_between_servers::px;
use crate::stage::outlines::{group, pair};
use crate::stage::placement::{Anchor, Area, Space};
use crate::stage::server_shape::{CROSS, CROWN};
use raftglass_raft::{ServerId, ServerSet};

/// The size of a badge on the ring, relative to one in the logs.
const BADGE_SCALE: f64 = 1.3;

/// A fallen crown's distance from its disc in CSS pixels, and its angle from the top in degrees, as in `reason.css`.
const CROWN_GAP: f64 = 24.0;
const CROWN_ANGLE: f64 = 50.0;

impl Reason {
    /// Returns whether there are marks on the ring.
    #[must_use]
    pub fn is_on_ring(&self) -> bool {
        self.has_label_on_ring() || matches!(self.operands, Operands::Unsaved(_))
    }

    fn has_label_on_ring(&self) -> bool {
        matches!(
            self.operands,
            Operands::GivenVote { .. }
                | Operands::Terms { .. }
                | Operands::Unsaved(Unsaved::Vote | Unsaved::Term)
                | Operands::Replies { .. }
        )
    }

    /// Returns the marks on a ring that has no other labels.
    #[must_use]
    pub fn ring_marks(&self, ring: &Ring, members: ServerSet, names: &Names) -> Vec<Shape> {
        self.place_on_ring(&mut Space::empty(ring), members, ServerSet::up_to(members.len() as u8), names)
    }

    /// Returns the marks on the ring. The label takes a place near the deciding server, on its `side` of a partition.
    pub(in crate::stage) fn place_on_ring(
        &self,
        space: &mut Space,
        members: ServerSet,
        side: ServerSet,
        names: &Names,
    ) -> Vec<Shape> {
        let servers = Servers { ring: space.ring, members };
        let Some(own) = servers.centre(self.server) else { return Vec::new() };
        let mut shapes = self.operands_on_ring(&servers, own);
        if let Some(position) = servers.position(self.server).filter(|_| self.has_label_on_ring()) {
            let (label, anchor) = (self.label(members, names), Anchor::Server(position));
            space.allows_crossing = true;
            if matches!(
                self.operands,
                Operands::Terms { was_leader: true, .. }
                    | Operands::Replies { purpose: Purpose::Leadership, .. }
            ) {
                let (centre, size) = (crown_position(space.ring, own), Point { x: 36.0, y: 36.0 });
                space.taken.push(Area { centre, size });
            }
            // A small ring has no room for everything, and the reason is what the sentence is about.
            let centre = (space.take(label.size(), anchor, side))
                .or_else(|| Space::empty(space.ring).take(label.size(), anchor, side))
                .unwrap_or(space.ring.center);
            let line = format!("M{}L{}", pair(&centre), pair(&servers.rim(own, centre)));
            shapes.insert(0, Tone::Plain.path("operand-line thin", line));
            shapes.push(label.shape(centre, 1.0));
        }
        shapes
    }

    fn operands_on_ring(&self, servers: &Servers, own: Point) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut connect = |tone: Tone, class, from: ServerId, to: ServerId, sign: Option<&'static str>| {
            let Some((one, other)) = servers.centre(from).zip(servers.centre(to)).filter(|_| from != to)
            else {
                return;
            };
            let (start, end) = (servers.rim(one, other), servers.rim(other, one));
            shapes.push(tone.path(class, arrow(start, end)));
            let middle = Point { x: start.x.midpoint(end.x), y: start.y.midpoint(end.y) };
            shapes.extend(sign.map(|sign| badge(tone, sign, middle, BADGE_SCALE)));
        };
        match self.operands {
            Operands::GivenVote { candidate, voted_for, .. } => {
                connect(Tone::Yes, "operand-line", self.server, voted_for, Some(label::TICK));
                connect(Tone::No, "operand-line dashed", self.server, candidate, Some(CROSS));
            }
            Operands::Terms { sender, was_leader, .. } => {
                connect(Tone::Plain, "operand-line", sender, self.server, None);
                shapes.extend(was_leader.then(|| fallen_crown(servers.ring, own)));
            }
            Operands::Replies { purpose, counted } => {
                for server in servers.members.iter() {
                    if counted.contains(server) {
                        connect(Tone::Yes, "operand-line", server, self.server, Some(label::TICK));
                    } else if purpose != Purpose::ServedRead {
                        connect(
                            Tone::Open,
                            "operand-line dashed thin",
                            server,
                            self.server,
                            Some(label::UNKNOWN),
                        );
                    }
                }
                shapes.extend((purpose == Purpose::Leadership).then(|| fallen_crown(servers.ring, own)));
            }
            // The reply is parked beside the disk.
            Operands::Unsaved(_) if self.check == Check::Made => {
                let offset = 0.8 * (servers.ring.radius + TIMER_GAP);
                let at = Point { x: own.x + offset + 22.0, y: own.y + offset };
                shapes.push(badge(Tone::Open, label::TICK, at, BADGE_SCALE));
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

fn crown_position(ring: &Ring, centre: Point) -> Point {
    let (angle, distance) = (CROWN_ANGLE.to_radians(), ring.radius + CROWN_GAP);
    Point { x: centre.x + distance * angle.sin(), y: centre.y - distance * angle.cos() }
}

/// Returns a crown that has slid off the disc at `centre`.
fn fallen_crown(ring: &Ring, centre: Point) -> Shape {
    let crown = Shape::Path {
        class: "fallen-crown".into(),
        d: CROWN.into(),
        transform: Some(format!("translate(0 {}) scale(1.7)", px(-ring.radius - CROWN_GAP))),
    };
    let falling = Shape::Group {
        class: "falling",
        transform: format!("rotate({})", px(CROWN_ANGLE)),
        shapes: vec![crown],
    };
    group(Tone::No.class(), centre, vec![falling])
}

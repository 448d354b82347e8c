//! The shapes of a server on the ring: disc, crown, vote dots, badges and caption.

use crate::common::server_names::Names;
use crate::common::shape::Shape;
use crate::common::views::{RoleView, ServerView, term_colour};
use crate::stage::geometry::{Caption, TIMER_GAP};
use raftglass_raft::Term;
use raftglass_text as text;

/// The drawing of a server, relative to its position on the ring. A leader has a filled disc and a crown, a
/// candidate has a dashed edge, and a stopped server has a cross and its disk on its rim.
#[derive(Clone, Copy)]
pub struct ServerShape<'a> {
    pub view: &'a ServerView,
    /// Radius of the server's disc, in pixels.
    pub radius: i32,
    pub caption: Caption,
    pub names: &'a Names,
}

/// SVG path of the icon for a disk.
pub const CYLINDER: &str = "M-9-7A9 3.5 0 0 1 9-7V7A9 3.5 0 0 1-9 7ZM9-7A9 3.5 0 0 1-9-7";

/// SVG path of a leader's crown.
pub(super) const CROWN: &str = "M-9 6-11-5-5 0 0-8 5 0 11-5 9 6Z";

/// The SVG definitions that the shapes need. There are none any more.
#[doc(hidden)]
pub const SHADES: &str = "";

/// SVG path of the icon for a disk that loses writes that it has reported as durable.
pub const LIES: &str = "M-4-4.5H2.5L4.5-2.5V4.5H-4.5V-4.5ZM-6.5 6.5 6.5-6.5";

/// SVG path of the icon for a server that is disconnected or cut off from all others.
pub const UNPLUGGED: &str = "M-6 0H-2.5M-2.5-3V3M2.5-3V3M2.5 0H6";

/// SVG path of the icon for a stopped server.
pub const CROSS: &str = "M-3.5-3.5 3.5 3.5M-3.5 3.5 3.5-3.5";

/// Radius in pixels below which a disc has a short label for its term, and a smaller cross.
const SMALL_RADIUS: i32 = 27;

/// Radius in pixels from which a disc has larger labels.
const LARGE_RADIUS: i32 = 47;

/// Returns the distance in pixels from the centre of a disc of this radius down to the middle of its value, which
/// is below its term.
pub(super) fn value_offset(radius: i32) -> i32 {
    if radius >= LARGE_RADIUS { 39 } else { 33 }
}

impl ServerShape<'_> {
    /// Returns the CSS classes of the server's SVG group.
    #[must_use]
    pub fn class(&self) -> String {
        let view = self.view;
        let cut = if view.cut_off { " cut" } else { "" };
        let still = if view.paused || view.frozen { " still" } else { "" };
        let large = if self.radius >= LARGE_RADIUS { " large" } else { "" };
        let outdated = if view.outdated { " outdated" } else { "" };
        format!("server {} term-{}{cut}{still}{large}{outdated}", view.class(), term_colour(view.term))
    }

    /// Returns the radius of the server's timer arc, in pixels.
    #[must_use]
    pub fn ring(&self) -> i32 {
        self.radius + TIMER_GAP as i32
    }

    /// Returns the shapes of the server's disc, which are drawn beneath the timer arc.
    #[must_use]
    pub fn disc(&self) -> Vec<Shape> {
        vec![
            Shape::circle("focus", self.ring() + 5),
            Shape::circle("timer-track", self.ring()),
            Shape::circle("disc", self.radius),
        ]
    }

    /// Returns the shapes of the server's labels, emblem and badges.
    #[must_use]
    pub fn words(&self) -> Vec<Shape> {
        let (view, ring, line) = (self.view, self.ring(), self.name_baseline());
        let mut shapes: Vec<Shape> = self.emblem().into_iter().collect();
        shapes.extend(self.votes());
        shapes.push(Shape::words("server-name", 0, line, self.names.substitute(view.id.to_string())));
        let line_height = if self.radius >= LARGE_RADIUS { 19 } else { 15 };
        shapes.push(Shape::words("server-term", 0, line + line_height, self.term()));
        let diagonal = ring * 7 / 10;
        if view.disk_lies {
            shapes.push(badge("lies", LIES, (diagonal, -diagonal), "1.35"));
        }
        if view.writes > 0 || view.standing == RoleView::Stopped {
            shapes.push(self.disk());
        }
        if view.cut_off {
            shapes.push(badge("unplugged", UNPLUGGED, (-diagonal, -diagonal), "1.35"));
        }
        // The service has a label for an outdated leader.
        if !view.outdated {
            self.push_caption(ring, &mut shapes);
        }
        shapes
    }

    /// Returns the server's disk, a cylinder on its rim. It is drawn during a write, and when nothing else is left.
    #[must_use]
    pub fn disk(&self) -> Shape {
        let offset = self.ring() * 4 / 5;
        let size = if self.radius < SMALL_RADIUS { "0.8" } else { "1.1" };
        let transform = Some(format!("translate({offset} {offset}) scale({size})"));
        Shape::Path { class: "disk".into(), d: CYLINDER.into(), transform }
    }

    /// Returns the status that follows the role in the server's caption, such as that it is paused or whom it
    /// voted for; may be empty.
    #[must_use]
    pub fn status(&self) -> String {
        let view = self.view;
        match (view.standing, view.vote) {
            _ if view.cut_off => text::DISCONNECTED.to_string(),
            _ if view.paused => text::PAUSED.to_string(),
            _ if view.frozen => text::FROZEN.to_string(),
            _ if view.disk_lies => text::DISK_LIES.to_string(),
            // A candidate counts its own vote once that is on disk.
            (RoleView::Candidate { votes }, _) if votes.is_empty() => text::SAVING_VOTE.to_string(),
            (RoleView::Candidate { votes }, _) => text::votes_of(votes.len(), view.majority),
            (RoleView::Follower, Some(vote)) => text::voted(vote),
            _ => String::new(),
        }
    }

    fn term(&self) -> String {
        if self.view.standing == RoleView::Unknown && self.view.term == Term::ZERO {
            return String::from("?");
        }
        if self.radius < SMALL_RADIUS {
            text::term_in_short(self.view.term)
        } else {
            text::term_badge(self.view.term)
        }
    }

    /// Returns a candidate's vote dots: one for each vote needed to win, filled for each vote received.
    fn votes(&self) -> Vec<Shape> {
        let RoleView::Candidate { votes } = self.view.standing else { return Vec::new() };
        let needed = i32::try_from(self.view.majority).unwrap_or(0);
        let (y, spacing) = (-self.radius * 7 / 10, 9);
        let dot = |number: i32| Shape::Circle {
            class: if (number as usize) < votes.len() { "vote-dot got" } else { "vote-dot" },
            at: (number * spacing - (needed - 1) * spacing / 2, y),
            radius: 3,
        };
        (0..needed).map(dot).collect()
    }

    /// Returns the y offset of the server's name in pixels, which leaves space for a leader's crown or a
    /// candidate's votes above it.
    fn name_baseline(&self) -> i32 {
        match self.view.standing {
            RoleView::Leader | RoleView::Candidate { .. } => 3,
            RoleView::Follower | RoleView::Stopped | RoleView::Unknown => 0,
        }
    }

    fn emblem(&self) -> Option<Shape> {
        match self.view.standing {
            RoleView::Leader => Some(Shape::Path {
                class: "crown".into(),
                d: CROWN.into(),
                transform: Some(format!("translate(0 {})", -self.radius - 3)),
            }),
            RoleView::Stopped => {
                // On a small disc, the cross is smaller and further out, so that it does not cover the name.
                let (lift, size) = if self.radius < SMALL_RADIUS { (5, "0.9") } else { (2, "1.15") };
                Some(badge("halted", CROSS, (0, -self.radius - lift), size))
            }
            RoleView::Follower | RoleView::Candidate { .. } | RoleView::Unknown => None,
        }
    }

    fn push_caption(&self, ring: i32, shapes: &mut Vec<Shape>) {
        let (role, status) = (self.view.role(), self.names.substitute(self.status()));
        let (class, x, y) = match self.caption {
            Caption::Hidden => return,
            Caption::Above => ("caption", 0, -ring - 11),
            Caption::Below => ("caption", 0, (ring + 20).max(value_offset(self.radius) + 23)),
            Caption::Right => ("caption right", ring + 10, 0),
            Caption::Left => ("caption left", -ring - 10, 0),
        };
        if x == 0 {
            return shapes.push(Shape::words(class, x, y, text::role_and(role, &status)));
        }
        let first = if status.is_empty() { 4 } else { -3 };
        shapes.push(Shape::words(class, x, first, role.to_string()));
        if !status.is_empty() {
            shapes.push(Shape::words(class, x, 13, status));
        }
    }
}

/// Returns a badge (small icon) at `(x, y)` from a server's centre. `size` is an SVG scale factor.
fn badge(class: &'static str, path: &'static str, (x, y): (i32, i32), size: &str) -> Shape {
    Shape::Group {
        class,
        transform: format!("translate({x} {y}) scale({size})"),
        shapes: vec![Shape::circle("", 9), Shape::path("", path)],
    }
}

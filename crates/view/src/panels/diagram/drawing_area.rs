//! Coordinates of lanes, arrows and marks, in CSS pixels from the drawing's upper left corner.

use super::chart::{Arrow, Chart, End, MarkKind, State};
use crate::timeline::Window;
use raftglass_raft::ServerId;
use raftglass_sim::{LossReason, Micros};

/// The size of the diagram and its visible time range, which together map times and servers to coordinates.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct DrawingArea {
    pub window: Window,
    pub width: f64,
    /// Total height in CSS pixels, including the time axis.
    pub height: f64,
    pub lanes: usize,
}

/// The end points of a message's arrow, as x and y in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MessageLine {
    pub from: (f64, f64),
    pub to: (f64, f64),
}

impl DrawingArea {
    /// The height of the time axis below the servers' lanes, in CSS pixels.
    pub const AXIS: f64 = 24.0;
    /// The minimum height of a lane (a server's row in the diagram), in CSS pixels.
    pub const LANE: f64 = 24.0;
    /// Half the height of a candidate's or leader's bar, in CSS pixels.
    pub const BAR: f64 = 8.0;
    /// The margin above the first server's lane, in CSS pixels.
    const TOP: f64 = 8.0;
    /// The gap between an arrowhead and the receiver's lane, in CSS pixels.
    const HEAD_GAP: f64 = 4.0;

    /// Creates a drawing area of the given size in CSS pixels, raising `height` to the minimum that `lanes`
    /// servers need.
    #[must_use]
    pub fn new(window: Window, width: f64, height: f64, lanes: usize) -> DrawingArea {
        let min_height = DrawingArea::LANE * lanes as f64 + DrawingArea::AXIS + DrawingArea::TOP;
        DrawingArea { window, width: width.max(1.0), height: height.max(min_height), lanes }
    }

    /// Returns the x coordinate of a virtual time, in CSS pixels.
    #[must_use]
    pub fn x(&self, at: Micros) -> f64 {
        self.window.x(at, self.width)
    }

    /// Returns the virtual time at an x coordinate in CSS pixels.
    #[must_use]
    pub fn at(&self, x: f64) -> Micros {
        self.window.at(x, self.width)
    }

    /// Returns the y coordinate of the bottom of the last server's lane, in CSS pixels.
    #[must_use]
    pub fn bottom(&self) -> f64 {
        self.height - DrawingArea::AXIS
    }

    /// Returns the height of one lane (a server's row in the diagram), in CSS pixels.
    #[must_use]
    pub fn lane(&self) -> f64 {
        (self.bottom() - DrawingArea::TOP) / self.lanes.max(1) as f64
    }

    /// Returns the y coordinate of the center of a server's lane, in CSS pixels.
    #[must_use]
    pub fn y(&self, server: ServerId) -> f64 {
        DrawingArea::TOP + self.lane() * (server.position() as f64 + 0.5)
    }

    /// Returns the server whose lane contains the y coordinate in CSS pixels, or `None` outside of the lanes.
    #[must_use]
    pub fn server(&self, y: f64) -> Option<ServerId> {
        let number = ((y - DrawingArea::TOP) / self.lane()).floor();
        let within = number >= 0.0 && number < self.lanes as f64;
        if within { ServerId::new(number as u8 + 1) } else { None }
    }

    /// Returns the line of a message's arrow. A message in flight is drawn up to its planned arrival.
    #[must_use]
    pub fn line(&self, arrow: &Arrow, chart: &Chart) -> MessageLine {
        let from = (self.x(arrow.sent), self.y(arrow.trip.from));
        let receiver_y = self.y(arrow.trip.to);
        let (at, fraction) = end_of(arrow);
        let end = (self.x(at), from.1 + (receiver_y - from.1) * fraction);
        let line = MessageLine { from, to: end };
        if fraction < 1.0 {
            line
        } else {
            line.shortened(DrawingArea::HEAD_GAP + bar_half_height(chart, arrow.trip.to, at))
        }
    }

    /// Returns the x and y of an event's icon, in CSS pixels. An icon without a server is at the top.
    #[must_use]
    pub fn sign(&self, sign: MarkKind, at: Micros, server: Option<ServerId>) -> (f64, f64) {
        let above = match sign {
            MarkKind::TimedOut | MarkKind::Deposed | MarkKind::Proposed => 16.0,
            MarkKind::Durable => -13.0,
            _ => 0.0,
        };
        // The crown is inside the leader's bar.
        let right = if sign == MarkKind::Elected { 11.0 } else { 0.0 };
        (self.x(at) + right, server.map_or(7.0, |server| self.y(server) - above))
    }
}

/// Returns the time at which an arrow ends, and the fraction of the distance to the receiver's lane that it
/// covers.
fn end_of(arrow: &Arrow) -> (Micros, f64) {
    let fraction = |at: Micros| at.since(arrow.sent).0 as f64 / arrow.planned().0.max(1) as f64;
    match arrow.end {
        End::Received { at } | End::Lost { at, why: LossReason::ReceiverStopped } => (at, 1.0),
        // A message lost in the network ends between the lanes.
        End::Lost { at, .. } => (at, fraction(at).clamp(0.1, 0.9)),
        End::Held { since } => (since, fraction(since).clamp(0.1, 0.9)),
        End::Flying => (arrow.arrives, 1.0),
    }
}

/// Returns how many CSS pixels a server's role bar extends from the center of its lane at the given time.
fn bar_half_height(chart: &Chart, server: ServerId, at: Micros) -> f64 {
    let state = chart.stretch(server, at).map(|stretch| stretch.state);
    if matches!(state, Some(State::Leader | State::Candidate)) { DrawingArea::BAR } else { 0.0 }
}

impl MessageLine {
    /// Returns the line shortened to end `by` pixels before the receiver's lane.
    fn shortened(self, by: f64) -> MessageLine {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let fraction = 1.0 - (by / dy.abs().max(1.0)).min(0.5);
        MessageLine { from: self.from, to: (self.from.0 + dx * fraction, self.from.1 + dy * fraction) }
    }

    /// Returns the distance from a point to the line segment.
    #[must_use]
    pub fn distance(&self, (x, y): (f64, f64)) -> f64 {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let along = ((x - self.from.0) * dx + (y - self.from.1) * dy) / (dx * dx + dy * dy).max(1e-9);
        let along = along.clamp(0.0, 1.0);
        (x - self.from.0 - dx * along).hypot(y - self.from.1 - dy * along)
    }
}

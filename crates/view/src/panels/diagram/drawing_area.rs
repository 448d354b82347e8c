//! Coordinates of lanes, arrows and marks: CSS pixels from the drawing's upper left corner.

use super::chart::{Arrow, Chart, End, MarkKind, State};
use crate::timeline::Window;
use raftglass_raft::ServerId;
use raftglass_sim::{LossReason, Micros};

/// The drawing's size, and the time range on it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct DrawingArea {
    pub window: Window,
    pub width: f64,
    /// Includes the time axis.
    pub height: f64,
    pub lanes: usize,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MessageLine {
    pub from: (f64, f64),
    pub to: (f64, f64),
}

impl DrawingArea {
    /// The height of the time axis, below the lanes.
    pub const AXIS: f64 = 24.0;
    /// The minimum height of a lane.
    pub const LANE: f64 = 24.0;
    /// Half the height of a candidate's or leader's bar.
    pub const BAR: f64 = 8.0;
    /// The margin above the first lane.
    const TOP: f64 = 8.0;
    /// The gap between an arrowhead and its lane.
    const HEAD_GAP: f64 = 4.0;

    /// Raises `height` if the lanes need more.
    #[must_use]
    pub fn new(window: Window, width: f64, height: f64, lanes: usize) -> DrawingArea {
        let least = DrawingArea::LANE * lanes as f64 + DrawingArea::AXIS + DrawingArea::TOP;
        DrawingArea { window, width: width.max(1.0), height: height.max(least), lanes }
    }

    #[must_use]
    pub fn x(&self, at: Micros) -> f64 {
        self.window.x(at, self.width)
    }

    #[must_use]
    pub fn at(&self, x: f64) -> Micros {
        self.window.at(x, self.width)
    }

    /// The lower end of the lanes.
    #[must_use]
    pub fn bottom(&self) -> f64 {
        self.height - DrawingArea::AXIS
    }

    #[must_use]
    pub fn lane(&self) -> f64 {
        (self.bottom() - DrawingArea::TOP) / self.lanes.max(1) as f64
    }

    /// The middle of a server's lane.
    #[must_use]
    pub fn y(&self, server: ServerId) -> f64 {
        DrawingArea::TOP + self.lane() * (server.position() as f64 + 0.5)
    }

    #[must_use]
    pub fn server(&self, y: f64) -> Option<ServerId> {
        let number = ((y - DrawingArea::TOP) / self.lane()).floor();
        let within = number >= 0.0 && number < self.lanes as f64;
        if within { ServerId::new(number as u8 + 1) } else { None }
    }

    /// The line of a message. One in flight is drawn up to its planned arrival.
    #[must_use]
    pub fn line(&self, arrow: &Arrow, chart: &Chart) -> MessageLine {
        let from = (self.x(arrow.sent), self.y(arrow.trip.from));
        let far = self.y(arrow.trip.to);
        let (at, share) = end_of(arrow);
        let end = (self.x(at), from.1 + (far - from.1) * share);
        let line = MessageLine { from, to: end };
        if share < 1.0 { line } else { line.shortened(DrawingArea::HEAD_GAP + bar(chart, arrow.trip.to, at)) }
    }

    /// The position of a mark. A mark without a server is at the top.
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

/// When a message ends, and which share of the distance to the other lane it has covered then.
fn end_of(arrow: &Arrow) -> (Micros, f64) {
    let share = |at: Micros| at.since(arrow.sent).0 as f64 / arrow.planned().0.max(1) as f64;
    match arrow.end {
        End::Received { at } | End::Lost { at, why: LossReason::ReceiverStopped } => (at, 1.0),
        // The network loses it halfway.
        End::Lost { at, .. } => (at, share(at).clamp(0.1, 0.9)),
        End::Held { since } => (since, share(since).clamp(0.1, 0.9)),
        End::Flying => (arrow.arrives, 1.0),
    }
}

/// How far a lane's bar extends from its middle.
fn bar(chart: &Chart, server: ServerId, at: Micros) -> f64 {
    let state = chart.stretch(server, at).map(|stretch| stretch.state);
    if matches!(state, Some(State::Leader | State::Candidate)) { DrawingArea::BAR } else { 0.0 }
}

impl MessageLine {
    /// Ends `by` pixels before the other lane.
    fn shortened(self, by: f64) -> MessageLine {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let share = 1.0 - (by / dy.abs().max(1.0)).min(0.5);
        MessageLine { from: self.from, to: (self.from.0 + dx * share, self.from.1 + dy * share) }
    }

    #[must_use]
    pub fn distance(&self, (x, y): (f64, f64)) -> f64 {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let along = ((x - self.from.0) * dx + (y - self.from.1) * dy) / (dx * dx + dy * dy).max(1e-9);
        let along = along.clamp(0.0, 1.0);
        (x - self.from.0 - dx * along).hypot(y - self.from.1 - dy * along)
    }
}

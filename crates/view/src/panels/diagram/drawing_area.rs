//! Coordinates of lanes, arrows and marks, in CSS pixels from the drawing's upper left corner.

use super::chart::{Arrow, End, MarkKind};
use crate::timeline::Window;
use raftglass_raft::ServerId;
use raftglass_sim::Micros;

/// The size of the diagram and its visible time range, which together map times and servers to coordinates.
#[derive(Clone, PartialEq, Debug)]
pub struct DrawingArea {
    pub window: Window,
    pub width: f64,
    /// Total height in CSS pixels, including the time axis.
    pub height: f64,
    pub lanes: usize,
    pub sizes: Sizes,
    /// The time ranges within `window` that are each drawn `Sizes::fold` wide, oldest first.
    pub folds: Vec<Window>,
}

/// The sizes of the diagram's parts, in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Sizes {
    /// The font size.
    pub label: f64,
    /// The height of the strip of terms; 0 if there is none.
    pub strip: f64,
    /// The height of the time axis.
    pub axis: f64,
    /// The height of a lane.
    pub band: f64,
    /// The height of a timer at its expiry; 0 if timers are not drawn.
    pub ramp: f64,
    /// The distance from the middle of a lane to the bottom of its row.
    pub below: f64,
    /// The margins beside the time axis.
    pub left: f64,
    pub right: f64,
    pub fold: f64,
}

impl Sizes {
    /// Returns the font size of numbers and secondary words.
    pub(super) fn small(&self) -> f64 {
        (0.82 * self.label).max(12.0)
    }

    /// Returns the width of an arrow.
    pub(super) fn pen(&self) -> f64 {
        self.label / 7.5
    }

    /// Returns the height of a timer in a row of this height.
    pub(super) fn ramp_in(&self, row: f64) -> f64 {
        ((row - self.band) * 0.6).min(2.6 * self.label).round()
    }
}

/// The end points of a message's arrow, as x and y in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MessageLine {
    pub from: (f64, f64),
    pub to: (f64, f64),
}

impl DrawingArea {
    /// The height of the time axis of the panel and of traces, in CSS pixels.
    pub const AXIS: f64 = 24.0;
    /// The height of the panel's strip of terms, in CSS pixels.
    pub const STRIP: f64 = 20.0;
    /// The margin above the first server's row, in CSS pixels.
    pub(super) const TOP: f64 = 8.0;
    /// The minimum height of a row of the panel, in CSS pixels.
    const MIN_ROW: f64 = 24.0;
    /// The minimum height of a row of the panel that has timers, in CSS pixels.
    const MIN_ROW_WITH_TIMERS: f64 = 48.0;

    /// Creates a drawing area of the given size in CSS pixels, without timers. `strip` is the height of the terms.
    #[must_use]
    pub fn new(window: Window, width: f64, height: f64, lanes: usize, strip: f64) -> DrawingArea {
        let axis = DrawingArea::AXIS;
        let row = (height - strip - DrawingArea::TOP - axis) / lanes.max(1) as f64;
        let label = if row < 64.0 { 12.0 } else { 14.0 };
        let band = (row * 0.45).min(label * 1.6).round().max(16.0);
        let sizes =
            Sizes { label, strip, axis, band, ramp: 0.0, below: row / 2.0, left: 0.0, right: 0.0, fold: 0.0 };
        DrawingArea { window, width: width.max(1.0), height, lanes, sizes, folds: Vec::new() }
    }

    /// Creates the panel's area, raising `height` to the minimum that `lanes` servers need. A low one has no terms.
    pub(super) fn of_panel(window: Window, width: f64, height: f64, lanes: usize) -> DrawingArea {
        let min_height = DrawingArea::MIN_ROW * lanes as f64 + DrawingArea::TOP + DrawingArea::AXIS;
        let strip = if height >= min_height + DrawingArea::STRIP { DrawingArea::STRIP } else { 0.0 };
        DrawingArea::new(window, width, height.max(min_height), lanes, strip)
    }

    /// Makes room for timers above the lanes, if the rows are high enough.
    pub(super) fn with_timers(mut self) -> DrawingArea {
        if self.lane() >= DrawingArea::MIN_ROW_WITH_TIMERS {
            self.sizes.ramp = self.sizes.ramp_in(self.lane());
            self.sizes.below -= self.sizes.ramp / 2.0;
        }
        self
    }

    /// Returns the width of a microsecond outside of the folds, in CSS pixels.
    pub(super) fn scale(&self) -> f64 {
        let folded: u64 = self.folds.iter().map(|fold| fold.length().0).sum();
        let width = self.right() - self.sizes.left - self.sizes.fold * self.folds.len() as f64;
        width / (self.window.length().0 - folded).max(1) as f64
    }

    /// Returns the x coordinate of a virtual time, in CSS pixels.
    #[must_use]
    pub fn x(&self, at: Micros) -> f64 {
        let scale = self.scale();
        let mut x = self.sizes.left + (at.0 as f64 - self.window.from.0 as f64) * scale;
        for fold in &self.folds {
            let folded = at.min(fold.to).since(fold.from).0 as f64;
            x += folded * (self.sizes.fold / fold.length().0 as f64 - scale);
        }
        x
    }

    /// Returns [`x`](Self::x), limited to the time axis.
    #[must_use]
    pub fn visible_x(&self, at: Micros) -> f64 {
        self.x(at.clamp(self.window.from, self.window.to))
    }

    /// Returns the virtual time at an x coordinate in CSS pixels, in an area without margins and folds.
    #[must_use]
    pub fn at(&self, x: f64) -> Micros {
        self.window.at(x, self.width)
    }

    /// Returns whether a fold covers the whole time range.
    pub(super) fn hides(&self, from: Micros, to: Micros) -> bool {
        self.folds.iter().any(|fold| fold.from < from && to < fold.to)
    }

    /// Moves each end of a time range that lies within a fold to that fold's edge, which shortens the range.
    pub(super) fn unfolded(&self, from: Micros, to: Micros) -> (Micros, Micros) {
        let around = |at: Micros| self.folds.iter().find(|fold| fold.from < at && at < fold.to);
        (around(from).map_or(from, |fold| fold.to), around(to).map_or(to, |fold| fold.from))
    }

    pub(super) fn right(&self) -> f64 {
        self.width - self.sizes.right
    }

    /// Returns the y coordinate of the top of the first server's row, in CSS pixels.
    pub(super) fn top(&self) -> f64 {
        self.sizes.strip + DrawingArea::TOP
    }

    /// Returns the y coordinate of the bottom of the last server's row, in CSS pixels.
    #[must_use]
    pub fn bottom(&self) -> f64 {
        self.height - self.sizes.axis
    }

    /// Returns the height of a server's row, in CSS pixels.
    #[must_use]
    pub fn lane(&self) -> f64 {
        (self.bottom() - self.top()) / self.lanes.max(1) as f64
    }

    /// Returns the y coordinate of the center of a server's lane, in CSS pixels.
    #[must_use]
    pub fn y(&self, server: ServerId) -> f64 {
        self.top() + self.lane() * (server.position() + 1) as f64 - self.sizes.below
    }

    /// Returns the server whose row contains the y coordinate in CSS pixels, or `None` outside of the rows.
    #[must_use]
    pub fn server(&self, y: f64) -> Option<ServerId> {
        let number = ((y - self.top()) / self.lane()).floor();
        let within = number >= 0.0 && number < self.lanes as f64;
        if within { ServerId::new(number as u8 + 1) } else { None }
    }

    /// Returns a message's whole way, from the edge of its sender's lane to the edge of its receiver's.
    pub(super) fn way(&self, arrow: &Arrow) -> MessageLine {
        let (from, to) = (self.y(arrow.trip.from), self.y(arrow.trip.to));
        let edge = (self.sizes.band / 2.0).copysign(to - from);
        MessageLine { from: (self.x(arrow.sent), from + edge), to: (self.x(arrow.arrives), to - edge) }
    }

    /// Returns the part of a message's way that is drawn at the time `now`. A lost message ends before its receiver.
    #[must_use]
    pub fn line(&self, arrow: &Arrow, now: Micros) -> MessageLine {
        let way = self.way(arrow);
        let share = |at: Micros| match arrow.planned() {
            planned if at.since(arrow.sent) >= planned => 1.0,
            planned => at.since(arrow.sent).0 as f64 / planned.0 as f64,
        };
        let end = match arrow.end {
            End::Received { .. } => 1.0,
            End::Flying => share(now),
            End::Held { since } => share(since),
            End::Lost { .. } => share(now).min(self.share_in_gap(&way, 0)),
        };
        let start = if arrow.sent < self.window.from { share(self.window.from).min(end) } else { 0.0 };
        let [from, to] = [start, end].map(|share| way.at(share));
        // A fold, or a pause in the network, makes the way disproportionate to the time.
        MessageLine { from: (from.0.max(self.sizes.left), from.1), to: (to.0.min(self.x(now)), to.1) }
    }

    /// Returns the share of a message's `way` that ends between two lanes, `skipped` lanes before its receiver's.
    pub(super) fn share_in_gap(&self, way: &MessageLine, skipped: usize) -> f64 {
        let remaining = (self.lane() - self.sizes.band) * 0.53 + self.lane() * skipped as f64;
        1.0 - remaining / (way.to.1 - way.from.1).abs()
    }

    /// Returns the x and y of an event's icon, in CSS pixels. An icon without a server is at the top.
    #[must_use]
    pub fn sign(&self, sign: MarkKind, at: Micros, server: Option<ServerId>) -> (f64, f64) {
        let half = self.sizes.band / 2.0;
        let (right, down) = match sign {
            MarkKind::TimedOut => (0.0, -half - 6.0),
            MarkKind::Durable => (0.0, half + 3.0),
            // The overview's crown is inside the leader's bar.
            MarkKind::Elected => (11.0, 0.0),
            _ => (0.0, 0.0),
        };
        (self.x(at) + right, server.map_or(self.top() - 1.0, |server| self.y(server) + down))
    }
}

impl MessageLine {
    /// Returns the point at a share of the line.
    pub(super) fn at(&self, share: f64) -> (f64, f64) {
        (self.from.0 + (self.to.0 - self.from.0) * share, self.from.1 + (self.to.1 - self.from.1) * share)
    }

    /// Returns the distance from a point to the line segment.
    #[must_use]
    pub fn distance(&self, (x, y): (f64, f64)) -> f64 {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let along = ((x - self.from.0) * dx + (y - self.from.1) * dy) / (dx * dx + dy * dy).max(1e-9);
        let nearest = self.at(along.clamp(0.0, 1.0));
        (x - nearest.0).hypot(y - nearest.1)
    }
}

//! The layout of the ring: servers on an ellipse, messages on their links.

use std::f64::consts::FRAC_1_SQRT_2;

/// A position or a size in CSS pixels. Positions are measured from the top left corner of the stage (the area
/// in which the cluster is drawn).
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub(super) fn distance(&self, other: &Point) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }
}

/// The side of a server on which its caption is placed, away from the center so that no message crosses it. A
/// caption above or below has one line, one at the left or right has two.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Caption {
    Above,
    Below,
    Left,
    Right,
    #[default]
    Hidden,
}

/// The positions of the servers and their captions on an ellipse that fits the drawing area. Lengths are in
/// CSS pixels.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Ring {
    pub width: f64,
    pub height: f64,
    /// The center of the ellipse on which the servers lie.
    pub center: Point,
    /// The radius of a server's disc, in CSS pixels.
    pub radius: f64,
    /// The servers' centers, clockwise from S1, which is at the top (at the left if there are two servers).
    pub servers: Vec<Point>,
    pub captions: Vec<Caption>,
}

/// Space for the timer arc around a server's disc, in CSS pixels.
pub const TIMER_GAP: f64 = 6.0;

/// The gap between a server's timer arc and its caption, in CSS pixels.
const CAPTION_GAP: f64 = 6.0;

/// Returns the padding above and below the ring of servers, in CSS pixels: little in a short drawing area,
/// more in a tall one.
fn padding(height: f64) -> f64 {
    ((height - 160.0) * 0.08).clamp(0.0, 24.0)
}

/// Maximum radius of a server's disc in a ring that fills its area, in CSS pixels.
const MAX_RADIUS: f64 = 46.0;

/// Desired minimum gap between two servers without captions, in CSS pixels.
const MIN_GAP: f64 = 10.0;

/// Width and height of a server's one-line caption, in CSS pixels.
const ONE_LINE_CAPTION: Point = Point { x: 130.0, y: 18.0 };

/// Width and height of a server's two-line caption, in CSS pixels.
const TWO_LINE_CAPTION: Point = Point { x: 82.0, y: 32.0 };

/// Minimum distance from a server's disc to the side of the stage, in CSS pixels.
pub const HALO: f64 = 26.0;

/// Distance in CSS pixels from a server's timer arc to the center of a departing or arriving message, so that
/// the message covers no text in the disc.
const MESSAGE_GAP: f64 = 13.0;

/// Offset in CSS pixels of a message to the right of the line between two servers, so that requests and
/// replies pass each other.
const LANE_OFFSET: f64 = 7.0;

impl Ring {
    /// Lays out `count` servers (1 to 9) in an area of the given size in CSS pixels, with captions if they
    /// fit.
    #[must_use]
    pub fn new(count: usize, width: f64, height: f64) -> Ring {
        Ring::with_max_radius(count, width, height, MAX_RADIUS)
    }

    /// Like [`Ring::new`], but for a ring that is the main thing on the screen: it stays nearly round, in the
    /// middle of the area, and its servers grow with the area.
    #[must_use]
    pub fn round(count: usize, width: f64, height: f64) -> Ring {
        let inner_width = width.min(height * 1.2 + 2.0 * TWO_LINE_CAPTION.x).floor();
        let inner_height = height.min(width * 1.05).floor();
        let share = if count > 7 { 0.075 } else { 0.092 };
        let max_radius = (inner_height * share).clamp(MAX_RADIUS * 0.85, 76.0);
        let mut ring = Ring::with_max_radius(count, inner_width, inner_height, max_radius);
        for point in ring.servers.iter_mut().chain([&mut ring.center]) {
            point.x += (width - inner_width) / 2.0;
            point.y += (height - inner_height) / 2.0;
        }
        Ring { width, height, ..ring }
    }

    fn with_max_radius(count: usize, width: f64, height: f64, max_radius: f64) -> Ring {
        let radius = radius(count, width, height).min(max_radius);
        let with = |caption| Ring::layout(caption, count, width, height, radius, 1.0);
        let (beside, in_line) = (with(outward), with(up_or_down));
        // Captions at the sides are out of every message's way: use them unless they squeeze the ring.
        match (beside.fits(), in_line.fits()) {
            (true, true) if in_line.bounding_area() > 1.3 * beside.bounding_area() => in_line,
            (true, _) => beside,
            (false, true) => in_line,
            (false, false) => Ring::without_captions(count, width, height, radius),
        }
    }

    /// Lays out the ring without captions. Stretches it, and then shrinks the servers, until they are
    /// `MIN_GAP` apart.
    fn without_captions(count: usize, width: f64, height: f64, default_radius: f64) -> Ring {
        let sizes =
            [default_radius, 28.0, 24.0, 20.0, 16.0].into_iter().filter(|radius| *radius <= default_radius);
        let hidden =
            |radius, stretch| Ring::layout(|_| Caption::Hidden, count, width, height, radius, stretch);
        let mut rings =
            sizes.flat_map(|radius| [1.0, 1.5, 2.0, 3.0, 1_000.0].map(|stretch| hidden(radius, stretch)));
        let first = rings.next().unwrap_or_default();
        rings.fold(first, |ring, next| {
            if ring.smallest_gap() >= MIN_GAP || ring.smallest_gap() >= next.smallest_gap() {
                ring
            } else {
                next
            }
        })
    }

    /// Returns the area of the bounding box of the servers' centers.
    fn bounding_area(&self) -> f64 {
        let (left, right) = extent(&self.servers, |at| at.x);
        let (top, bottom) = extent(&self.servers, |at| at.y);
        (right - left) * (bottom - top)
    }

    /// Lays out servers of the given radius on the largest ellipse that fits. `caption` maps a server's
    /// position on the unit circle to the side of its caption. `stretch` multiplies the maximum aspect ratio
    /// of the ellipse.
    fn layout(
        caption: fn(&Point) -> Caption,
        count: usize,
        width: f64,
        height: f64,
        radius: f64,
        stretch: f64,
    ) -> Ring {
        let unit_points = circle(count);
        let captions: Vec<Caption> = unit_points.iter().map(caption).collect();
        let edge = radius + TIMER_GAP + CAPTION_GAP;
        let room = |caption: Caption, size: f64| if captions.contains(&caption) { edge + size } else { edge };
        let (above, below) =
            (room(Caption::Above, ONE_LINE_CAPTION.y), room(Caption::Below, ONE_LINE_CAPTION.y));
        let beside = room(Caption::Right, TWO_LINE_CAPTION.x);
        let in_line = if above + below > 2.0 * edge { ONE_LINE_CAPTION.x / 2.0 } else { 0.0 };
        let (above, below) = (above + padding(height), below + padding(height));
        let side = beside.max(radius + HALO).max(if beside > edge { 0.0 } else { in_line });
        let (top, bottom) = extent(&unit_points, |at| at.y);
        let half_height =
            if bottom > top { ((height - above - below) / (bottom - top)).max(0.0) } else { height };
        let half_width = (width / 2.0 - side)
            .min(half_height.max(1.0) * stretch * if beside > edge { 2.2 } else { 2.6 })
            .max(0.0);
        let center = Point {
            x: width / 2.0,
            // A single server or a single row is centered vertically.
            y: if bottom > top { above - top * half_height } else { (height + above - below) / 2.0 },
        };
        let place = |at: &Point| Point { x: center.x + at.x * half_width, y: center.y + at.y * half_height };
        let servers = unit_points.iter().map(place).collect();
        Ring { width, height, center, radius, servers, captions }
    }

    /// Returns the top left and bottom right corners of a server's caption.
    pub(super) fn caption(&self, server: &Point, caption: Caption) -> (Point, Point) {
        let away = self.radius + TIMER_GAP + CAPTION_GAP;
        let (left, top, size) = match caption {
            Caption::Above => {
                (server.x - ONE_LINE_CAPTION.x / 2.0, server.y - away - ONE_LINE_CAPTION.y, ONE_LINE_CAPTION)
            }
            Caption::Below => (server.x - ONE_LINE_CAPTION.x / 2.0, server.y + away, ONE_LINE_CAPTION),
            Caption::Right => (server.x + away, server.y - TWO_LINE_CAPTION.y / 2.0, TWO_LINE_CAPTION),
            Caption::Left => {
                (server.x - away - TWO_LINE_CAPTION.x, server.y - TWO_LINE_CAPTION.y / 2.0, TWO_LINE_CAPTION)
            }
            Caption::Hidden => (server.x, server.y, Point::default()),
        };
        (Point { x: left, y: top }, Point { x: left + size.x, y: top + size.y })
    }

    /// Returns the smallest gap between two servers in CSS pixels, which is negative if they overlap.
    fn smallest_gap(&self) -> f64 {
        let reach = self.radius + TIMER_GAP;
        let servers = self.servers.iter().enumerate();
        let distances =
            servers.flat_map(|(i, one)| self.servers.iter().take(i).map(|other| one.distance(other)));
        distances.fold(f64::INFINITY, f64::min) - 2.0 * reach
    }

    /// Returns whether no two servers overlap.
    fn servers_are_apart(&self) -> bool {
        // Allow a tenth of a pixel for rounding.
        self.smallest_gap() > -0.1
    }

    /// Returns whether all captions are within the drawing area, and no servers or captions overlap.
    fn fits(&self) -> bool {
        let reach = self.radius + TIMER_GAP;
        let corners =
            || self.servers.iter().zip(&self.captions).map(|(server, at)| self.caption(server, *at));
        self.servers_are_apart()
            && corners().enumerate().all(|(index, (from, to))| {
                let inside =
                    from.x > -1.0 && to.x < self.width + 1.0 && from.y > -1.0 && to.y < self.height + 1.0;
                let clear_of_servers = self.servers.iter().all(|other| {
                    let near = Point { x: other.x.max(from.x).min(to.x), y: other.y.max(from.y).min(to.y) };
                    near.distance(other) >= reach
                });
                let clear_of_captions = corners().take(index).all(|(other_from, other_to)| {
                    from.x >= other_to.x
                        || other_from.x >= to.x
                        || from.y >= other_to.y
                        || other_from.y >= to.y
                });
                inside && clear_of_servers && clear_of_captions
            })
    }

    /// Returns the scale factor for icons: from 1 up to 1.7 if the servers are drawn large.
    #[must_use]
    pub fn scale(&self) -> f64 {
        (self.radius / 36.0).clamp(1.0, 1.7)
    }

    /// Returns the direction from one server to another, in radians clockwise from the positive x axis, or
    /// `None` if an index is out of range.
    #[must_use]
    pub fn direction(&self, from: usize, to: usize) -> Option<f64> {
        let (from, to) = (self.servers.get(from)?, self.servers.get(to)?);
        Some((to.y - from.y).atan2(to.x - from.x))
    }

    /// Returns the position of a message that has covered the fraction `share` (0 to 1) of the path from
    /// beside the sender's disc to beside the receiver's. Returns `None` if a server index is out of range.
    #[must_use]
    pub fn on_the_way(&self, from: usize, to: usize, share: f64) -> Option<Point> {
        let (from, to) = (self.servers.get(from)?, self.servers.get(to)?);
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let length = dx.hypot(dy).max(1.0);
        let (ux, uy) = (dx / length, dy / length);
        let edge = (self.radius + TIMER_GAP + MESSAGE_GAP * self.scale()).min(length / 2.0);
        let along = edge + (length - 2.0 * edge) * share.clamp(0.0, 1.0);
        let lane = LANE_OFFSET * self.scale();
        Some(Point { x: from.x + ux * along - uy * lane, y: from.y + uy * along + ux * lane })
    }
}

fn radius(count: usize, width: f64, height: f64) -> f64 {
    let (share, min) = match count {
        0..=5 => (0.105, 28.0),
        6..=7 => (0.095, 25.0),
        _ => (0.085, 18.0),
    };
    (height.min(width * 0.9) * share).max(min)
}

/// Returns the minimum and maximum of one coordinate of the points.
fn extent(points: &[Point], along: fn(&Point) -> f64) -> (f64, f64) {
    let start = points.first().map_or(0.0, along);
    points.iter().map(along).fold((start, start), |(min, max), at| (min.min(at), max.max(at)))
}

/// Places the caption above or below a server at the given point of the unit circle. Used in a narrow drawing
/// area.
fn up_or_down(at: &Point) -> Caption {
    if at.y < 0.0 { Caption::Above } else { Caption::Below }
}

/// Places the caption on the outer side of a server at the given point of the unit circle. Used in a wide
/// drawing area.
fn outward(at: &Point) -> Caption {
    if at.x > 0.1 {
        Caption::Right
    } else if at.x < -0.1 {
        Caption::Left
    } else if at.y < -0.1 {
        Caption::Above
    } else {
        Caption::Below
    }
}

/// Cosine and sine of 2π/n, for n from 1 to 9.
const ROTATIONS: [(f64, f64); 9] = [
    (1.0, 0.0),
    (-1.0, 0.0),
    (-0.5, 0.866_025_404),
    (0.0, 1.0),
    (0.309_016_994, 0.951_056_516),
    (0.5, 0.866_025_404),
    (0.623_489_802, 0.781_831_482),
    (FRAC_1_SQRT_2, FRAC_1_SQRT_2),
    (0.766_044_443, 0.642_787_610),
];

/// Returns `count` evenly spaced points on the unit circle, clockwise from the top.
fn circle(count: usize) -> Vec<Point> {
    if count == 1 {
        return vec![Point::default()];
    }
    // Two servers go side by side, and six start with two at the top, so that no caption hides a server.
    let first = match count {
        2 => Point { x: -1.0, y: 0.0 },
        6 => Point { x: -0.5, y: -0.866_025_404 },
        _ => Point { x: 0.0, y: -1.0 },
    };
    let (cosine, sine) = ROTATIONS.get(count.wrapping_sub(1)).copied().unwrap_or((1.0, 0.0));
    let turn = |at: &Point| Point { x: at.x * cosine - at.y * sine, y: at.x * sine + at.y * cosine };
    std::iter::successors(Some(first), |at| Some(turn(at))).take(count).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_round_ring_is_centered_and_its_servers_are_apart() {
        for (width, height) in
            [(390.0, 330.0), (390.0, 590.0), (464.0, 380.0), (1_366.0, 555.0), (1_113.0, 830.0)]
        {
            for count in 3..=9 {
                let ring = Ring::round(count, width, height);
                let (left, right) = extent(&ring.servers, |at| at.x);
                let (top, bottom) = extent(&ring.servers, |at| at.y);
                let size = format!("{count} in {width}×{height}");
                assert!(ring.servers_are_apart(), "{size}");
                assert!((left + right - width).abs() < 1.0, "{size}");
                assert!(
                    left >= ring.radius && top >= ring.radius && bottom + ring.radius <= height,
                    "{size}"
                );
                assert!((0.6..1.7).contains(&((right - left) / (bottom - top))), "{size}");
            }
        }
    }

    const STAGES: [(f64, f64); 6] =
        [(524.0, 240.0), (390.0, 320.0), (1040.0, 560.0), (524.0, 205.0), (360.0, 320.0), (1900.0, 700.0)];

    #[test]
    fn no_disc_touches_another_or_leaves_the_stage() {
        for (width, height) in STAGES {
            for count in 1..=9 {
                let ring = Ring::new(count, width, height);
                let reach = ring.radius + TIMER_GAP;
                for (index, server) in ring.servers.iter().enumerate() {
                    let context = format!("S{} of {count} on {width}×{height}: {server:?}", index + 1);
                    assert!(server.x - reach >= 0.0 && server.x + reach <= width, "{context}");
                    assert!(server.y - reach >= 0.0 && server.y + reach <= height, "{context}");
                    for other in &ring.servers[..index] {
                        let distance = server.distance(other);
                        assert!(distance >= 2.0 * reach, "{context} and {other:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn servers_and_captions_keep_the_vertical_padding() {
        for (width, height, min) in [(524.0, 230.0, 5.0), (390.0, 320.0, 12.0), (950.0, 480.0, 23.0)] {
            for count in 3..=9 {
                let ring = Ring::new(count, width, height);
                let reach = ring.radius + TIMER_GAP;
                for (server, caption) in ring.servers.iter().zip(&ring.captions) {
                    let (from, to) = ring.caption(server, *caption);
                    let (top, bottom) = ((server.y - reach).min(from.y), (server.y + reach).max(to.y));
                    assert!(top >= min && height - bottom >= min, "{count} on {width}×{height}");
                }
            }
        }
    }

    /// For example, in an iframe that is 300 pixels high.
    #[test]
    fn servers_do_not_overlap_on_a_short_stage() {
        for (width, height) in [(300.0, 100.0), (400.0, 120.0), (620.0, 100.0), (1000.0, 140.0)] {
            for count in 1..=if width < 600.0 { 5 } else { 7 } {
                let ring = Ring::new(count, width, height);
                assert!(ring.servers_are_apart(), "{count} on {width}×{height}: {ring:?}");
            }
        }
        // The space that a long question leaves for the stage.
        assert!(Ring::new(5, 640.0, 60.0).servers_are_apart());
    }

    #[test]
    fn five_servers_have_captions_on_every_stage() {
        for (width, height) in STAGES {
            assert!(!Ring::new(5, width, height).captions.contains(&Caption::Hidden), "{width}×{height}");
        }
    }

    #[test]
    fn servers_are_evenly_spaced_on_the_circle() {
        for count in 3..=9 {
            let circle = circle(count);
            let step = circle[0].distance(&circle[1]);
            assert!((circle[count - 1].distance(&circle[0]) - step).abs() < 1e-6, "{count}");
            assert!(circle.iter().all(|at| (at.x.hypot(at.y) - 1.0).abs() < 1e-6), "{count}");
        }
    }

    #[test]
    fn a_message_goes_from_edge_to_edge_and_passes_its_reply() {
        let ring = Ring::new(5, 500.0, 300.0);
        let position = |from, to, share| ring.on_the_way(from, to, share).expect("on the ring");
        assert!(position(0, 2, 0.0).distance(&ring.servers[0]) < ring.radius + 24.0);
        assert!(position(0, 2, 1.0).distance(&ring.servers[2]) < ring.radius + 24.0);
        assert!((position(0, 2, 0.5).distance(&position(2, 0, 0.5)) - 2.0 * LANE_OFFSET).abs() < 1e-9);
        assert_eq!(ring.on_the_way(0, 5, 0.5), None);
    }
}

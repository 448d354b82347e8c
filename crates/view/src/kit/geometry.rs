//! The layout of the ring: servers on an ellipse, messages on their links.

use std::f64::consts::FRAC_1_SQRT_2;

/// A position or a size on the stage, in CSS pixels from its top left corner.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    fn distance(&self, other: &Point) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }
}

/// The side of a server on which its caption is: away from the middle, where no message passes. A caption above or below has
/// one line, one at the left or right has two.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Caption {
    Above,
    Below,
    Left,
    Right,
    #[default]
    Hidden,
}

/// The ring of servers on a stage of a certain size.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Ring {
    pub width: f64,
    pub height: f64,
    /// The middle of the ellipse.
    pub center: Point,
    /// The radius of a server's disc.
    pub radius: f64,
    /// The servers' centers, S1 at the top, clockwise.
    pub servers: Vec<Point>,
    pub captions: Vec<Caption>,
}

/// Room for a timer's arc around a server's disc.
pub const TIMER_GAP: f64 = 6.0;

/// The gap between a timer's arc and the caption.
const MARGIN: f64 = 6.0;

/// The padding above and below the ring and its captions: little on a low stage, enough for a leader's halo on a high one.
fn padding(height: f64) -> f64 {
    ((height - 160.0) * 0.08).clamp(0.0, 24.0)
}

/// The gap wanted between two servers without captions.
const MIN_GAP: f64 = 10.0;

/// The size of a caption in one line.
const LINE: Point = Point { x: 130.0, y: 18.0 };

/// The size of a caption in two lines.
const LINES: Point = Point { x: 82.0, y: 32.0 };

/// How far a leader's halo reaches beyond its disc.
pub const HALO: f64 = 26.0;

/// How far from a timer's arc the middle of a message is when it leaves or arrives: it covers no word in a disc.
const LEAVES: f64 = 13.0;

/// How far a message keeps to the right of the line between two servers, so that requests and replies pass.
const LANE: f64 = 7.0;

impl Ring {
    /// The ring of `count` servers on a stage of this size, 1 to 9 of them, with captions where there is room.
    #[must_use]
    pub fn new(count: usize, width: f64, height: f64) -> Ring {
        let with = |caption| Ring::with_captions(caption, count, width, height);
        let (beside, in_line) = (with(outward), with(up_or_down));
        // Captions at the sides are out of every message's way: use them unless they squeeze the ring.
        match (beside.fits(), in_line.fits()) {
            (true, true) if in_line.spread() > 1.3 * beside.spread() => in_line,
            (true, _) => beside,
            (false, true) => in_line,
            (false, false) => Ring::without_captions(count, width, height),
        }
    }

    /// The ring on a stage without room for captions. It is stretched, and then its servers shrunk, until they have a gap.
    fn without_captions(count: usize, width: f64, height: f64) -> Ring {
        let usual = radius(count, width, height);
        let sizes = [usual, 28.0, 24.0, 20.0, 16.0].into_iter().filter(|radius| *radius <= usual);
        let hidden =
            |radius, stretch| Ring::placed(|_| Caption::Hidden, count, width, height, radius, stretch);
        let mut rings =
            sizes.flat_map(|radius| [1.0, 1.5, 2.0, 3.0, 1_000.0].map(|stretch| hidden(radius, stretch)));
        let first = rings.next().unwrap_or_default();
        rings.fold(
            first,
            |ring, next| if ring.gap() >= MIN_GAP || ring.gap() >= next.gap() { ring } else { next },
        )
    }

    /// The area of the bounding box of the servers' centers.
    fn spread(&self) -> f64 {
        let (left, right) = extent(&self.servers, |at| at.x);
        let (top, bottom) = extent(&self.servers, |at| at.y);
        (right - left) * (bottom - top)
    }

    /// The ring with captions where `caption` puts them, given a server's place on the circle.
    fn with_captions(caption: fn(&Point) -> Caption, count: usize, width: f64, height: f64) -> Ring {
        Ring::placed(caption, count, width, height, radius(count, width, height), 1.0)
    }

    /// `stretch` multiplies the largest aspect ratio that the ellipse may have.
    fn placed(
        caption: fn(&Point) -> Caption,
        count: usize,
        width: f64,
        height: f64,
        radius: f64,
        stretch: f64,
    ) -> Ring {
        let around = circle(count);
        let captions: Vec<Caption> = around.iter().map(caption).collect();
        let edge = radius + TIMER_GAP + MARGIN;
        let room = |caption: Caption, size: f64| if captions.contains(&caption) { edge + size } else { edge };
        let (above, below) = (room(Caption::Above, LINE.y), room(Caption::Below, LINE.y));
        let beside = room(Caption::Right, LINES.x);
        let in_line = if above + below > 2.0 * edge { LINE.x / 2.0 } else { 0.0 };
        let (above, below) = (above + padding(height), below + padding(height));
        let side = beside.max(radius + HALO).max(if beside > edge { 0.0 } else { in_line });
        let (top, bottom) = extent(&around, |at| at.y);
        let half_height =
            if bottom > top { ((height - above - below) / (bottom - top)).max(0.0) } else { height };
        let half_width = (width / 2.0 - side)
            .min(half_height.max(1.0) * stretch * if beside > edge { 2.2 } else { 2.6 })
            .max(0.0);
        let center = Point {
            x: width / 2.0,
            // Servers in a row, or one alone, stand halfway down.
            y: if bottom > top { above - top * half_height } else { (height + above - below) / 2.0 },
        };
        let place = |at: &Point| Point { x: center.x + at.x * half_width, y: center.y + at.y * half_height };
        let servers = around.iter().map(place).collect();
        Ring { width, height, center, radius, servers, captions }
    }

    /// The corners of a server's caption: top left and bottom right.
    fn caption(&self, server: &Point, caption: Caption) -> (Point, Point) {
        let away = self.radius + TIMER_GAP + MARGIN;
        let (left, top, size) = match caption {
            Caption::Above => (server.x - LINE.x / 2.0, server.y - away - LINE.y, LINE),
            Caption::Below => (server.x - LINE.x / 2.0, server.y + away, LINE),
            Caption::Right => (server.x + away, server.y - LINES.y / 2.0, LINES),
            Caption::Left => (server.x - away - LINES.x, server.y - LINES.y / 2.0, LINES),
            Caption::Hidden => (server.x, server.y, Point::default()),
        };
        (Point { x: left, y: top }, Point { x: left + size.x, y: top + size.y })
    }

    /// The smallest gap between two servers; negative if they overlap.
    fn gap(&self) -> f64 {
        let reach = self.radius + TIMER_GAP;
        let servers = self.servers.iter().enumerate();
        let distances =
            servers.flat_map(|(i, one)| self.servers.iter().take(i).map(|other| one.distance(other)));
        distances.fold(f64::INFINITY, f64::min) - 2.0 * reach
    }

    /// Whether no server touches another.
    fn stands_apart(&self) -> bool {
        // A tenth of a pixel is a matter of rounding.
        self.gap() > -0.1
    }

    /// Whether servers stand apart, and all captions stand on the stage and touch neither a server nor another.
    fn fits(&self) -> bool {
        let reach = self.radius + TIMER_GAP;
        let corners =
            || self.servers.iter().zip(&self.captions).map(|(server, at)| self.caption(server, *at));
        self.stands_apart()
            && corners().enumerate().all(|(place, (from, to))| {
                let inside =
                    from.x > -1.0 && to.x < self.width + 1.0 && from.y > -1.0 && to.y < self.height + 1.0;
                let clear_of_servers = self.servers.iter().all(|other| {
                    let near = Point { x: other.x.max(from.x).min(to.x), y: other.y.max(from.y).min(to.y) };
                    near.distance(other) >= reach
                });
                let clear_of_captions = corners().take(place).all(|(other_from, other_to)| {
                    from.x >= other_to.x
                        || other_from.x >= to.x
                        || from.y >= other_to.y
                        || other_from.y >= to.y
                });
                inside && clear_of_servers && clear_of_captions
            })
    }

    /// The scale of icons: more than 1 on a large stage.
    #[must_use]
    pub fn scale(&self) -> f64 {
        (self.radius / 36.0).clamp(1.0, 1.3)
    }

    /// The direction from one server to another, in radians clockwise from the right. `None` for servers that are not on
    /// the ring.
    #[must_use]
    pub fn direction(&self, from: usize, to: usize) -> Option<f64> {
        let (from, to) = (self.servers.get(from)?, self.servers.get(to)?);
        Some((to.y - from.y).atan2(to.x - from.x))
    }

    /// Where a message from one server to another is after `share` of its way, 0 to 1: it leaves beside the
    /// sender's disc and arrives beside the receiver's. `None` for servers that are not on the ring.
    #[must_use]
    pub fn on_the_way(&self, from: usize, to: usize, share: f64) -> Option<Point> {
        let (from, to) = (self.servers.get(from)?, self.servers.get(to)?);
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let length = dx.hypot(dy).max(1.0);
        let (ux, uy) = (dx / length, dy / length);
        let edge = (self.radius + TIMER_GAP + LEAVES * self.scale()).min(length / 2.0);
        let along = edge + (length - 2.0 * edge) * share.clamp(0.0, 1.0);
        let lane = LANE * self.scale();
        Some(Point { x: from.x + ux * along - uy * lane, y: from.y + uy * along + ux * lane })
    }
}

fn radius(count: usize, width: f64, height: f64) -> f64 {
    let (share, least) = match count {
        0..=5 => (0.105, 28.0),
        6..=7 => (0.095, 25.0),
        _ => (0.085, 18.0),
    };
    (height.min(width * 0.9) * share).max(least).min(46.0)
}

fn extent(points: &[Point], along: fn(&Point) -> f64) -> (f64, f64) {
    let start = points.first().map_or(0.0, along);
    points.iter().map(along).fold((start, start), |(least, most), at| (least.min(at), most.max(at)))
}

/// The caption's side for a point of the unit circle, on a narrow stage.
fn up_or_down(at: &Point) -> Caption {
    if at.y < 0.0 { Caption::Above } else { Caption::Below }
}

/// The caption's side for a point of the unit circle, on a wide stage.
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

/// The cosine and sine of a whole turn divided by 1 to 9.
const STEPS: [(f64, f64); 9] = [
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

/// Places evenly around a circle with the radius 1, clockwise from the top.
fn circle(count: usize) -> Vec<Point> {
    if count == 1 {
        return vec![Point::default()];
    }
    // Two stand beside each other, and two of six at the top: then none hides behind another's caption.
    let first = match count {
        2 => Point { x: -1.0, y: 0.0 },
        6 => Point { x: -0.5, y: -0.866_025_404 },
        _ => Point { x: 0.0, y: -1.0 },
    };
    let (cosine, sine) = STEPS.get(count.wrapping_sub(1)).copied().unwrap_or((1.0, 0.0));
    let turn = |at: &Point| Point { x: at.x * cosine - at.y * sine, y: at.x * sine + at.y * cosine };
    std::iter::successors(Some(first), |at| Some(turn(at))).take(count).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const STAGES: [(f64, f64); 6] =
        [(524.0, 240.0), (390.0, 320.0), (1040.0, 560.0), (524.0, 205.0), (360.0, 320.0), (1900.0, 700.0)];

    #[test]
    fn no_disc_touches_another_or_leaves_the_stage() {
        for (width, height) in STAGES {
            for count in 1..=9 {
                let ring = Ring::new(count, width, height);
                let reach = ring.radius + TIMER_GAP;
                for (place, server) in ring.servers.iter().enumerate() {
                    let where_it_is = format!("S{} of {count} on {width}×{height}: {server:?}", place + 1);
                    assert!(server.x - reach >= 0.0 && server.x + reach <= width, "{where_it_is}");
                    assert!(server.y - reach >= 0.0 && server.y + reach <= height, "{where_it_is}");
                    for other in &ring.servers[..place] {
                        let apart = server.distance(other);
                        assert!(apart >= 2.0 * reach, "{where_it_is} and {other:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn neither_servers_nor_words_touch_what_is_above_and_below() {
        for (width, height, least) in [(524.0, 230.0, 5.0), (390.0, 320.0, 12.0), (950.0, 480.0, 23.0)] {
            for count in 3..=9 {
                let ring = Ring::new(count, width, height);
                let reach = ring.radius + TIMER_GAP;
                for (server, caption) in ring.servers.iter().zip(&ring.captions) {
                    let (from, to) = ring.caption(server, *caption);
                    let (top, bottom) = ((server.y - reach).min(from.y), (server.y + reach).max(to.y));
                    assert!(top >= least && height - bottom >= least, "{count} on {width}×{height}");
                }
            }
        }
    }

    /// As in a frame that is 300 pixels high.
    #[test]
    fn on_a_low_stage_the_servers_stand_beside_one_another() {
        for (width, height) in [(300.0, 100.0), (400.0, 120.0), (620.0, 100.0), (1000.0, 140.0)] {
            for count in 1..=if width < 600.0 { 5 } else { 7 } {
                let ring = Ring::new(count, width, height);
                assert!(ring.stands_apart(), "{count} on {width}×{height}: {ring:?}");
            }
        }
        // What is left of it beside a long question.
        assert!(Ring::new(5, 640.0, 60.0).stands_apart());
    }

    #[test]
    fn five_servers_have_their_words_wherever_they_stand() {
        for (width, height) in STAGES {
            assert!(!Ring::new(5, width, height).captions.contains(&Caption::Hidden), "{width}×{height}");
        }
    }

    #[test]
    fn the_servers_stand_evenly_from_the_top() {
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
        let way = |from, to, share| ring.on_the_way(from, to, share).expect("on the ring");
        assert!(way(0, 2, 0.0).distance(&ring.servers[0]) < ring.radius + 24.0);
        assert!(way(0, 2, 1.0).distance(&ring.servers[2]) < ring.radius + 24.0);
        assert!((way(0, 2, 0.5).distance(&way(2, 0, 0.5)) - 2.0 * LANE).abs() < 1e-9);
        assert_eq!(ring.on_the_way(0, 5, 0.5), None);
    }
}

//! The shapes of the service on the ring, for the page and for exported pictures.

use super::client_row::{self, font_scale};
use super::values::ABSENT;
use super::{ServiceView, Side, ValueState, ValueView};
use crate::common::shape::Shape;
use crate::common::text_width::{fitted, width};
use crate::panels::network::partition::{boundaries, boundary_path};
use crate::stage::geometry::{PHONE_RADIUS, Point, Ring, TIMER_GAP};
use crate::stage::lines_between_servers::px;
use crate::stage::outlines::{around_points, group, outline};
use crate::stage::placement::{Area, Space};
use crate::stage::server_shape::{Lettering, drawn_radius};
use raftglass_raft::ServerSet;
use raftglass_text::stage::service as text;

/// The height of a line of a side's count, in CSS pixels.
const LINE_HEIGHT: i32 = 16;

/// The distance by which the tint of a side extends beyond its servers' discs, in CSS pixels.
const TINT_MARGIN: f64 = 14.0;

/// The shapes of the service.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Drawing {
    /// The tints of a partition's sides, which are drawn behind the ring.
    pub tints: Vec<Shape>,
    /// The lines between a partition's sides. The page draws its own, with the links.
    pub boundaries: Vec<Shape>,
    /// The values of the running servers, in their order.
    pub values: Vec<Shape>,
    /// The clients' row, the sides' counts, and the notes.
    pub labels: Vec<Shape>,
    /// Whether a note takes the place of the heading. It also has the counts for which the ring has no room.
    pub has_note: bool,
    /// The clients' tokens, each with a key that it keeps while it is drawn.
    pub clients: Vec<(String, Shape)>,
}

impl Drawing {
    #[must_use]
    pub fn new(service: &ServiceView, ring: &Ring) -> Drawing {
        let lines = boundaries(ring, &service.drawn_groups);
        let boundary = if let [line] = lines[..] { Some(line) } else { None };
        let diagonal = 0.75 * (ring.radius + TIMER_GAP);
        let badges = (service.badged.iter().filter_map(|server| ring.servers.get(server.position())))
            .flat_map(|at| {
                [-diagonal, diagonal].map(|dx| Area::square(Point { x: at.x + dx, y: at.y - diagonal }, 20.0))
            });
        let mut space = Space { ring, boundary, taken: badges.collect() };
        let values = service.values.iter().filter_map(|view| value(view, &mut space)).collect();
        let (clients, mut labels) = client_row::draw(service, &mut space);
        let (majorities, minorities): (Vec<&Side>, Vec<&Side>) =
            service.sides.iter().partition(|side| side.is_majority);
        let mut notes: Vec<String> = service.notes.iter().map(ToString::to_string).collect();
        for side in majorities.iter().chain(&minorities) {
            match count(side, &mut space) {
                Some(count) => labels.push(count),
                None => notes.push(text::side_description(side.servers, &side.count, side.is_majority)),
            }
        }
        let has_note = !notes.is_empty() && ring.heading > 0.0;
        if has_note {
            labels.push(Shape::words(
                "stage-note",
                12,
                15,
                fitted(&notes.join(" · "), ring.width / font_scale(ring) - 12.0),
            ));
        }
        if ring.is_compact {
            labels.extend(service.notes.first().map(|note| client_row::corner_note(&note.to_string(), ring)));
        }
        let is_tinted = |side: &&Side| {
            side.leader.is_none() && (boundary.is_some() || lines.is_empty() && side.servers.len() == 1)
        };
        Drawing {
            tints: service.sides.iter().filter(is_tinted).map(|side| tint(side, ring)).collect(),
            boundaries: lines
                .iter()
                .map(|line| Shape::path("boundary", boundary_path(ring, *line)))
                .collect(),
            values,
            labels,
            has_note,
            clients,
        }
    }
}

/// Draws a value in its server's disc, as completely as the disc allows.
fn value(view: &ValueView, space: &mut Space) -> Option<Shape> {
    let (ring, lettering) = (space.ring, Lettering::of(px(space.ring.radius)));
    let server = ring.servers.get(view.server.position())?;
    let scale = lettering.value_font / 14.0;
    let radius = f64::from(drawn_radius(px(ring.radius)));
    let is_inside = |label: &str| (scale * width(label) / 2.0).hypot(f64::from(lettering.value)) <= radius;
    let room = 2.0 * (ring.radius + 2.0) / scale;
    let tight = view.label.replacen(" = ", "=", 1);
    let bare = view.label.split_once(" = ").map_or(&*view.label, |(_, value)| value);
    let is_old = view.state == ValueState::Old && !view.label.ends_with(ABSENT);
    let label = if is_old {
        // It has a plate, which may reach beyond the disc.
        let forms = [format!("{} {}", view.label, text::OLD), format!("{tight} {}", text::OLD), tight];
        forms.into_iter().find(|form| width(form) <= room)
    } else {
        // A disc that is smaller than a phone's would lose the key of most values, so it gets a plate too.
        let may_overflow = ring.radius < PHONE_RADIUS;
        let fits = |form: &String| is_inside(form) || may_overflow && width(form) <= room;
        [view.label.clone(), tight].into_iter().find(fits)
    };
    let label = label.unwrap_or_else(|| fitted(bare, room));
    let widest = scale * width(&label);
    let overflows = !is_inside(&label);
    let class = match view.state {
        ValueState::Empty => return None,
        ValueState::Old if !view.is_catching_up => "stored old",
        ValueState::Replayed => "stored replayed",
        _ if overflows => "stored plated",
        _ if view.on_leader => "stored on-leader",
        ValueState::Rebuilding => "stored rebuilding",
        ValueState::Old => "stored behind",
        ValueState::Current => "stored",
    };
    let font = match lettering.value_font as u8 {
        ..14 => "small",
        14 => "",
        _ => "large",
    };
    let (size, baseline) = (Point { x: widest + 8.0, y: lettering.value_font + 2.0 }, px(5.0 * scale));
    let centre = Point { x: server.x, y: server.y + f64::from(lettering.value - baseline) };
    let shapes = vec![outline(size, 7), Shape::words(font, 0, baseline, label)];
    space.taken.extend(overflows.then_some(Area { centre, size }));
    Some(group(class, centre, shapes))
}

/// Places the count of a side near the middle of its servers, preferably outside the ring. In a crowded ring, only
/// its colour says whether it is a majority.
fn count(side: &Side, space: &mut Space) -> Option<Shape> {
    let ring = space.ring;
    let near: ServerSet = side.leader.map_or(side.servers, |leader| [leader].into_iter().collect());
    let centres = || near.iter().filter_map(|server| ring.servers.get(server.position()));
    let mean = |along: fn(&Point) -> f64| centres().map(along).sum::<f64>() / near.len() as f64;
    let middle = Point { x: mean(|at| at.x), y: mean(|at| at.y) };
    // A compact ring has room only in the stage's corners.
    let distance = if ring.is_compact { ring.width / 2.0 } else { ring.radius + TINT_MARGIN };
    let scale = 1.0 + distance / middle.distance(&ring.center).max(1.0);
    let outside = Point {
        x: ring.center.x + (middle.x - ring.center.x) * scale,
        y: ring.center.y + (middle.y - ring.center.y) * scale,
    };
    let lines = [side.count.clone(), text::majority(side.is_majority).to_string()];
    let class = if side.is_majority { "side-count majority" } else { "side-count minority" };
    [&lines[..], &lines[..1]].into_iter().find_map(|lines| {
        let height = LINE_HEIGHT * lines.len() as i32;
        let widest = lines.iter().map(|line| width(line)).fold(0.0, f64::max);
        let size = Point { x: widest * font_scale(ring) + 8.0, y: f64::from(height) };
        let centre = space.take_near(size, outside, side.servers)?;
        let words = (0..)
            .zip(lines)
            .map(|(number, line)| Shape::words("", 0, number * LINE_HEIGHT + 13 - height / 2, line.clone()));
        Some(group(class, centre, words.collect()))
    })
}

/// Returns the outline of a side's servers, at a distance from their discs.
fn tint(side: &Side, ring: &Ring) -> Shape {
    // The servers are in clockwise order, and form a convex polygon.
    let corners: Vec<&Point> =
        side.servers.iter().filter_map(|server| ring.servers.get(server.position())).collect();
    let class = if side.is_majority { "side-tint majority" } else { "side-tint minority" };
    let margin = if ring.is_compact { TINT_MARGIN - 2.0 } else { TINT_MARGIN };
    Shape::path(class, around_points(&corners, ring.radius + margin))
}

//! Outlines with round corners, and the other parts of a label.

use crate::common::shape::{Shape, one_decimal};
use crate::stage::geometry::Point;
use crate::stage::lines_between_servers::px;
use std::f64::consts::TAU;

/// Returns a rectangle that is centred on the origin.
pub(super) fn rounded(size: Point, radius: i32) -> String {
    let (x, y) = (px(size.x / 2.0) - radius, px(size.y / 2.0) - radius);
    let [one, two, three, four] = [(1, 1), (-1, 1), (-1, -1), (1, -1)]
        .map(|(dx, dy)| format!("a{radius} {radius} 0 0 1 {} {}", dx * radius, dy * radius));
    format!("M-{x}-{}H{x}{one}V{y}{two}H-{x}{three}V-{y}{four}Z", y + radius)
}

/// Returns the outline at the distance `margin` from a point, a line or a convex polygon with clockwise corners.
pub(super) fn around_points(corners: &[&Point], margin: f64) -> String {
    let radius = px(margin);
    if let [centre] = corners {
        return format!("M{}m0-{radius}a{radius} {radius} 0 1 0 1 0Z", pair(centre));
    }
    let edges = corners.iter().zip(corners.iter().cycle().skip(1)).map(|(from, to)| {
        let scale = margin / from.distance(to).max(1.0);
        let (x, y) = ((to.y - from.y) * scale, (from.x - to.x) * scale);
        [from, to].map(|at| pair(&Point { x: at.x + x, y: at.y + y }))
    });
    let edges: Vec<[String; 2]> = edges.collect();
    let mut path = edges.last().map(|[_, end]| format!("M{end}")).unwrap_or_default();
    path.extend(edges.iter().map(|[from, to]| format!("A{radius} {radius} 0 0 1 {from}L{to}")));
    path
}

pub(super) fn pair(point: &Point) -> String {
    format!("{} {}", px(point.x), px(point.y))
}

pub(super) fn outline(size: Point, radius: i32) -> Shape {
    Shape::path("plate", rounded(size, radius))
}

pub(super) fn group(class: &'static str, at: Point, shapes: Vec<Shape>) -> Shape {
    Shape::Group { class, transform: format!("translate({})", pair(&at)), shapes }
}

/// Returns the SVG path of this `share` of a circle, clockwise from its top. A dashed circle would be simpler, but
/// slide programs ignore its `pathLength`.
pub(crate) fn arc(radius: i32, share: f64) -> String {
    // A single arc cannot be a full circle, so there are two halves.
    let arcs = [0.5, 1.0].map(|part| {
        let angle = part * TAU * share;
        let [x, y] = [angle.sin(), -angle.cos()].map(|unit| one_decimal(unit * f64::from(radius)));
        format!("A{radius} {radius} 0 0 1 {x} {y}")
    });
    format!("M0 -{radius}{}", arcs.concat())
}

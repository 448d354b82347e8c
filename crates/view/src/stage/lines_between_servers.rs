//! The lines drawn between the servers on the ring: network links, and lines from followers to their leaders.

use crate::common::shape::Shape;
use crate::common::views::{ServerView, term_colour};
use crate::stage::geometry::{Point, Ring};
use raftglass_raft::ServerId;

/// Returns an SVG line for the network link between each pair of servers. The lines of a server that is cut
/// off from all others are dotted.
#[must_use]
pub fn links(ring: &Ring, servers: &[ServerView]) -> Vec<Shape> {
    links_with_cuts(ring, servers, &[])
}

/// Like [`links`], with dotted lines also between the pairs in `cuts`, which have the lower ID first.
#[must_use]
pub fn links_with_cuts(ring: &Ring, servers: &[ServerView], cuts: &[(ServerId, ServerId)]) -> Vec<Shape> {
    let ends: Vec<(&ServerView, &Point)> = servers.iter().zip(&ring.servers).collect();
    let pairs =
        ends.iter().enumerate().flat_map(|(index, one)| ends[..index].iter().map(move |other| (one, other)));
    pairs
        .map(|((one, from), (other, to))| {
            let is_cut = one.cut_off || other.cut_off || cuts.contains(&(other.id, one.id));
            let class = if is_cut { "link cut" } else { "link" };
            Shape::path(class, straight(from, to))
        })
        .collect()
}

/// Returns a line from each server to the leader that it follows, in the colour of its term.
#[must_use]
pub fn following(ring: &Ring, servers: &[ServerView]) -> Vec<Shape> {
    // The servers of a trace need not be numbered from 1.
    let centre = |id| ring.servers.get(servers.iter().position(|view| view.id == id)?);
    let line = |view: &ServerView| {
        let (from, to) = (centre(view.id)?, centre(view.follows?)?);
        Some(Shape::path(format!("follows term-{}", term_colour(view.term)), straight(from, to)))
    };
    servers.iter().filter_map(line).collect()
}

fn straight(from: &Point, to: &Point) -> String {
    format!("M{} {}L{} {}", px(from.x), px(from.y), px(to.x), px(to.y))
}

/// Rounds to whole pixels, for shapes that do not move.
pub fn px(length: f64) -> i32 {
    length.round() as i32
}

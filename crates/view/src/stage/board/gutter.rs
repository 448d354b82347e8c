//! The network in the log view: the lines on which messages slide, and those of a partition.

use super::{Layout, Table};
use crate::common::shape::Shape;
use crate::common::views::{LinkState, LinkView, RoleView, ServerView, term_colour};
use crate::panels::network::partition::Groups;
use crate::stage::server_shape::{CROSS, icon};
use raftglass_raft::{ServerId, ServerSet};

/// The radius of the bend between the trunk and a branch, in CSS pixels.
const BEND: i32 = 12;
/// The distance between the trunks of two sides whose rows alternate, in CSS pixels.
const TRUNK_OFFSET: i32 = 7;

/// Returns the lines from each leader and candidate to the running servers on its side of the network.
pub fn lines(table: Table, groups: &Groups, links: &[LinkView]) -> Vec<Shape> {
    let Table { layout, servers, .. } = table;
    let connected = || servers.iter().filter(|view| view.standing != RoleView::Stopped && !view.cut_off);
    let mut shapes = Vec::new();
    for hub in connected().filter(|view| view.standing != RoleView::Follower) {
        let is_peer =
            |other: &ServerId| *other != hub.id && groups.index_of(*other) == groups.index_of(hub.id);
        let peers: Vec<ServerId> = connected().map(|view| view.id).filter(is_peer).collect();
        // A side that continues below another one passes that side's trunk on the left.
        let trunk = layout.trunk() - if is_outer_side(hub.id, groups) { TRUNK_OFFSET } else { 0 };
        let path: String = peers.iter().map(|peer| branch(layout, trunk, hub.id, *peer)).collect();
        shapes.push(Shape::path(line_class(hub), path));
        for peer in peers.into_iter().filter(|peer| is_cut(links, hub.id, *peer)) {
            let at = (layout.trunk().midpoint(layout.rim()), layout.middle_of(peer));
            shapes.push(icon("cut-branch", CROSS, at, "1.6"));
        }
    }
    shapes
}

/// Returns whether `server` is on the first side of the partition whose rows are not adjacent.
fn is_outer_side(server: ServerId, groups: &Groups) -> bool {
    let is_split = |side: &ServerSet| {
        side.iter().zip(side.iter().skip(1)).any(|(one, next)| one.number() + 1 < next.number())
    };
    groups.iter().find(is_split).is_some_and(|side| side.contains(server))
}

/// Returns the SVG path from one row along the trunk to another.
fn branch(layout: &Layout, trunk: i32, from: ServerId, to: ServerId) -> String {
    let (start, end) = (layout.middle_of(from), layout.middle_of(to));
    let (rim, turn, down) = (layout.rim(), trunk + BEND, BEND * (end - start).signum());
    format!("M{rim} {start}H{turn}q-{BEND} 0-{BEND} {down}V{}q0 {down} {BEND} {down}H{rim}", end - down)
}

fn line_class(hub: &ServerView) -> String {
    if hub.outdated {
        "follows outdated".to_owned()
    } else {
        format!("follows term-{}", term_colour(hub.term))
    }
}

/// Returns whether either direction between two servers is cut.
fn is_cut(links: &[LinkView], one: ServerId, other: ServerId) -> bool {
    let link = links.iter().find(|link| (link.one, link.other) == (one.min(other), one.max(other)));
    link.is_some_and(|link| [link.there, link.back].contains(&LinkState::Cut))
}

/// Returns a line between neighbouring rows that are on different sides of a partition.
pub fn boundaries(Table { layout, servers, .. }: Table, groups: &Groups) -> Vec<Shape> {
    let is_apart = |pair: &&[ServerView]| groups.index_of(pair[0].id) != groups.index_of(pair[1].id);
    let line = |pair: &[ServerView]| {
        // Labels may take the upper part of the gap.
        let gap = layout.row - layout.cell_height;
        let y = layout.top_of(pair[1].id) - (gap / 2).min(if layout.is_narrow { 2 } else { layout.gap });
        // The trunk of a side with rows above and below passes the line's end.
        let is_passed = groups
            .iter()
            .any(|side| side.iter().any(|row| row <= pair[0].id) && side.iter().any(|row| row >= pair[1].id));
        let start = if is_passed && layout.plan.has_gutter { layout.trunk() + BEND } else { layout.left };
        Shape::path("boundary", format!("M{start} {y}H{}", layout.left + layout.width()))
    };
    servers.windows(2).filter(is_apart).map(line).collect()
}

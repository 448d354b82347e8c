//! The network in the log view: the lines on which messages slide, and those of a partition.

use super::{Layout, Table};
use crate::common::shape::Shape;
use crate::common::views::{LinkState, LinkView, RoleView, ServerView, term_colour};
use crate::panels::network::partition::Groups;
use crate::stage::server_shape::{CROSS, icon};
use raftglass_raft::ServerId;

/// The radius of the bend between the trunk and a branch, in CSS pixels.
const BEND: i32 = 12;

/// Returns the lines from each leader and candidate to the running servers on its side of the network.
pub fn lines(table: Table, groups: &Groups, links: &[LinkView]) -> Vec<Shape> {
    let Table { layout, servers, .. } = table;
    let connected = || servers.iter().filter(|view| view.standing != RoleView::Stopped && !view.cut_off);
    let mut shapes = Vec::new();
    for hub in connected().filter(|view| view.standing != RoleView::Follower) {
        let is_peer =
            |other: &ServerId| *other != hub.id && groups.index_of(*other) == groups.index_of(hub.id);
        let peers: Vec<ServerId> = connected().map(|view| view.id).filter(is_peer).collect();
        let path: String = peers.iter().map(|peer| branch(layout, hub.id, *peer)).collect();
        shapes.push(Shape::path(line_class(hub), path));
        for peer in peers.into_iter().filter(|peer| is_cut(links, hub.id, *peer)) {
            let at = (layout.trunk().midpoint(layout.rim()), layout.middle_of(peer));
            shapes.push(icon("cut-branch", CROSS, at, "1.6"));
        }
    }
    shapes
}

/// Returns the SVG path from one row along the trunk to another.
fn branch(layout: &Layout, from: ServerId, to: ServerId) -> String {
    let (start, end) = (layout.middle_of(from), layout.middle_of(to));
    let (rim, turn, down) = (layout.rim(), layout.trunk() + BEND, BEND * (end - start).signum());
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
        Shape::path("boundary", format!("M{} {y}h{}", layout.left, layout.width()))
    };
    servers.windows(2).filter(is_apart).map(line).collect()
}

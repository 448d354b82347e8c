//! The stage component: the ring of servers, and the marks of the selected entry.

use super::pointer::{on_message_click, on_pointer_down, on_pointer_end, on_pointer_move};
use super::server_node::ServerNode;
use crate::page::common::message::Msg;
use crate::page::common::message::timeline::Gesture;
use crate::page::common::widgets::memoized_component::{AnyPart, Part, dyn_part, keyed_part};
use crate::page::common::widgets::shapes::shapes;
use raftglass_raft::ServerId;
use raftglass_text as text;
use raftglass_view::common::quorum::{EntryPresence, Quorum};
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::{ServerView, term_colour};
use raftglass_view::stage::geometry::{Point, Ring};
use raftglass_view::stage::lines_between_servers::{self, px};
use std::rc::Rc;
use yew::{Callback, Html, NodeRef, classes, html};

/// The layers that the network panel draws on the cluster: links and partitions.
#[derive(Clone)]
pub struct Overlay {
    /// The links, behind the servers.
    pub links: Rc<dyn AnyPart>,
    /// The layer above everything else.
    pub cover: Rc<dyn AnyPart>,
}

impl PartialEq for Overlay {
    fn eq(&self, other: &Overlay) -> bool {
        self.links.dyn_eq(&*other.links) && self.cover.dyn_eq(&*other.cover)
    }
}

/// The stage: the drawing of the cluster, with its servers in a ring. Messages are drawn by
/// [`motion`](super::motion).
#[derive(PartialEq)]
pub struct Stage {
    pub node_ref: NodeRef,
    pub ring: Rc<Ring>,
    pub servers: Rc<[ServerView]>,
    /// The server in the inspector.
    pub selected: Option<ServerId>,
    /// The servers that store the selected entry.
    pub quorum: Option<Rc<Quorum>>,
    /// The layers with links and partitions; `None` until the network panel is loaded.
    pub overlay: Option<Overlay>,
    /// Additional content, drawn above the servers and below the messages.
    pub annotations: Html,
    pub names: Names,
    pub on: Callback<Msg>,
}

impl Part for Stage {
    fn view(&self) -> Html {
        let Stage { node_ref, ring, servers, selected, quorum, overlay, annotations, names, on } = self;
        let node = |(view, centre): (&ServerView, &Point)| {
            let node = ServerNode {
                view: *view,
                centre: (px(centre.x), px(centre.y)),
                radius: px(ring.radius),
                is_row_head: ring.is_column(),
                selected: *selected == Some(view.id),
                names: names.clone(),
                on: on.clone(),
            };
            keyed_part(u64::from(view.id.number()), node)
        };
        html! {
            <section class={classes!("stage", overlay.is_some().then_some("divisible"), ring.is_compact.then_some("compact"))} aria-label={text::CLUSTER} ref={node_ref}
                onpointerdown={overlay.as_ref().map(|_| on_pointer_down(ring, on))}
                onpointermove={on_pointer_move(ring, on)}
                onpointerup={on_pointer_end(Gesture::End, on)}
                onpointercancel={on_pointer_end(Gesture::Cancel, on)}>
                <div class="ring" role="group" aria-label={text::CLUSTER}>
                    // The log view draws its own lines.
                    if !ring.is_column() {
                        <svg role="none">
                            <g class="links">
                                { overlay.as_ref().map_or_else(|| shapes(&lines_between_servers::links(ring, servers)), |overlay| dyn_part(overlay.links.clone())) }
                                <g class="following" aria-hidden="true">{ shapes(&lines_between_servers::following(ring, servers)) }</g>
                            </g>
                        </svg>
                    }
                    { for servers.iter().zip(&ring.servers).map(node) }
                    { quorum.as_ref().map(|quorum| entry_marks(quorum, ring)).unwrap_or_default() }
                </div>
                { annotations.clone() }
                <div class="flights" role="list" aria-label={text::MESSAGES} data-flights="" onclick={on_message_click(on)} />
                // Always render a child here, so that yew keeps the sibling elements.
                { overlay.as_ref().map(|overlay| dyn_part(overlay.cover.clone())).unwrap_or_default() }
            </section>
        }
    }
}

/// Returns the `viewBox` of a layer of the stage. On paper, where nothing is measured again, all layers scale alike.
pub fn view_box(ring: &Ring) -> String {
    format!("0 0 {} {}", px(ring.width), px(ring.height))
}

/// Minimum radius of a server's disc at which the icon of the selected log entry has its full size, in CSS
/// pixels.
const MIN_RADIUS_FOR_FULL_MARK: f64 = 36.0;

/// Renders a small log entry on each server that has an entry at the selected index.
fn entry_marks(quorum: &Quorum, ring: &Ring) -> Html {
    let term = term_colour(quorum.entry.term);
    let marks = quorum.holds.iter().zip(&ring.servers).filter_map(|((server, presence), centre)| {
        let state = match presence {
            EntryPresence::OnDisk if quorum.committed.contains(*server) => "committed",
            EntryPresence::OnDisk => "on-disk",
            EntryPresence::InMemory => "in-memory",
            EntryPresence::Another => "another",
            EntryPresence::Nothing => return None,
        };
        // On a small disc, shrink the mark and move it outwards, so that the name stays legible.
        let (offset, scale) = if ring.radius < MIN_RADIUS_FOR_FULL_MARK { (-3, "0.8") } else { (0, "1") };
        let (x, y) = (px(centre.x - ring.radius) - 6 + offset, px(centre.y) - 6);
        Some(html! {
            <g class={format!("entry-mark entry term-{term} {state}")} transform={format!("translate({x} {y}) scale({scale})")}>
                <rect class="behind" x="-14" y="-10" width="28" height="20" rx="6" />
                <rect x="-11.5" y="-7.5" width="23" height="15" rx="3" />
                if *presence == EntryPresence::Another {
                    <path class="crossed" d="M-4-4 4 4M-4 4 4-4" />
                }
            </g>
        })
    });
    html! { <svg class="entry-marks" aria-hidden="true">{ for marks }</svg> }
}

//! The overlay for drawing partitions over the cluster: group letters, and the line being drawn with its result.

use super::NetworkView;
use super::link_drawing::{boundary_line, tints};
use crate::page::common::widgets::memoized_component::Part;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_text as text;
use raftglass_view::common::shape::one_decimal;
use raftglass_view::panels::network::partition::{Groups, Stroke};
use raftglass_view::stage::geometry::{Point, Ring, TIMER_GAP};
use raftglass_view::stage::lines_between_servers::px;
use std::rc::Rc;
use yew::{Html, html};

#[derive(PartialEq)]
pub struct PartitionOverlay {
    pub ring: Rc<Ring>,
    pub model: Rc<NetworkView>,
    pub stroke: Option<Stroke>,
    /// Preview of the groups that the line being drawn, or the planned partition, would create.
    pub planned: Option<Groups>,
}

impl Part for PartitionOverlay {
    fn view(&self) -> Html {
        let PartitionOverlay { ring, model, .. } = self;
        let groups = &model.groups;
        let view_box = format!("0 0 {} {}", one_decimal(ring.width), one_decimal(ring.height));
        html! {
            <>
                <svg class="cover" viewBox={view_box} aria-hidden="true">
                    if let Some(planned) = &self.planned {
                        <g class="planned-groups">{ tints(ring, planned) }</g>
                        { boundary_line(ring, planned, "boundary planned") }
                    }
                    { self.letters() }
                    { self.stroke() }
                </svg>
                if !groups.is_whole() {
                    <p class="unseen">{ text::parted(groups.iter(), &text::groups_explained(groups.as_slice(), self.model.members)) }</p>
                }
                <p class="stage-hint" role="status">
                    if let Some(planned) = self.planned.as_ref().filter(|_| self.stroke.is_some()) {
                        <b>{ text::groups_in_short(planned.iter()) }</b>{ " " }
                        { text::groups_explained(planned.as_slice(), model.members) }
                    }
                </p>
            </>
        }
    }
}

impl PartitionOverlay {
    /// Renders the group letter beside each server, except those that are cut off from all others.
    fn letters(&self) -> Html {
        let drawn = self.model.groups.drawn(self.model.cut_off);
        let (groups, isolated) = match &self.planned {
            Some(planned) => (planned, ServerSet::EMPTY),
            None => (&drawn, self.model.cut_off),
        };
        if groups.is_whole() {
            return Html::default();
        }
        let offset = (self.ring.radius + TIMER_GAP) * 0.72;
        let letter = |(server, at): (ServerId, &Point)| {
            let transform = format!("translate({} {})", px(at.x - offset), px(at.y - offset));
            let group = groups.index_of(server);
            html! {
                <g class="group-letter" {transform}>
                    <circle r="9" />
                    <text y="4">{ text::group_letter(group) }</text>
                </g>
            }
        };
        let servers = (1..).filter_map(ServerId::new).zip(&self.ring.servers);
        servers.filter(|(server, _)| !isolated.contains(*server)).map(letter).collect()
    }

    /// Renders the line drawn so far, or the ghost of the dragged server.
    fn stroke(&self) -> Html {
        let Some(stroke) = &self.stroke else { return Html::default() };
        let points: Vec<String> = stroke.line.iter().map(|at| format!("{},{}", px(at.x), px(at.y))).collect();
        match (stroke.server, stroke.line.last()) {
            (Some(server), Some(at)) => html! {
                <g class="ghost" transform={format!("translate({} {})", px(at.x), px(at.y))}>
                    <circle r={one_decimal(self.ring.radius)} />
                    <text y="6">{ server.to_string() }</text>
                </g>
            },
            _ => html! { <polyline class="stroke" points={points.join(" ")} /> },
        }
    }
}

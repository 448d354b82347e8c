//! The stage component: the ring of servers, the marks of the selected entry, and pointer input.

use super::motion::MESSAGE_ID;
use super::server_node::ServerNode;
use crate::page::message::timeline::Gesture;
use crate::page::message::{Msg, Selection};
use crate::page::widgets::part::{AnyPart, Part, draw, keyed_part, on_event};
use crate::page::widgets::shapes::shapes;
use raftglass_raft::ServerId;
use raftglass_sim::MessageId;
use raftglass_text as text;
use raftglass_view::kit::geometry::{Caption, Point, Ring};
use raftglass_view::kit::names::Names;
use raftglass_view::kit::quorum::{EntryPresence, Quorum};
use raftglass_view::kit::views::{ServerView, term_colour};
use raftglass_view::stage::lines::{self, px};
use std::rc::Rc;
use web_sys::Element;
use yew::{Callback, Html, MouseEvent, NodeRef, PointerEvent, TargetCast as _, html};

/// What the tools draw on the stage.
#[derive(Clone)]
pub struct Overlay {
    /// The links, behind the servers.
    pub links: Rc<dyn AnyPart>,
    /// The layer above everything else.
    pub cover: Rc<dyn AnyPart>,
    /// Whether every press draws a line or drags a server, not only one with Shift held.
    pub drags: bool,
}

impl PartialEq for Overlay {
    fn eq(&self, other: &Overlay) -> bool {
        self.drags == other.drags && self.links.same(&*other.links) && self.cover.same(&*other.cover)
    }
}

/// The stage. Messages themselves are drawn by [`motion`](super::motion).
#[derive(PartialEq)]
pub struct Stage {
    pub place: NodeRef,
    pub ring: Rc<Ring>,
    pub servers: Rc<[ServerView]>,
    /// The one in the inspector.
    pub selected: Option<ServerId>,
    /// Which servers store the selected entry.
    pub quorum: Option<Rc<Quorum>>,
    /// `None` until the tools are fetched.
    pub overlay: Option<Overlay>,
    pub corner: Html,
    pub names: Names,
    pub on: Callback<Msg>,
}

impl Part for Stage {
    fn view(&self) -> Html {
        let Stage { place, ring, servers, selected, quorum, overlay, corner, names, on } = self;
        let view_box = format!("0 0 {} {}", px(ring.width), px(ring.height));
        let node = |((view, place), caption): ((&ServerView, &Point), &Caption)| {
            let node = ServerNode {
                view: *view,
                centre: (px(place.x), px(place.y)),
                radius: px(ring.radius),
                caption: *caption,
                selected: *selected == Some(view.id),
                names: names.clone(),
                on: on.clone(),
            };
            keyed_part(u64::from(view.id.number()), node)
        };
        html! {
            <section class="stage" aria-label={text::CLUSTER} ref={place}
                onpointerdown={overlay.as_ref().map(|overlay| on_pointer_down(ring, overlay.drags, on))}
                onpointermove={on_pointer_move(on)}
                onpointerup={on_pointer_end(Gesture::End, on)}
                onpointercancel={on_pointer_end(Gesture::Cancel, on)}>
                <svg class="ring" viewBox={view_box.clone()} role="group" aria-label={text::CLUSTER}>
                    { gradients() }
                    <g class="links">
                        { overlay.as_ref().map_or_else(|| shapes(&lines::links(ring, servers)), |overlay| draw(overlay.links.clone())) }
                        <g class="following" aria-hidden="true">{ shapes(&lines::following(ring, servers)) }</g>
                    </g>
                    { for servers.iter().zip(&ring.servers).zip(&ring.captions).map(node) }
                    { quorum.as_ref().map(|quorum| entry_marks(quorum, ring)).unwrap_or_default() }
                </svg>
                <svg class="flights" viewBox={view_box} onclick={on_message_click(on)}>
                    <g role="list" aria-label={text::MESSAGES} data-flights="" />
                </svg>
                // Always a child, so that the others stay the elements that they are.
                { overlay.as_ref().map(|overlay| draw(overlay.cover.clone())).unwrap_or_default() }
                { corner.clone() }
            </section>
        }
    }
}

/// The gradients of a disc's sheen and shadow.
fn gradients() -> Html {
    html! {
        <defs>
            <radialGradient id="sheen" cx="0.35" cy="0.25" r="0.85">
                <stop offset="0" class="sheen-light" />
                <stop offset="0.55" class="sheen-none" />
                <stop offset="1" class="sheen-dark" />
            </radialGradient>
            <radialGradient id="shade">
                <stop offset="0.5" class="shade-near" />
                <stop offset="1" class="shade-far" />
            </radialGradient>
        </defs>
    }
}

/// A disc of a smaller radius has no room for a mark, in CSS pixels.
const SMALL: f64 = 36.0;

/// A small log entry at each server that has one at the selected entry's index.
fn entry_marks(quorum: &Quorum, ring: &Ring) -> Html {
    let term = term_colour(quorum.entry.term);
    let marks = quorum.holds.iter().zip(&ring.servers).filter_map(|((server, holds), place)| {
        let state = match holds {
            EntryPresence::OnDisk if quorum.committed.contains(*server) => "committed",
            EntryPresence::OnDisk => "on-disk",
            EntryPresence::InMemory => "in-memory",
            EntryPresence::Another => "another",
            EntryPresence::Nothing => return None,
        };
        // On a small disc a small one, on its rim: the term stays legible.
        let (lower, scale) = if ring.radius < SMALL { (2, "0.8") } else { (-4, "1") };
        let (x, y) = (px(place.x), px(place.y + ring.radius) + lower);
        Some(html! {
            <g class={format!("entry-mark entry term-{term} {state}")} transform={format!("translate({x} {y}) scale({scale})")}>
                <rect class="behind" x="-14" y="-10" width="28" height="20" rx="6" />
                <rect x="-11.5" y="-7.5" width="23" height="15" rx="3" />
                if *holds == EntryPresence::Another {
                    <path class="crossed" d="M-4-4 4 4M-4 4 4-4" />
                }
            </g>
        })
    });
    html! { <g class="entry-marks" aria-hidden="true">{ for marks }</g> }
}

/// Selects the message that was clicked.
fn on_message_click(on: &Callback<Msg>) -> Callback<MouseEvent> {
    on_event(on, |event: MouseEvent| {
        // With Shift held, the click ends the drawing of a line.
        let target = event.target_dyn_into::<Element>().filter(|_| !event.shift_key())?;
        let id = target.closest(&format!("[{MESSAGE_ID}]")).ok()??.get_attribute(MESSAGE_ID)?;
        Some(Msg::Select(Selection::Message(MessageId(id.parse().ok()?))))
    })
}

/// Starts a drag: with `drags` on any press, which may also drag a server; without, only with Shift held. The handlers are on
/// the whole stage, because a line may begin on a message in flight.
fn on_pointer_down(ring: &Rc<Ring>, drags: bool, on: &Callback<Msg>) -> Callback<PointerEvent> {
    let ring = ring.clone();
    on_event(on, move |event: PointerEvent| {
        let starts = event.button() == 0 && (drags || event.shift_key()) && !on_button(&event);
        let stage = stage_of(&event).filter(|_| starts)?;
        // The drag continues outside the stage, and after the pressed element is gone.
        stage.set_pointer_capture(event.pointer_id()).ok();
        event.prevent_default();
        Some(Gesture::Begin(ring.clone(), position(&stage, &event), drags))
    })
}

fn on_pointer_move(on: &Callback<Msg>) -> Callback<PointerEvent> {
    on_event(on, |event: PointerEvent| Some(Gesture::Go(position(&capturing_stage(&event)?, &event))))
}

fn on_pointer_end(msg: Gesture, on: &Callback<Msg>) -> Callback<PointerEvent> {
    on_event(on, move |event: PointerEvent| capturing_stage(&event).map(|_| msg.clone()))
}

fn on_button(event: &PointerEvent) -> bool {
    let target: Option<Element> = event.target_dyn_into();
    target.is_some_and(|target| matches!(target.closest("button"), Ok(Some(_))))
}

fn stage_of(event: &PointerEvent) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(".stage").ok()?
}

/// The stage, if a drag has started on it.
fn capturing_stage(event: &PointerEvent) -> Option<Element> {
    stage_of(event).filter(|stage| stage.has_pointer_capture(event.pointer_id()))
}

fn position(stage: &Element, event: &PointerEvent) -> Point {
    let stage = stage.get_bounding_client_rect();
    Point { x: f64::from(event.client_x()) - stage.left(), y: f64::from(event.client_y()) - stage.top() }
}

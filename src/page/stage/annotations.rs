//! Additions to the ring: the client of the latest command, a lesson's highlights, and a hint for newcomers.

use super::ring::view_box;
use crate::page::common::message::Selection;
use crate::page::common::run_state::RunState;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_text::{CommandState, stage as text};
use raftglass_view::learn::prompt::{PromptedAction, Target};
use raftglass_view::learn::scene::Scene;
use raftglass_view::stage::client::ClientView;
use raftglass_view::stage::geometry::{Point, Ring, TIMER_GAP};
use raftglass_view::stage::lines_between_servers::px;
use yew::{Html, html};

/// The size of the client's box, in CSS pixels.
const CLIENT_SIZE: Point = Point { x: 124.0, y: 48.0 };

/// The distance of a server's highlight from its timer, in CSS pixels.
const HIGHLIGHT_GAP: f64 = 6.0;

#[derive(Default)]
pub struct Annotations {
    client: Option<ClientView>,
    /// Whether the user has changed the run or selected something, and needs no hint.
    has_interacted: bool,
    /// The number of actions that the introduction has applied.
    introduced_actions: usize,
}

impl Annotations {
    pub fn refresh(&mut self, run: &RunState) {
        let world = run.session.world();
        self.client = ClientView::of(world);
        self.has_interacted |=
            *run.selection != Selection::Nothing || world.record().actions().len() > self.introduced_actions;
    }

    /// Brings back the hint, since none of the actions so far was the user's.
    pub fn end_introduction(&mut self, run: &RunState) {
        (self.has_interacted, self.introduced_actions) =
            (false, run.session.world().record().actions().len());
    }

    pub fn view(&self, ring: &Ring, scene: Option<&Scene>, prompted: Option<&PromptedAction>) -> Html {
        let client = scene.map_or(&self.client, |scene| &scene.client);
        html! {
            <>
                { for client.as_ref().and_then(|client| client_view(client, ring, scene.is_some())) }
                if let Some(scene) = scene {
                    { highlights(scene, prompted.map(|prompted| prompted.target), ring) }
                } else if !self.has_interacted {
                    <p class="first-hint">{ text::HINT }</p>
                }
            </>
        }
    }
}

/// Renders a circle around each server that the text names, or that the reader is to act on.
fn highlights(scene: &Scene, target: Option<Target>, ring: &Ring) -> Html {
    let (class, servers) = match target {
        Some(Target::Server(server)) => ("highlight target", [server].into_iter().collect()),
        Some(Target::Group(servers)) => ("highlight target", servers),
        Some(Target::Message(_)) => {
            return html! { <svg class="highlights targets-message" aria-hidden="true" /> };
        }
        Some(Target::Button) | None => ("highlight", scene.servers),
    };
    let circle = |server: ServerId| {
        let centre = ring.servers.get(server.position())?;
        Some(html! {
            <circle {class} data-highlight={server.to_string()} cx={px(centre.x).to_string()} cy={px(centre.y).to_string()}
                r={px(ring.radius + TIMER_GAP + HIGHLIGHT_GAP).to_string()} />
        })
    };
    html! {
        <svg class="highlights" viewBox={view_box(ring)} aria-hidden="true">
            if let Some(Target::Group(group)) = target {
                <path class="highlight guide" d={separating_line(group, ring)} />
            }
            <>{ for servers.iter().filter_map(circle) }</>
        </svg>
    }
}

/// Returns the SVG path of the line that separates `group` from the other servers, or `None` unless its servers are
/// neighbours on the ring.
fn separating_line(group: ServerSet, ring: &Ring) -> Option<String> {
    let count = ring.servers.len();
    let is_inside = |position| group.iter().any(|server| server.position() == position % count);
    let gaps = (0..count).filter(|position| is_inside(*position) != is_inside(position + 1));
    let middle = |position: usize| {
        let (one, other) = (ring.servers[position], ring.servers[(position + 1) % count]);
        format!("{} {}", px(one.x.midpoint(other.x)), px(one.y.midpoint(other.y)))
    };
    let [from, to] = gaps.collect::<Vec<_>>()[..] else { return None };
    Some(format!("M{}L{}", middle(from), middle(to)))
}

/// Renders the client with a line to its server. It is hidden from screen readers, which get the status of the
/// command field. A client `outside` the ring leaves the links free for messages that stand still.
fn client_view(client: &ClientView, ring: &Ring, outside: bool) -> Option<Html> {
    let server = ring.servers.get(client.server.position())?;
    let reach = ring.radius + TIMER_GAP;
    let clearance = Point { x: CLIENT_SIZE.x / 2.0 + reach, y: CLIENT_SIZE.y / 2.0 + reach };
    let is_free = |at: &Point| {
        ring.servers
            .iter()
            .all(|other| (other.x - at.x).abs() >= clearance.x || (other.y - at.y).abs() >= clearance.y)
    };
    let corner = Point { x: CLIENT_SIZE.x / 2.0 + 4.0, y: CLIENT_SIZE.y / 2.0 + 4.0 };
    // Beside the topmost server and above its caption, on the side of the client's own.
    let offset = (clearance.x + reach).min(ring.center.x - corner.x);
    let beside = Point {
        x: if server.x < ring.center.x - 1.0 { ring.center.x - offset } else { ring.center.x + offset },
        y: (ring.servers.first()?.y - clearance.y - CLIENT_SIZE.y / 2.0).max(corner.y),
    };
    let spares_discs = |at: &Point| {
        ring.servers.iter().all(|other| {
            let dx = ((other.x - at.x).abs() - CLIENT_SIZE.x / 2.0).max(0.0);
            dx.hypot(((other.y - at.y).abs() - CLIENT_SIZE.y / 2.0).max(0.0)) >= ring.radius
        })
    };
    // A very small ring does without the client, unless a task discusses it.
    let free = outside.then_some(beside).into_iter().chain([ring.center]).find(is_free);
    let at = free.or(Some(corner).filter(|corner| outside || spares_discs(corner)))?;
    let (dx, dy) = (server.x - at.x, server.y - at.y);
    let share = 1.0 - reach / dx.hypot(dy).max(reach);
    let class = match client.state {
        CommandState::Waiting => "sender",
        CommandState::Done => "sender done",
        CommandState::Failed => "sender failed",
        CommandState::Unknown => "sender unknown",
    };
    Some(html! {
        <svg {class} viewBox={view_box(ring)} aria-hidden="true">
            <g transform={format!("translate({} {})", px(at.x), px(at.y))}>
                <path d={format!("M0 0L{} {}", px(dx * share), px(dy * share))} />
                <rect x={px(-CLIENT_SIZE.x / 2.0).to_string()} y={px(-CLIENT_SIZE.y / 2.0).to_string()}
                    width={px(CLIENT_SIZE.x).to_string()} height={px(CLIENT_SIZE.y).to_string()} rx="12" />
                <text y="-4">{ text::client(client.state) }</text>
                <text class="sent" y="15">{ &client.command }</text>
            </g>
        </svg>
    })
}

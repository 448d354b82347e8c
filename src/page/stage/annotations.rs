//! Additions to the ring: highlights, and the hints for newcomers.

use super::ring::view_box;
use crate::page::common::browser::WebStorage;
use crate::page::common::message::Selection;
use crate::page::common::run_state::RunState;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Action, Server};
use raftglass_text::stage as text;
use raftglass_view::learn::prompt::{PromptedAction, Target};
use raftglass_view::learn::scene::Scene;
use raftglass_view::panels::network::partition::Groups;
use raftglass_view::stage::geometry::Ring;
use raftglass_view::stage::lines_between_servers::px;
use raftglass_view::stage::reason::PicturePart;
use yew::{Html, html};

#[derive(Default)]
pub struct Annotations {
    /// Whether the user has changed the run or selected something, and needs no hint.
    has_interacted: bool,
    /// The number of actions that the introduction has applied.
    introduced_actions: usize,
    has_reloaded: bool,
    /// The number of actions that were searched for a reload.
    searched_actions: usize,
    /// The name of the storage that has the disks, while the hint invites a reload.
    storage: Option<&'static str>,
    selected: Option<ServerId>,
}

impl Annotations {
    pub fn refresh(&mut self, run: &RunState) {
        let world = run.session.world();
        self.has_interacted |=
            *run.selection != Selection::Nothing || world.record().actions().len() > self.introduced_actions;
        self.selected = run.selection.server();
        let actions = world.record().actions();
        let searched = std::mem::replace(&mut self.searched_actions, actions.len());
        self.has_reloaded |=
            actions.iter_from(searched.min(actions.len())).any(|placed| placed.action == Action::ReloadAll);
        let has_value = world.servers().filter_map(Server::kv).any(|kv| kv.pairs().len() > 0);
        // A partition's line could run through the hint.
        let invites_reload =
            has_value && !self.has_reloaded && run.task.is_none() && Groups::of(world).is_whole();
        self.storage = run.session.disk_storage().filter(|_| invites_reload).map(WebStorage::name);
    }

    /// Brings back the hint, since none of the actions so far was the user's.
    pub fn end_introduction(&mut self, run: &RunState) {
        (self.has_interacted, self.introduced_actions) =
            (false, run.session.world().record().actions().len());
    }

    pub fn view(
        &self,
        ring: &Ring,
        scene: Option<&Scene>,
        prompted: Option<&PromptedAction>,
        pointed: Option<PicturePart>,
    ) -> Html {
        html! {
            <>
            if let Some(PicturePart::Server(server)) = pointed {
                { highlights([server].into_iter().collect(), None, self.selected, ring) }
            } else if let Some(scene) = scene {
                { highlights(scene.servers, prompted.map(|prompted| prompted.target), self.selected, ring) }
            }
            if let Some(storage) = self.storage.filter(|_| scene.is_none()) {
                <p class="first-hint">{ text::disk::reload_hint(storage) }</p>
            } else if scene.is_none() && !self.has_interacted {
                <p class="first-hint">{ text::HINT }</p>
            }
            </>
        }
    }
}

/// Renders a circle around each server that the text names, or that the reader is to act on. The `selected`
/// server has a circle already.
fn highlights(named: ServerSet, target: Option<Target>, selected: Option<ServerId>, ring: &Ring) -> Html {
    let (class, servers) = match target {
        Some(Target::Server(server)) => ("highlight target", [server].into_iter().collect()),
        Some(Target::Group(servers)) => ("highlight target", servers),
        Some(Target::Message(_)) => {
            return html! { <svg class="highlights targets-message" aria-hidden="true" /> };
        }
        Some(Target::Button) | None => ("highlight", named),
    };
    let circle = |server: ServerId| {
        let centre = ring.servers.get(server.position())?;
        Some(html! {
            <circle {class} data-highlight={server.to_string()} cx={px(centre.x).to_string()} cy={px(centre.y).to_string()}
                r={px(ring.highlight_radius()).to_string()} />
        })
    };
    html! {
        <svg class="highlights" viewBox={view_box(ring)} aria-hidden="true">
            if let Some(Target::Group(group)) = target {
                <path class="highlight guide" d={separating_line(group, ring)} />
            }
            <>{ for servers.iter().filter(|server| Some(*server) != selected).filter_map(circle) }</>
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

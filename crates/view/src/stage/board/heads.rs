//! The words in a row's head: the server's state or vote, and its term.

use super::{Layout, label};
use crate::common::server_names::Names;
use crate::common::shape::Shape;
use crate::common::views::{RoleView, ServerView};
use crate::learn::scene::Scene;
use crate::stage::server_shape::ServerShape;
use raftglass_raft::ServerId;
use raftglass_script::script::{Concept, Detail};
use raftglass_text as text;

pub struct Words {
    pub server: ServerId,
    /// The state or vote; may be empty.
    state: String,
    class: &'static str,
    /// Empty if terms are hidden.
    term: String,
}

impl Words {
    pub fn new(view: &ServerView, scene: &Scene, layout: &Layout) -> Words {
        // The disc also shows each state, so a word that would run into the cells is omitted.
        let room = layout.cells - layout.head - layout.radius;
        let fits = |(_, word): &(_, String)| layout.is_narrow || layout.ems(label::width(word) + 0.6) <= room;
        let (class, state) = states(view, scene).into_iter().find(fits).unwrap_or_default();
        let term = if scene.hides(Concept::Terms) { String::new() } else { text::term_badge(view.term) };
        Words { server: view.id, state, class, term }
    }

    pub fn draw(&self, layout: &Layout) -> Vec<Shape> {
        if layout.is_narrow {
            return vec![layout.label(
                "label",
                layout.cells,
                layout.words_of(self.server),
                self.in_one_line(),
            )];
        }
        let has_two_lines = layout.row >= layout.ems(2.3);
        let term = if has_two_lines || self.state.is_empty() { &self.term } else { "" };
        let x = layout.head + layout.radius + layout.ems(0.6);
        layout.stack(x, layout.middle_of(self.server), [(self.class, &self.state), ("label", term)])
    }

    pub fn in_one_line(&self) -> String {
        let words = [self.state.as_str(), &self.term];
        words.into_iter().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" · ")
    }
}

/// Returns the words that describe a server with their CSS classes, the most important one first.
fn states(view: &ServerView, scene: &Scene) -> Vec<(&'static str, String)> {
    let mut states = Vec::new();
    if view.standing != RoleView::Stopped {
        let shape = ServerShape { view, radius: 0, names: &Names::default(), is_row_head: true };
        let class = if view.outdated { "label warn" } else { "label" };
        states.extend(shape.states().map(|state| (class, state.to_string())));
    }
    let disk_faults = view.disk.iter().flat_map(|disk| disk.faults());
    states.extend(disk_faults.map(|fault| ("label warn", fault.to_owned())));
    match (view.standing, view.vote) {
        (RoleView::Leader | RoleView::Candidate { .. }, _) => {
            states.push(("label strong", view.role().to_string()))
        }
        (RoleView::Stopped, _) => states.push(("label", view.role().to_string())),
        (_, Some(candidate)) if scene.details.contains(&Detail::Votes) => {
            states.push(("label", text::stage::board::voted(candidate)));
        }
        _ => {}
    }
    states
}

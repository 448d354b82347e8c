//! The words in a row's head: the server's state or vote, and its term.

use super::Layout;
use super::label::{self, Phrase, TextLine};
use crate::common::server_names::Names;
use crate::common::shape::Shape;
use crate::common::views::{RoleView, ServerView};
use crate::learn::scene::Scene;
use crate::stage::server_shape::ServerShape;
use raftglass_script::script::{Concept, Detail};
use raftglass_text as text;

/// The width of a short head under its row, in ems.
const MIN_WIDTH_BELOW: f64 = 6.5;

/// Draws the words beside a server's disc.
pub fn beside(view: &ServerView, scene: &Scene, layout: &Layout) -> Vec<Shape> {
    // The disc also shows each state, so a word that would run into the cells is omitted.
    let room = layout.cells - layout.head - layout.radius;
    let state =
        states(view, scene).into_iter().find(|state| layout.ems(label::width(&state.text) + 0.6) <= room);
    let has_term = layout.has_two_lines() || state.is_none();
    let term = has_term.then(|| Phrase::new("label", term(view, scene)));
    let x = layout.head + layout.radius + layout.ems(0.6);
    layout.stack(x, layout.top_of(view.id), &[state, term].map(TextLine::from_iter))
}

/// Returns the words that begin the line under a narrow row.
pub fn below(view: &ServerView, scene: &Scene) -> Phrase {
    let state = states(view, scene).into_iter().next().map(|state| state.text);
    let words: Vec<String> =
        state.into_iter().chain([term(view, scene)]).filter(|word| !word.is_empty()).collect();
    Phrase { min_width: MIN_WIDTH_BELOW, ..Phrase::new("label", words.join(label::SEPARATOR)) }
}

/// Returns whether the head says "disconnected", which is its longest word.
pub fn says_disconnected(view: &ServerView, scene: &Scene) -> bool {
    states(view, scene).first().is_some_and(|state| state.text == text::DISCONNECTED.as_str())
}

fn term(view: &ServerView, scene: &Scene) -> String {
    if scene.hides(Concept::Terms) { String::new() } else { text::term_badge(view.term) }
}

/// Returns the words that describe a server, the most important one first.
fn states(view: &ServerView, scene: &Scene) -> Vec<Phrase> {
    let mut states = Vec::new();
    if view.standing != RoleView::Stopped {
        let connected = ServerView { cut_off: false, ..*view };
        let shape = ServerShape { view: &connected, radius: 0, names: &Names::default(), is_row_head: true };
        let class = if view.outdated { "label warn" } else { "label" };
        states.extend(shape.states().map(|state| Phrase::new(class, state)));
    }
    let disk_faults = view.disk.iter().flat_map(|disk| disk.faults());
    states.extend(disk_faults.map(|fault| Phrase::new("label warn", fault)));
    match (view.standing, view.vote) {
        (RoleView::Leader | RoleView::Candidate { .. }, _) => {
            states.push(Phrase::new("label strong", view.role()))
        }
        (RoleView::Stopped, _) => states.push(Phrase::new("label", view.role())),
        (_, Some(candidate)) if scene.details.contains(&Detail::Votes) => {
            states.push(Phrase::new("label", text::stage::board::voted(candidate)));
        }
        // The badge shows this too, so it never takes the place of a role or a vote.
        _ if !view.connected => states.push(Phrase::new("label", text::DISCONNECTED)),
        _ => {}
    }
    states
}

//! Scrolls a long page to the ring while a task plays, and to its text and buttons afterwards. A host page is never
//! scrolled. In a challenge the ring outranks the buttons: `card_focus.rs` scrolls to a new hint, and `stage/card.rs`
//! to the selection's card.

use super::card_focus::scroll_card_to;
use crate::page::common::dom::measure::viewport_bounds;
use crate::page::common::dom::query::find;
use crate::page::common::screen::Screen;
use raftglass_view::learn::challenge::ChallengeView;
use raftglass_view::learn::learning::Learning;
use web_sys::window;

/// The selector of the row with *Next* or *Hint*.
const BUTTONS: &str = ".lesson-go";
/// The selector of the reason why a challenge's goal can no longer be reached.
const OBSTACLE: &str = ".goals + div > .bad";

/// The part of a task that needs the reader's attention.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    Ring,
    /// The step that begins at this line of the script.
    Step(usize),
    /// A challenge that waits for the reader.
    Move,
    /// The result of a challenge.
    Result,
}

#[derive(Default)]
pub struct StepScrolling {
    shown: Option<Subject>,
    /// The `lower_edge` of the followed element when the task last waited for the reader.
    followed_edge: Option<i32>,
    /// The scroll position at which the task has opened, until the reader scrolls or opens a card.
    opening_position: Option<i32>,
}

impl StepScrolling {
    /// Scrolls if the rendered card has a new subject, or if the part that the reader needs has moved.
    pub fn apply(&mut self, learning: &Learning, is_playing: bool) {
        let subject = match (learning.challenge(), learning.shown_step()) {
            (Some(challenge), _) if challenge.score.is_some() || challenge.is_dead_end() => Subject::Result,
            (Some(_), _) if is_playing => Subject::Ring,
            (Some(_), _) => Subject::Move,
            (None, Some(step)) if step.between_steps => Subject::Ring,
            (None, Some(step)) => Subject::Step(step.line),
            (None, None) => return,
        };
        let before = self.shown.replace(subject);
        let is_new = before != Some(subject);
        let waits = !is_playing && matches!(subject, Subject::Step(_) | Subject::Move);
        let screen = Screen::current();
        // With the panels, the reader may have scrolled to one of them.
        if !(is_new || waits) || screen.panels.is_some() {
            return;
        }
        let is_untouched = self.opening_position == scroll_position() && !screen.has_card;
        let is_opening = before.is_none() || is_untouched;
        if is_new {
            let has_obstacle = learning.challenge().is_some_and(ChallengeView::has_obstacle);
            scroll_to_each(match subject {
                Subject::Step(_) if before.is_some() => &[".head", ".stage", BUTTONS, ".lesson-says > *"],
                // A pause shows why playing on is futile, and the way back.
                Subject::Move if before.is_some() && has_obstacle => &[BUTTONS, OBSTACLE],
                Subject::Move if before.is_some() => &[],
                Subject::Ring if before == Some(Subject::Move) => &[".stage"],
                Subject::Result => &[BUTTONS, ".closing-note", ".goals + div", ".lesson-says .verdict"],
                _ => &[".head", ".stage"],
            });
        }
        // A figure grows with its text.
        if waits && !screen.is_figure {
            match subject {
                Subject::Step(_) => self.follow(BUTTONS, &[BUTTONS, ".lesson-says > *", ".stage-card"]),
                // The logs get their height only after the first render.
                _ if is_opening => self.follow(".goals", &[".head", ".goals", ".stage"]),
                _ => {}
            }
        }
        self.opening_position = if is_opening { scroll_position() } else { None };
    }

    /// Scrolls to `parts` if the `followed` element has appeared or moved. Otherwise the page stays where the reader
    /// has scrolled it.
    fn follow(&mut self, followed: &str, parts: &[&str]) {
        let edge = lower_edge(followed);
        if std::mem::replace(&mut self.followed_edge, edge) != edge {
            scroll_to_each(parts);
        }
    }
}

/// Scrolls to a verdict's *Why* that the reader has opened or closed, and to the buttons that it has moved.
pub fn scroll_to_why() {
    scroll_to_each(&[BUTTONS, ".lesson-why"]);
}

/// Scrolls to the elements with these selectors. Each one takes precedence over those before it.
fn scroll_to_each(selectors: &[&str]) {
    selectors.iter().for_each(|selector| scroll_card_to(selector));
}

/// Returns the distance from the top of the page to the lower edge of an element, in CSS pixels.
fn lower_edge(selector: &str) -> Option<i32> {
    let [page, element] = [find("#app .page")?, find(selector)?].map(|element| viewport_bounds(&element));
    Some((element.y + element.height - page.y).round() as i32)
}

fn scroll_position() -> Option<i32> {
    Some(window()?.scroll_y().ok()?.round() as i32)
}

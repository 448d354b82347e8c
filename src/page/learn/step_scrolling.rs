//! Scrolls a long page to the ring while a task plays, and to its text afterwards. A host page is never scrolled.

use super::card_focus::scroll_card_to;
use crate::page::common::dom::query::find;
use raftglass_view::learn::learning::Learning;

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
}

impl StepScrolling {
    /// Scrolls if the rendered card has a new subject.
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
        // With the panels, the reader may have scrolled to one of them.
        if before == Some(subject) || find(".page.with-panels").is_some() {
            return;
        }
        // Each part takes precedence over those before it.
        let parts: &[&str] = match subject {
            Subject::Step(_) if before.is_some() => &[".head", ".stage", ".lesson-says", ".lesson-says > *"],
            Subject::Move if before.is_some() => &[],
            Subject::Ring if before == Some(Subject::Move) => &[".stage"],
            Subject::Result => &[".lesson-go", ".goals + div", ".lesson-says .verdict"],
            _ => &[".head", ".stage"],
        };
        parts.iter().for_each(|part| scroll_card_to(part));
    }
}

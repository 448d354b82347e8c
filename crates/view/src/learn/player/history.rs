//! The steps of a lesson that the reader can go back to.

use crate::learn::step::{StepContent, StepView};
use crate::timeline::Position;

/// The index of the line at which a script waits for the reader, or the number of lines at its end. It identifies
/// a step: several steps can share a moment of the run, and a card can stay while the run plays.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Pause(pub usize);

struct Step {
    pause: Pause,
    view: StepView,
    position: Position,
}

/// The lesson steps shown so far, for the card's *Back* button, which also moves the timeline back.
#[derive(Default)]
pub struct StepHistory {
    steps: Vec<Step>,
    /// The index of the revisited step; `None` while the script's current step is shown.
    shown: Option<usize>,
    /// Whether the timeline has chosen the revisited step, and not *Back* or *Next*.
    follows_timeline: bool,
}

impl StepHistory {
    /// Records the step at which the script waits, or updates it if it is the last one.
    pub fn record(&mut self, pause: Pause, view: StepView, position: &Position) {
        if view.content.is_step() || matches!(view.content, StepContent::End(_)) {
            self.steps.pop_if(|last| last.pause == pause);
            self.steps.push(Step { pause, view, position: position.clone() });
        }
    }

    /// Selects the step of the displayed moment `here`, which is on the script's path.
    pub fn follow(&mut self, here: &Position, is_past: bool) {
        if self.follows_timeline || self.revisited_position() != Some(here) {
            let latest = self.steps.iter().rposition(|step| step.position.leads_to(here)).unwrap_or(0);
            self.follows_timeline =
                is_past && self.steps.get(latest).is_some_and(|step| !step.view.content.is_final());
            self.shown = self.follows_timeline.then_some(latest);
        }
    }

    /// Returns the card of the revisited step.
    pub fn revisited_view(&self) -> Option<StepView> {
        self.revisited().map(|step| StepView { revisited: true, ..step.view.clone() })
    }

    pub fn revisited_position(&self) -> Option<&Position> {
        self.revisited().map(|step| &step.position)
    }

    /// Returns whether the reader has pressed *Back*, so that *Play* goes to the next step instead of replaying.
    pub fn has_gone_back(&self) -> bool {
        self.shown.is_some() && !self.follows_timeline
    }

    /// Keeps the revisited step on the card, even if a later one has the same position, and returns that position.
    pub fn pin(&mut self) -> Option<&Position> {
        self.follows_timeline = false;
        self.revisited_position()
    }

    /// Returns to the script's current step.
    pub fn end_revisit(&mut self) {
        self.shown = None;
    }

    fn revisited(&self) -> Option<&Step> {
        self.steps.get(self.shown?)
    }

    /// Returns the index of the step at which the script waits or, while it plays (`None`), of the next one.
    fn live_index(&self, live: Option<Pause>) -> usize {
        let is_last = self.steps.last().is_some_and(|last| Some(last.pause) == live);
        self.steps.len() - usize::from(is_last)
    }

    /// Returns the index of the step before the shown one.
    pub fn previous(&self, live: Option<Pause>) -> Option<usize> {
        self.shown.unwrap_or(self.live_index(live)).checked_sub(1)
    }

    /// Moves to the previous step, if there is one.
    pub fn back(&mut self, live: Option<Pause>) {
        self.shown = self.previous(live).or(self.shown);
    }

    /// Moves to the next step. Returns `false` unless a step is being revisited.
    pub fn forward(&mut self, live: Option<Pause>) -> bool {
        let Some(shown) = self.shown.take() else { return false };
        if shown + 1 < self.live_index(live) {
            self.shown = Some(shown + 1);
        }
        true
    }
}

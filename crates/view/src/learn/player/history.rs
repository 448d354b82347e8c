//! The steps of a lesson that the reader can go back to.

use super::position::Position;
use crate::learn::step::{StepContent, StepView};

/// The lesson steps shown so far, for the card's *Back* button, which also moves the timeline back.
#[derive(Default)]
pub struct StepHistory {
    /// Each step with its position in the run.
    steps: Vec<(StepView, Position)>,
    /// The index of the revisited step; `None` while the script's current step is shown.
    shown: Option<usize>,
    /// Whether the timeline has chosen the revisited step, and not *Back* or *Next*.
    follows_timeline: bool,
}

impl StepHistory {
    /// Records a step at the run's current position, replacing the last one if it has the same content.
    pub fn record(&mut self, view: Option<StepView>, position: &Position) {
        let is_kept = |view: &StepView| {
            !view.between_steps && (view.content.is_step() || matches!(view.content, StepContent::End(_)))
        };
        let Some(view) = view.filter(is_kept) else { return };
        self.steps.pop_if(|(last, _)| last.is_same_step(&view));
        self.steps.push((view, position.clone()));
    }

    /// Selects the step of the displayed moment `here`, which is on the script's path.
    pub fn follow(&mut self, here: &Position, is_past: bool) {
        if self.follows_timeline || self.revisited_position() != Some(here) {
            let latest = self.steps.iter().rposition(|(_, position)| position.leads_to(here)).unwrap_or(0);
            self.follows_timeline =
                is_past && self.steps.get(latest).is_some_and(|(view, _)| !view.content.is_final());
            self.shown = self.follows_timeline.then_some(latest);
        }
    }

    /// Returns the revisited step, or else the `live` one.
    pub fn view(&self, live: Option<StepView>) -> Option<StepView> {
        let has_previous = self.index(live.as_ref()) > 0;
        let view = self.revisited().map(|(view, _)| view.clone()).or(live)?;
        Some(StepView { has_previous, revisited: self.shown.is_some(), ..view })
    }

    pub fn revisited_position(&self) -> Option<&Position> {
        self.revisited().map(|(_, position)| position)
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

    fn revisited(&self) -> Option<&(StepView, Position)> {
        self.steps.get(self.shown?)
    }

    /// Returns the index of the shown step or, between two steps, of the next one.
    fn index(&self, live: Option<&StepView>) -> usize {
        let last = self.steps.last().zip(live);
        let is_last = last.is_some_and(|((last, _), live)| !live.between_steps && live.is_same_step(last));
        self.shown.unwrap_or(self.steps.len() - usize::from(is_last))
    }

    /// Moves to the previous step, if there is one.
    pub fn back(&mut self, live: Option<&StepView>) {
        if let Some(previous) = self.index(live).checked_sub(1) {
            self.shown = Some(previous);
        }
    }

    /// Moves to the next step. Returns `false` unless a step is being revisited.
    pub fn forward(&mut self, live: Option<&StepView>) -> bool {
        let Some(shown) = self.shown.take() else { return false };
        if shown + 1 < self.index(live) {
            self.shown = Some(shown + 1);
        }
        true
    }
}

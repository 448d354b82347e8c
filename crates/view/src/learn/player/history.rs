//! The steps of a lesson that the reader can go back to.

use crate::learn::step::{StepContent, StepView};
use raftglass_sim::{ReplayEnd, World};

/// The lesson steps shown so far, for the card's *Back* button, which also moves the timeline back.
#[derive(Default)]
pub struct StepHistory {
    /// Each step with its position in the run.
    steps: Vec<(StepView, ReplayEnd)>,
    /// The index of the revisited step; `None` while the script's current step is shown.
    shown: Option<usize>,
}

impl StepHistory {
    /// Records a step at the run's current position, replacing the last one if it has the same content.
    pub fn record(&mut self, view: Option<StepView>, world: &World) {
        let is_kept = |view: &StepView| {
            !view.between_steps && (view.content.is_step() || matches!(view.content, StepContent::End(_)))
        };
        let Some(view) = view.filter(is_kept) else { return };
        let end = ReplayEnd::Steps { events: world.events(), actions: world.record().actions().len() };
        self.steps.pop_if(|(last, _)| last.is_same_step(&view));
        self.steps.push((view, end));
    }

    /// Returns the revisited step, or else the `live` one.
    pub fn view(&self, live: Option<StepView>) -> Option<StepView> {
        let has_previous = self.index(live.as_ref()) > 0;
        let view = self.revisited().map(|(view, _)| view.clone()).or(live)?;
        Some(StepView { has_previous, revisited: self.shown.is_some(), ..view })
    }

    fn revisited(&self) -> Option<&(StepView, ReplayEnd)> {
        self.steps.get(self.shown?)
    }

    /// Returns the index of the shown step or, between two steps, of the next one.
    fn index(&self, live: Option<&StepView>) -> usize {
        let last = self.steps.last().zip(live);
        let is_last = last.is_some_and(|((last, _), live)| !live.between_steps && live.is_same_step(last));
        self.shown.unwrap_or(self.steps.len() - usize::from(is_last))
    }

    /// Moves to the previous step and returns its position, or `None` at the first step.
    pub fn back(&mut self, live: Option<&StepView>) -> Option<Option<ReplayEnd>> {
        self.shown = Some(self.index(live).checked_sub(1)?);
        Some(self.seek_target())
    }

    /// Moves to the next step and returns its position, or `None` unless a step is being
    /// revisited.
    pub fn forward(&mut self) -> Option<Option<ReplayEnd>> {
        self.shown = Some(self.shown? + 1);
        self.reach_present();
        Some(self.seek_target())
    }

    /// Ends revisiting if the last recorded step is shown, since that is the script's current step.
    pub fn reach_present(&mut self) {
        self.shown = self.shown.filter(|shown| shown + 1 < self.steps.len());
    }

    fn seek_target(&self) -> Option<ReplayEnd> {
        self.revisited().map(|(_, end)| *end)
    }
}

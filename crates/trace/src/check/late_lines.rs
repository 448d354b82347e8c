//! Checks a test whose lines were written late, as on a busy machine, in the order in which they were stamped.

use super::clock_steps;
use crate::model::{Judgement, Resolution, Test};
use raftglass_input::Pause;

impl Test {
    /// Checks the test with its events sorted by time. The result refers to the events of `self`.
    pub(super) async fn judge_in_time_order(&self, pause: &mut impl Pause) -> Judgement {
        let Resolution { tick, phase, .. } = self.ambiguity.resolution;
        // The events of one tick stay in line order.
        let mut order = Vec::from_iter(0..self.events.len());
        order.sort_by_key(|index| self.events[*index].end().saturating_sub(phase) / tick.max(1));
        let mut positions = vec![0; order.len()];
        for (position, index) in order.iter().enumerate() {
            positions[*index] = position;
        }

        let mut sorted = self.clone();
        sorted.events = order.iter().map(|index| self.events[*index].clone()).collect();
        reindex(&mut sorted.saved, &positions);
        reindex(&mut sorted.details, &positions);

        let mut judgement = sorted.judge_all_readings(clock_steps::final_step(self), pause).await;
        judgement.verdicts = positions.iter().map(|position| judgement.verdicts[*position].clone()).collect();
        judgement.first = judgement.first.map(|position| order[position]);
        judgement.old_term = judgement.old_term.map(|position| order[position]);
        judgement.doubt = judgement.doubt.map(|(position, fault)| (order[position], fault));
        judgement
    }
}

/// Replaces each event index in `items` with its new position, and sorts them again.
fn reindex<T>(items: &mut Vec<(usize, T)>, positions: &[usize]) {
    items.retain(|(index, _)| *index < positions.len());
    for (index, _) in items.iter_mut() {
        *index = positions[*index];
    }
    items.sort_by_key(|(position, _)| *position);
}

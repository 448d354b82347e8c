//! Progress through the goals of a script, such as `goal "S3 is the leader" when S3 leader`.

use super::condition::Condition;
use super::condition_eval::{RunStats, last_write};
use raftglass_sim::World;
use std::{mem, slice};

/// The goals of a script, which must be reached in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Goals {
    /// The stages of all goals, each with the zero-based line index of its goal.
    stages: Vec<(usize, Condition)>,
    passed_stages: usize,
    reached: usize,
    /// The ID of the last proposal before the previous goal was reached.
    last_ignored_write: u64,
    /// The number of actions that the run needs before any goal counts.
    min_actions: usize,
}

impl Goals {
    pub(super) fn add(&mut self, line: usize, when: &Condition, world: &World) {
        let stages = match when {
            Condition::Then(stages) => &stages[..],
            single => slice::from_ref(single),
        };
        self.stages.extend(stages.iter().map(|stage| (line, stage.clone())));
        self.last_ignored_write = last_write(world);
    }

    /// Counts no goal until the next action.
    pub(super) fn await_action(&mut self, world: &World) {
        self.min_actions = world.record().actions().len() + 1;
    }

    /// Advances past each consecutive stage that holds in `world`.
    pub(super) fn update(&mut self, world: &World, stats: &mut RunStats) {
        if world.record().actions().len() < self.min_actions {
            return;
        }
        while let Some((line, when)) = self.next() {
            // A `wait` of the solution must still see the write that has just reached a goal.
            let of_script = mem::replace(&mut stats.last_ignored_write, self.last_ignored_write);
            let holds = when.holds(world, stats);
            stats.last_ignored_write = of_script;
            if !holds {
                return;
            }
            self.passed_stages += 1;
            if self.next().is_none_or(|(next_line, _)| next_line != line) {
                self.reached += 1;
                self.last_ignored_write = last_write(world);
            }
        }
    }

    /// Returns the number of goals reached.
    pub(super) fn reached(&self) -> usize {
        self.reached
    }

    /// Returns the conditions of the unreached goals.
    pub(super) fn remaining(&self) -> impl Iterator<Item = &Condition> {
        self.stages[self.passed_stages..].iter().map(|(_, when)| when)
    }

    /// Returns the zero-based line index and condition of the first unreached goal, or `None` if all are
    /// reached.
    pub(super) fn next(&self) -> Option<(usize, &Condition)> {
        self.stages.get(self.passed_stages).map(|(line, when)| (*line, when))
    }
}

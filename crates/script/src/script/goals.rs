//! Progress through the goals of a script, such as `goal "S3 is the leader" when S3 leader`.

use super::condition::Condition;
use super::condition_eval::RunStats;
use raftglass_sim::World;

/// The goals of a script, which must be reached in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Goals {
    /// The condition of each goal, with its zero-based line index.
    all: Vec<(usize, Condition)>,
    reached: usize,
}

impl Goals {
    pub(super) fn add(&mut self, line: usize, when: &Condition) {
        self.all.push((line, when.clone()));
    }

    /// Advances past each consecutive goal that holds in `world`.
    pub(super) fn update(&mut self, world: &World, stats: &RunStats) {
        while self.next().is_some_and(|(_, when)| when.holds(world, stats)) {
            self.reached += 1;
        }
    }

    /// Returns the number of goals reached.
    pub(super) fn reached(&self) -> usize {
        self.reached
    }

    /// Returns the conditions of the unreached goals.
    pub(super) fn remaining(&self) -> impl Iterator<Item = &Condition> {
        self.all[self.reached..].iter().map(|(_, when)| when)
    }

    /// Returns the zero-based line index and condition of the first unreached goal, or `None` if all are
    /// reached.
    pub(super) fn next(&self) -> Option<(usize, &Condition)> {
        self.all.get(self.reached).map(|(line, when)| (*line, when))
    }
}

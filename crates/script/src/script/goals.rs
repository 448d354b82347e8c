//! What a run has to come to: `goal "S3 is the leader" when S3 leader`.

use super::condition::Condition;
use super::judge::Tally;
use raftglass_sim::World;

/// Goals, which are reached one after the other.
#[derive(Clone, Debug, Default)]
pub(super) struct Goals {
    /// Each with its line, from 0 on.
    all: Vec<(usize, Condition)>,
    reached: usize,
}

impl Goals {
    pub(super) fn add(&mut self, line: usize, when: &Condition) {
        self.all.push((line, when.clone()));
    }

    /// Something has happened.
    pub(super) fn see(&mut self, world: &World, tally: &Tally) {
        while self.next().is_some_and(|(_, when)| when.holds(world, tally)) {
            self.reached += 1;
        }
    }

    /// How many have been reached.
    pub(super) fn reached(&self) -> usize {
        self.reached
    }

    /// The first that has not, with its line.
    pub(super) fn next(&self) -> Option<(usize, &Condition)> {
        self.all.get(self.reached).map(|(line, when)| (*line, when))
    }
}

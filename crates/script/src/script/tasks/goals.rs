//! Progress through the goals of a script, such as `goal "S3 is the leader" when S3 leader`.

use crate::script::execution::cluster_conditions::WriteScope;
use crate::script::execution::condition_eval::RunStats;
use crate::script::syntax::condition::{Condition, WriteState};
use raftglass_sim::World;
use std::{mem, slice};

/// The goals of a script. They must be reached in order, unless it has the line `any-order`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Goals {
    goals: Vec<Goal>,
    /// The index of the first unreached goal.
    first_open: usize,
    reached: usize,
    pub(crate) is_any_order: bool,
    /// The number of actions that the run needs before any goal counts.
    min_actions: usize,
}

/// The progress through the stages of one goal.
#[derive(Clone, Debug)]
pub(crate) struct Goal {
    /// The zero-based index of its line.
    line: usize,
    stages: Vec<Condition>,
    passed_stages: usize,
    scope: WriteScope,
}

impl Goal {
    pub(crate) fn new(line: usize, when: &Condition, world: &World) -> Goal {
        Goal { line, stages: when.stages().to_vec(), passed_stages: 0, scope: WriteScope::after(world) }
    }

    pub(crate) fn is_reached(&self) -> bool {
        self.passed_stages == self.stages.len()
    }

    /// Advances past each consecutive stage that holds. With `tracks_blocked`, a stage with `write blocked` restricts
    /// the later `write commits` to the writes that were blocked.
    pub(crate) fn update(&mut self, world: &World, stats: &mut RunStats, tracks_blocked: bool) {
        // The script's own scope stays, because a `wait` must still see the write that has just reached a goal.
        mem::swap(&mut stats.writes, &mut self.scope);
        let first = if tracks_blocked { 0 } else { self.passed_stages };
        for (index, stage) in self.stages.iter().enumerate().skip(first) {
            // A passed stage is still watched, because the reader may block another write and rescue that one.
            if tracks_blocked
                && stage.parts().contains(&Condition::Write(WriteState::Blocked, true))
                && stage.holds(world, stats)
            {
                stats.writes.note_blocked(world);
                self.passed_stages = self.passed_stages.max(index + 1);
            } else if index == self.passed_stages {
                if !stage.holds(world, stats) {
                    break;
                }
                self.passed_stages += 1;
            }
        }
        mem::swap(&mut stats.writes, &mut self.scope);
    }
}

impl Goals {
    pub(crate) fn add(&mut self, line: usize, when: &Condition, world: &World) {
        self.goals.push(Goal::new(line, when, world));
        self.ignore_past_writes(world);
    }

    /// Makes the first unreached goal ignore the writes so far.
    fn ignore_past_writes(&mut self, world: &World) {
        if let Some(goal) = self.goals.get_mut(self.first_open) {
            goal.scope = WriteScope::after(world);
        }
    }

    /// Counts no goal until the next action.
    pub(crate) fn await_action(&mut self, world: &World) {
        self.min_actions = world.record().actions().len() + 1;
    }

    pub(crate) fn awaits_action(&self, world: &World) -> bool {
        world.record().actions().len() < self.min_actions
    }

    pub(crate) fn update(&mut self, world: &World, stats: &mut RunStats) {
        if self.awaits_action(world) {
            return;
        }
        if self.is_any_order {
            for goal in self.goals.iter_mut().filter(|goal| !goal.is_reached()) {
                goal.update(world, stats, true);
                self.reached += usize::from(goal.is_reached());
            }
            self.first_open = self.goals.iter().take_while(|goal| goal.is_reached()).count();
            return;
        }
        while let Some(goal) = self.goals.get_mut(self.first_open) {
            goal.update(world, stats, false);
            if !goal.is_reached() {
                return;
            }
            self.reached += 1;
            self.first_open += 1;
            self.ignore_past_writes(world);
        }
    }

    /// Returns the number of goals reached.
    pub(crate) fn reached(&self) -> usize {
        self.reached
    }

    /// Returns for each goal whether it is reached.
    pub(crate) fn ticks(&self) -> Vec<bool> {
        self.goals.iter().map(Goal::is_reached).collect()
    }

    /// Returns the stages that the unreached goals still need.
    pub(crate) fn remaining(&self) -> impl Iterator<Item = &Condition> {
        self.goals[self.first_open..].iter().flat_map(|goal| &goal.stages[goal.passed_stages..])
    }

    /// Returns the zero-based line index and the next stage of the first unreached goal, or `None` if all are
    /// reached.
    pub(crate) fn next(&self) -> Option<(usize, &Condition)> {
        let goal = self.goals.get(self.first_open)?;
        Some((goal.line, goal.stages.get(goal.passed_stages)?))
    }
}

impl Condition {
    /// Returns the conditions that `then` joins, or this one.
    pub(crate) fn stages(&self) -> &[Condition] {
        match self {
            Condition::Then(stages) => stages,
            single => slice::from_ref(single),
        }
    }

    /// Returns the conditions that `and` joins, or this one.
    pub(crate) fn parts(&self) -> &[Condition] {
        match self {
            Condition::And(parts) => parts,
            single => slice::from_ref(single),
        }
    }
}

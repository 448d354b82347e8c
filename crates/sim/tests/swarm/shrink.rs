//! From a run that fails to a small one that fails in the same way.

use super::plan::Plan;
use super::run::{self, Failure};
use raftglass_script::search::{Shrinker, Trial};
use raftglass_sim::{Micros, Place, Record};

/// A small run that fails.
pub struct Shrunk {
    /// All of it, which replays.
    pub record: Record,
    /// How many of its actions are trouble, and how many were before.
    pub trouble: usize,
    pub before: usize,
    /// Where it fails: when, and after how many events.
    pub end: Place,
}

/// Shrinks the run of a plan that fails in this way.
pub fn shrink(plan: &Plan, wanted: Failure) -> Shrunk {
    let mut plan = plan.clone();
    let first = run::run(&plan);
    let mut trial = Trial::as_done(&first.world);
    match wanted {
        // It may come when the trouble is over: then what makes a majority well is part of it.
        Failure::Broken(invariant) => {
            (plan.wanted, plan.recovers) = (Some(invariant), false);
            trial.until = plan.until.max(first.world.now());
        }
        Failure::Silent | Failure::Stuck => {
            trial.actions.truncate(first.trouble);
            trial.until = plan.until;
        }
    }
    let before = trial.actions.len();
    let (mut record, mut end) = (first.world.record().clone(), Place::of(&first.world));
    let mut shrinker = Shrinker::new(trial);
    let mut breaks = |trial: &Trial| {
        let plan = Plan { setup: trial.setup.clone(), until: trial.until, ..plan.clone() };
        let outcome = run::run_again(&plan, &trial.actions);
        if outcome.failure != Some(wanted) {
            return None;
        }
        (record, end) = (outcome.world.record().clone(), Place::of(&outcome.world));
        // Actions as they were really placed, without those that were not possible.
        let actions = record.actions().iter().take(outcome.trouble).cloned().collect();
        // Nothing after the failure matters.
        let until = match wanted {
            Failure::Broken(_) => outcome.world.now().max(Micros(1)),
            Failure::Silent | Failure::Stuck => plan.until,
        };
        Some(Trial { setup: plan.setup, actions, until })
    };
    while shrinker.advance(&mut breaks) {}
    Shrunk { record, trouble: shrinker.smallest().actions.len(), before, end }
}

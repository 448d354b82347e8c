//! Shrinking of a failing run to a small one with the same failure.

use super::plan::Plan;
use super::run::{self, Failure};
use raftglass_script::search::{Shrinker, Trial};
use raftglass_sim::{Micros, Place, Record};

/// A failing run after shrinking.
pub struct Shrunk {
    /// The complete, replayable record.
    pub record: Record,
    /// Number of fault-phase actions after shrinking.
    pub fault_actions: usize,
    /// Number of fault-phase actions before shrinking.
    pub original_actions: usize,
    /// Position at which the run fails.
    pub end: Place,
}

/// Shrinks the run of `plan`, which must fail with `wanted`.
pub fn shrink(plan: &Plan, wanted: Failure) -> Shrunk {
    let mut plan = plan.clone();
    let first = run::run(&plan);
    let mut trial = Trial::from_world(&first.world);
    match wanted {
        // The violation may occur during recovery, so the recovery actions are included.
        Failure::Broken(invariant) => {
            (plan.wanted, plan.recovers) = (Some(invariant), false);
            trial.until = plan.until.max(first.world.now());
        }
        Failure::Silent | Failure::Stuck => {
            trial.actions.truncate(first.fault_actions);
            trial.until = plan.until;
        }
    }
    let original_actions = trial.actions.len();
    let (mut record, mut end) = (first.world.record().clone(), Place::of(&first.world));
    let mut shrinker = Shrinker::new(trial);
    let mut reproduces = |trial: &Trial| {
        let plan = Plan { setup: trial.setup.clone(), until: trial.until, ..plan.clone() };
        let outcome = run::run_again(&plan, &trial.actions);
        if outcome.failure != Some(wanted) {
            return None;
        }
        (record, end) = (outcome.world.record().clone(), Place::of(&outcome.world));
        // Use the actual positions of the actions, and omit the rejected ones.
        let actions = record.actions().iter().take(outcome.fault_actions).cloned().collect();
        // Nothing after the failure matters.
        let until = match wanted {
            Failure::Broken(_) => outcome.world.now().max(Micros(1)),
            Failure::Silent | Failure::Stuck => plan.until,
        };
        Some(Trial { setup: plan.setup, actions, until })
    };
    while shrinker.advance(&mut reproduces) {}
    Shrunk { record, fault_actions: shrinker.smallest().actions.len(), original_actions, end }
}

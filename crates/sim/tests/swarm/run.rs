//! Execution of one swarm run: a fault phase, then a recovery phase.

use super::observer::Observer;
use super::plan::{FaultModel, Plan};
use super::recovery;
use raftglass_script::search::Trial;
use raftglass_sim::{Invariant, Micros, Placed, World};

/// Reason why a swarm run failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Failure {
    /// An invariant was violated.
    Broken(Invariant),
    /// Servers applied different entries or the client history is not linearizable, but no violation was
    /// reported.
    Silent,
    /// The healed majority committed no new entry.
    Stuck,
}

/// Result of one swarm run.
pub struct Outcome {
    pub world: World,
    pub observer: Observer,
    pub failure: Option<Failure>,
    /// Number of actions in the fault phase. The rest of the record belongs to the recovery phase.
    pub fault_actions: usize,
    /// Virtual time that the healed majority took to apply a new entry.
    pub recovery: Micros,
}

/// Runs a plan with its random faults.
pub fn run(plan: &Plan) -> Outcome {
    run_with(plan, None)
}

/// Runs a plan with `actions` instead of its random faults. Each action is applied at its recorded position
/// if the run still has it; rejected actions are skipped.
pub fn run_again(plan: &Plan, actions: &[Placed]) -> Outcome {
    run_with(plan, Some(actions))
}

fn run_with(plan: &Plan, actions: Option<&[Placed]>) -> Outcome {
    let mut world = World::new(plan.setup.clone()).expect("a setup within its bounds");
    let mut observer = Observer::default();
    observer.observe(&world);
    match actions {
        None => inject_faults(plan, &mut world, &mut observer),
        Some(actions) => replay_faults(plan, actions, &mut world, &mut observer),
    }
    let fault_actions = world.record().actions().len();
    let mut failure = find_failure(plan, &world, &observer);
    let mut recovery = Micros::ZERO;
    if failure.is_none() && plan.recovers && plan.kind == FaultModel::Tolerated {
        match recovery::recover(plan, &mut world, &mut observer) {
            Ok(time) => recovery = time,
            Err(recovery::Stuck) => failure = Some(Failure::Stuck),
        }
        // A safety failure takes precedence over a lack of progress.
        failure = find_failure(plan, &world, &observer).or(failure);
    }
    Outcome { world, observer, failure, fault_actions, recovery }
}

fn inject_faults(plan: &Plan, world: &mut World, observer: &mut Observer) {
    let mut chaos = plan.chaos();
    if !plan.repairs {
        chaos = chaos.without_remedies();
    }
    while world.now() < plan.until && should_continue(plan, world) {
        let next = world.now().plus(Micros::from_millis(50));
        chaos.run(world, next.min(plan.until), |world| observer.observe(world));
    }
}

fn replay_faults(plan: &Plan, actions: &[Placed], world: &mut World, observer: &mut Observer) {
    let trial = Trial { setup: plan.setup.clone(), actions: actions.to_vec(), until: plan.until };
    trial.play(world, |world| {
        observer.observe(world);
        should_continue(plan, world)
    });
}

/// Returns whether the fault phase continues. With disks that lose writes, violations do not end it.
fn should_continue(plan: &Plan, world: &World) -> bool {
    plan.kind == FaultModel::Lying || plan.terminating_violation(world).is_none()
}

fn find_failure(plan: &Plan, world: &World, observer: &Observer) -> Option<Failure> {
    if let Some(invariant) = plan.terminating_violation(world).filter(|_| plan.kind == FaultModel::Tolerated)
    {
        return Some(Failure::Broken(invariant));
    }
    let silent = world.violations().is_empty() && (observer.disagreement || !observer.linearizable());
    silent.then_some(Failure::Silent)
}

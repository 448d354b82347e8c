//! Fault injection at preset intensities, for interactive runs. Injects only faults that Raft tolerates, at
//! virtual times that are independent of how the caller advances the clock.

use super::{Chaos, Fault};
use crate::action::Action;
use crate::time::{Micros, Span};
use crate::world::World;
use raftglass_raft::ServerSet;

/// Intensity of random fault injection.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Dose {
    /// Faults of single messages, link latencies and timers. About two faults or repairs per virtual second.
    Mild,
    /// The faults of `Mild`, plus early timeouts, crashes, pauses, disconnections, cut links and slow disks.
    /// About five faults or repairs per virtual second.
    Rough,
    /// All faults that Raft tolerates, except changes of timing or network settings and restarts of the whole
    /// cluster. About twelve faults or repairs per virtual second.
    Wild,
}

const MILD_FAULTS: &[Fault] = &[Fault::Drop, Fault::Duplicate, Fault::Hold, Fault::SlowLink, Fault::SetTimer];

const ROUGH_FAULTS: &[Fault] = &[
    Fault::Drop,
    Fault::Duplicate,
    Fault::Hold,
    Fault::SlowLink,
    Fault::SetTimer,
    Fault::Timeout,
    Fault::Crash,
    Fault::Reload,
    Fault::Disconnect,
    Fault::Cut,
    Fault::Pause,
    Fault::SlowDisk,
];

impl Dose {
    /// All intensities of fault injection, in ascending order.
    pub const ALL: [Dose; 3] = [Dose::Mild, Dose::Rough, Dose::Wild];

    /// Returns the kinds of fault injected at this intensity. Changes of settings and restarts of the whole
    /// cluster are never included; they are left to the user.
    #[must_use]
    pub fn faults(self) -> Vec<Fault> {
        match self {
            Dose::Mild => MILD_FAULTS.to_vec(),
            Dose::Rough => ROUGH_FAULTS.to_vec(),
            Dose::Wild => {
                let excluded = [Fault::Turn, Fault::ReloadAll];
                Fault::TOLERATED.iter().filter(|fault| !excluded.contains(fault)).copied().collect()
            }
        }
    }

    /// Returns the range of the delay between two faults or repairs.
    fn interval(self) -> Span {
        match self {
            Dose::Mild => Span::millis(0, 1_000),
            Dose::Rough => Span::millis(0, 400),
            Dose::Wild => Span::millis(0, 160),
        }
    }
}

/// Seeded source of random faults and repairs for a simulated cluster that the caller advances.
#[derive(Clone, Debug)]
pub struct FaultInjector {
    seed: u64,
    dose: Dose,
    chaos: Chaos,
    due: Micros,
}

/// Maximum number of attempts to generate one random fault or repair. Many attempts find no target, for
/// example when no message is in flight or nothing needs repair.
const MAX_DRAWS: usize = 12;

impl FaultInjector {
    /// Creates an injector that starts at the virtual time `now`. The same arguments produce the same actions
    /// in the same simulated cluster.
    #[must_use]
    pub fn new(seed: u64, dose: Dose, now: Micros) -> FaultInjector {
        let chaos = Chaos::with(seed, &dose.faults(), ServerSet::EMPTY).without_clients(dose.interval());
        let mut injector = FaultInjector { seed, dose, chaos, due: now };
        injector.schedule_next();
        injector
    }

    /// Returns the seed of the injector.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Returns the intensity of the fault injection.
    #[must_use]
    pub fn dose(&self) -> Dose {
        self.dose
    }

    /// Returns the virtual time of the next fault or repair. Advance the simulated cluster exactly to this
    /// time before calling [`FaultInjector::action`].
    #[must_use]
    pub fn due(&self) -> Micros {
        self.due
    }

    /// Returns the random fault or repair that is due, and schedules the next one. Returns `None` if several
    /// draws find no target in `world`. [`World::act`] may still reject the action.
    pub fn action(&mut self, world: &World) -> Option<Action> {
        let action = (0..MAX_DRAWS).find_map(|_| self.chaos.action(world));
        self.schedule_next();
        action
    }

    fn schedule_next(&mut self) {
        self.due = self.due.plus(self.chaos.next_delay());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chaos::healing_actions;
    use crate::{Place, Server, Setup};
    use raftglass_raft::Role;
    use std::collections::BTreeSet;
    use std::mem::discriminant;

    /// Runs two seconds with faults, advancing in steps of `frame`, then heals the cluster and runs two more
    /// seconds.
    fn run(seed: u64, dose: Dose, frame: Micros) -> World {
        let mut world = World::new(Setup::new(3, 5)).expect("the setup is valid");
        world.advance_to(Micros::from_millis(500));
        let mut injector = FaultInjector::new(seed, dose, world.now());
        let end = Micros::from_millis(2_500);
        while world.now() < end {
            let until = world.now().plus(frame).min(end);
            while injector.due() <= until {
                world.advance_to(injector.due());
                if let Some(action) = injector.action(&world) {
                    let _ = world.act(action);
                }
            }
            world.advance_to(until);
        }
        for action in healing_actions(&world) {
            world.act(action).expect("every healing action is accepted");
        }
        assert_eq!(healing_actions(&world), []);
        world.advance_to(Micros::from_millis(4_500));
        world
    }

    #[test]
    fn faults_depend_on_seed_not_step_size_and_are_replayable() {
        for dose in Dose::ALL {
            let world = run(7, dose, Micros(16_667));
            let other = run(7, dose, Micros(311_000));
            assert_eq!(world.digest(), other.digest(), "{dose:?}");
            assert_ne!(world.digest(), run(8, dose, Micros(16_667)).digest(), "{dose:?}: another seed");
            let replayed = world.record().replay(Place::of(&world)).expect("a record replays");
            assert_eq!(replayed.digest(), world.digest(), "{dose:?}");
        }
    }

    #[test]
    fn higher_dose_injects_more_faults_without_violations() {
        let count_actions = |dose: Dose| {
            let worlds: Vec<World> = (1..=6).map(|seed| run(seed, dose, Micros(100_000))).collect();
            assert!(worlds.iter().all(|world| world.violations().is_empty()), "{dose:?}");
            let actions = worlds.iter().flat_map(|world| world.record().actions().iter());
            let kinds: BTreeSet<String> =
                actions.map(|placed| format!("{:?}", discriminant(&placed.action))).collect();
            let count: usize = worlds.iter().map(|world| world.record().actions().len()).sum();
            (count, kinds.len())
        };
        let doses = Dose::ALL.map(count_actions);
        assert!(doses.is_sorted_by(|less, more| less.0 < more.0 && less.1 < more.1), "{doses:?}");
    }

    #[test]
    fn healing_leaves_a_cluster_that_elects_a_leader() {
        for seed in 1..=6 {
            let world = run(seed, Dose::Wild, Micros(50_000));
            let is_leader =
                |server: &Server| server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
            assert!(world.servers().any(is_leader), "seed {seed}");
            assert!(
                world.servers().all(|server| server.raft().is_some()),
                "seed {seed}: a server is stopped"
            );
        }
    }
}

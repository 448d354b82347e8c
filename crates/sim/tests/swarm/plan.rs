//! The parameters of a swarm run, derived from its seed.

use raftglass_raft::{Rules, ServerId, ServerSet};
use raftglass_sim::chaos::{self, Chaos, Fault};
use raftglass_sim::{ClientSettings, Generator, Invariant, Micros, Setup, Violation, World};

/// The set of faults that a run may include.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FaultModel {
    /// Only faults that Raft tolerates.
    Tolerated,
    /// Also disks that lose durable writes or are wiped.
    Lying,
}

/// Parameters of one swarm run.
#[derive(Clone, Debug)]
pub struct Plan {
    pub kind: FaultModel,
    pub seed: u64,
    pub setup: Setup,
    pub faults: Vec<Fault>,
    /// Whether faults are repaired at random during the fault phase.
    pub repairs: bool,
    /// Whether the run continues after the fault phase until a new entry is committed.
    pub recovers: bool,
    /// Whether a majority is healed after the fault phase. `false` only in a test of the swarm itself.
    pub heals: bool,
    /// Invariant whose violation ends the run. If `None`, any violation does.
    pub wanted: Option<Invariant>,
    /// Virtual time at which the fault phase ends.
    pub until: Micros,
}

impl Plan {
    pub fn of(kind: FaultModel, seed: u64) -> Plan {
        let mut rng = Generator::new(seed, b"swarm", 0);
        let servers = [3, 3, 3, 5, 5, 5, 2, 4, 7, 9][rng.below(10) as usize];
        let clients = ClientSettings {
            count: 3,
            per_second: 60,
            patience: Micros::from_millis(100 + rng.below(200)),
            ..ClientSettings::default()
        };
        let mut faults: Vec<Fault> = Fault::TOLERATED.iter().copied().filter(|_| rng.below(2) == 0).collect();
        if kind == FaultModel::Lying {
            faults.retain(|_| rng.below(2) == 0);
            faults.extend([Fault::Crash, Fault::Reload, Fault::Partition, Fault::Lie]);
            faults.extend((rng.below(2) == 0).then_some(Fault::Wipe));
            faults.sort();
            faults.dedup();
        }
        Plan {
            kind,
            seed,
            setup: Setup { servers, clients, ..chaos::setup(seed) },
            faults,
            repairs: true,
            recovers: true,
            heals: true,
            wanted: None,
            until: Micros::from_millis(2000),
        }
    }

    /// Returns this plan with other rules, and optionally an invariant that is expected to be violated.
    pub fn with_rules(self, rules: Rules, wanted: Option<Invariant>) -> Plan {
        Plan { setup: Setup { rules, ..self.setup }, wanted, recovers: wanted.is_none(), ..self }
    }

    /// Returns the violated invariant that ends the run, if any.
    pub fn terminating_violation(&self, world: &World) -> Option<Invariant> {
        let ends = |violation: &&Violation| self.wanted.is_none_or(|wanted| violation.invariant == wanted);
        world.violations().iter().find(ends).map(|violation| violation.invariant)
    }

    /// Returns the fault generator for this plan.
    pub fn chaos(&self) -> Chaos {
        let unreliable_disks = match self.kind {
            FaultModel::Tolerated => ServerSet::EMPTY,
            FaultModel::Lying => ServerSet::up_to(self.setup.servers),
        };
        Chaos::with(self.seed, &self.faults, unreliable_disks)
    }

    /// Returns the servers to heal (at least a majority), and the generator that chose them. The choice
    /// depends only on the seed and the cluster size, so it also works for shrunk runs.
    pub fn healthy(&self) -> (ServerSet, Generator) {
        let mut rng = Generator::new(self.seed, b"swarm well", 0);
        let mut healthy: Vec<ServerId> = ServerSet::up_to(self.setup.servers).iter().collect();
        let majority = healthy.len() / 2 + 1;
        let wanted = majority + rng.below((healthy.len() - majority) as u64 + 1) as usize;
        while healthy.len() > wanted {
            healthy.remove(rng.below(healthy.len() as u64) as usize);
        }
        (healthy.into_iter().collect(), rng)
    }
}

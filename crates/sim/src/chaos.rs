//! Seeded fault injection: random setups, and random faults, repairs and client requests.
//!
//! Faults are either tolerated by Raft ([`Fault::TOLERATED`]) or outside its fault model
//! ([`Fault::NOT_TOLERATED`]: disks that lose durable writes or are wiped). By default, only tolerated faults
//! are injected.

mod fault;
mod healing;
mod injector;

pub use fault::Fault;
pub use healing::{heal, healing_actions};
pub use injector::{Dose, FaultInjector};

use super::action::Action;
use super::random::Generator;
use super::server::Server;
use super::setup::{DialValue, Dials, Setup};
use super::time::{Micros, Span};
use super::world::World;
use raftglass_raft::{Backtracking, Options, Role, Rules, ServerId, ServerSet};

/// Returns a random setup derived from `seed`: 1 to 9 servers, up to 20% message loss and duplication, and
/// random latencies and Raft options.
#[must_use]
pub fn setup(seed: u64) -> Setup {
    let mut rng = Generator::new(seed, b"chaos setup", 0);
    // At most 9, so the cast is lossless.
    let servers = 1 + rng.below(u64::from(Setup::MAX_SERVERS)) as u8;
    let noop_on_election = rng.below(4) > 0;
    let backtracking = if rng.below(4) > 0 { Backtracking::ByTerm } else { Backtracking::OneByOne };
    let loss_ppm = random_loss_ppm(&mut rng);
    let dials = Dials {
        latency: random_span(&mut rng, 40),
        disk: random_span(&mut rng, 20),
        loss_ppm,
        duplicate_ppm: random_duplication_ppm(&mut rng),
        ..Dials::default()
    };
    let check_quorum = rng.below(3) == 0;
    // Pre-vote needs check-quorum: otherwise a leader that receives no messages would block all elections.
    let pre_vote = check_quorum && rng.below(2) == 0;
    let max_uncommitted_entries = if rng.below(4) == 0 { 8 } else { 0 };
    let options = Options {
        noop_on_election,
        backtracking,
        pre_vote,
        check_quorum,
        max_uncommitted_entries,
        ..Options::default()
    };
    Setup { servers, options, rules: Rules::default(), dials, ..Setup::new(seed, servers) }
}

fn random_loss_ppm(rng: &mut Generator) -> u32 {
    *pick(&[0, 0, 10_000, 100_000, 200_000], rng).unwrap_or(&0)
}

fn random_duplication_ppm(rng: &mut Generator) -> u32 {
    *pick(&[0, 0, 10_000, 200_000], rng).unwrap_or(&0)
}

/// Returns a random range within 0 to `max_millis` milliseconds.
fn random_span(rng: &mut Generator, max_millis: u64) -> Span {
    let (one, other) = (rng.below(max_millis + 1), rng.below(max_millis + 1));
    Span::millis(one.min(other), one.max(other))
}

/// Seeded generator of random faults, repairs and client requests. The seed determines their rate and
/// relative frequencies.
#[derive(Clone, Debug)]
pub struct Chaos {
    rng: Generator,
    /// Range of the virtual time between two generated actions.
    interval: Span,
    /// Kinds of action to generate, each with its relative probability.
    weights: Vec<(ActionKind, u64)>,
    /// Servers whose disks may lose durable writes or be wiped.
    unreliable_disks: ServerSet,
    command_count: u64,
}

/// Kind of action that [`Chaos`] generates.
#[derive(Clone, Copy, Debug)]
enum ActionKind {
    Propose,
    Read,
    Fault(Fault),
    Repair(Fault),
}

impl Chaos {
    /// Creates a generator of all faults that Raft tolerates. The same seed produces the same actions in the
    /// same simulated cluster.
    #[must_use]
    pub fn new(seed: u64) -> Chaos {
        Chaos::with(seed, Fault::TOLERATED, ServerSet::EMPTY)
    }

    /// Creates a generator limited to `faults`, each at a rate derived from `seed`. Faults that Raft does not
    /// tolerate affect only the servers in `unreliable_disks`.
    #[must_use]
    pub fn with(seed: u64, faults: &[Fault], unreliable_disks: ServerSet) -> Chaos {
        let mut rng = Generator::new(seed, b"chaos", 0);
        let max_millis = *pick(&[10, 100, 100, 400], &mut rng).unwrap_or(&100);
        let mut weights = Vec::new();
        let mut add = |kind, mean: u64| weights.push((kind, 1 + mean * rng.below(9)));
        add(ActionKind::Propose, 60);
        add(ActionKind::Read, 6);
        for fault in faults {
            let (fault_weight, repair_weight) = fault.weights();
            add(ActionKind::Fault(*fault), fault_weight);
            add(ActionKind::Repair(*fault), repair_weight);
        }
        Chaos { rng, interval: Span::millis(0, max_millis), weights, unreliable_disks, command_count: 0 }
    }

    /// Disables repairs, so that injected faults persist.
    #[must_use]
    pub fn without_remedies(mut self) -> Chaos {
        self.weights.retain(|(kind, _)| !matches!(kind, ActionKind::Repair(_)));
        self
    }

    /// Disables client commands and reads, and sets the range of the delay between two actions to `pace`.
    #[must_use]
    pub fn without_clients(mut self, pace: Span) -> Chaos {
        self.weights.retain(|(kind, _)| !matches!(kind, ActionKind::Propose | ActionKind::Read));
        self.interval = pace;
        self
    }

    /// Returns a random delay until the next generated action.
    fn next_delay(&mut self) -> Micros {
        self.rng.within(self.interval)
    }

    /// Advances `world` to the virtual time `until` while applying random actions. Calls `watch` after each
    /// event and each accepted action.
    pub fn run(&mut self, world: &mut World, until: Micros, mut watch: impl FnMut(&World)) {
        while world.now() < until {
            let next = world.now().plus(self.next_delay());
            run_until(world, next.min(until), &mut watch);
            if let Some(action) = self.action(world)
                && world.act(action).is_ok()
            {
                watch(world);
            }
        }
    }

    /// Returns a random action for the current state of `world`, or `None` if the chosen kind of action has
    /// no target. [`World::act`] may still reject the action.
    pub fn action(&mut self, world: &World) -> Option<Action> {
        match self.pick_kind()? {
            ActionKind::Propose => {
                Some(Action::Propose { server: self.pick_leader(world)?, command: self.random_command() })
            }
            ActionKind::Read => {
                Some(Action::Read { server: self.pick_leader(world)?, key: self.random_key().to_owned() })
            }
            ActionKind::Fault(fault) => self.random_fault(fault, world),
            ActionKind::Repair(fault) => self.random_repair(fault, world),
        }
    }

    fn pick_kind(&mut self) -> Option<ActionKind> {
        let mut remaining = self.rng.below(self.weights.iter().map(|(_, weight)| weight).sum());
        let chosen = self.weights.iter().find(|(_, weight)| {
            let selected = remaining < *weight;
            remaining = remaining.saturating_sub(*weight);
            selected
        });
        chosen.map(|(kind, _)| *kind)
    }

    fn random_key(&mut self) -> &'static str {
        pick(&["x", "y", "z"], &mut self.rng).unwrap_or(&"x")
    }

    fn random_command(&mut self) -> String {
        self.command_count += 1;
        let key = self.random_key();
        match self.rng.below(5) {
            0 => format!("get {key}"),
            1 => format!("incr {key}"),
            2 => format!("del {key}"),
            3 => format!("cas {key} {} {}", self.command_count.saturating_sub(1), self.command_count),
            _ => format!("set {key} {}", self.command_count),
        }
    }

    /// Returns a random timing or network setting with a valid random value.
    fn random_dial(&mut self) -> DialValue {
        let rng = &mut self.rng;
        let timeouts = [Span::millis(150, 300), Span::millis(30, 60), Span::millis(500, 1000)];
        match rng.below(6) {
            0 => DialValue::ElectionTimeout(*pick(&timeouts, rng).unwrap_or(&Span::millis(150, 300))),
            1 => DialValue::Heartbeat(Micros::from_millis(10 + rng.below(100))),
            2 => DialValue::Latency(random_span(rng, 40)),
            3 => DialValue::Disk(random_span(rng, 20)),
            4 => DialValue::Loss(random_loss_ppm(rng)),
            _ => DialValue::Duplication(random_duplication_ppm(rng)),
        }
    }

    /// Picks a random server in the leader role, which may be a stale leader. Returns `None` if there is
    /// none.
    fn pick_leader(&mut self, world: &World) -> Option<ServerId> {
        self.pick_server(world, |server| {
            server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)))
        })
    }

    /// Picks the server at which to inject a fault. Prefers a leader half of the time, because faults on
    /// leaders have more effect.
    fn pick_target(&mut self, world: &World) -> Option<ServerId> {
        let leader = if self.rng.below(2) == 0 { self.pick_leader(world) } else { None };
        leader.or_else(|| self.pick_server(world, |_| true))
    }

    fn pick_server(&mut self, world: &World, filter: impl Fn(&Server) -> bool) -> Option<ServerId> {
        let servers: Vec<ServerId> =
            world.servers().filter(|server| filter(server)).map(Server::id).collect();
        pick(&servers, &mut self.rng).copied()
    }
}

/// Advances `world` to the virtual time `until` without injecting faults, and calls `watch` after each event.
pub fn run_until(world: &mut World, until: Micros, mut watch: impl FnMut(&World)) {
    while world.next_event_at().is_some_and(|at| at <= until) {
        world.step();
        watch(world);
    }
    world.advance_to(until);
}

fn pick<'a, T>(from: &'a [T], rng: &mut Generator) -> Option<&'a T> {
    // The result is below the length, so the cast is lossless.
    from.get(rng.below(from.len() as u64) as usize)
}

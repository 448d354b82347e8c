//! Seeded generation of the faults, elections and client commands in a searched run.

use super::breach::Breach;
use super::shrink_candidate::{Trial, stays_without_leader};
use raftglass_raft::{Role, ServerId, ServerSet};
use raftglass_sim::chaos::{self, Chaos, Fault};
use raftglass_sim::{Action, Generator, Micros, Server, Setup, Span, World};

/// Virtual time for which faults are injected: long enough for a few elections.
const RUN_DURATION: Micros = Micros::from_millis(1000);

/// The faults to choose from. They are easy to follow on the page, and Raft tolerates all of them.
const FAULTS: [Fault; 12] = [
    Fault::Timeout,
    Fault::Crash,
    Fault::Reload,
    Fault::ReloadAll,
    Fault::Drop,
    Fault::Disconnect,
    Fault::Cut,
    Fault::Partition,
    Fault::SlowLink,
    Fault::Duplicate,
    Fault::Hold,
    Fault::Pause,
];

/// Runs the random faults that the setup's seed generates. If the run fails, returns the failure and the
/// setup and actions that reproduce it.
pub(super) fn run(setup: Setup) -> Option<(Breach, Trial)> {
    let mut injector = FaultInjector::from_seed(setup.seed);
    let mut world = World::new(injector.randomize_setup(setup)).ok()?;
    while world.now() < RUN_DURATION {
        let next = world.now().plus(injector.rng.within(injector.interval));
        chaos::run_until(&mut world, next.min(RUN_DURATION), |_| {});
        for action in injector.actions(&world) {
            // Rejected actions are skipped.
            let _ = world.act(action);
        }
        if let Some(breach) = Breach::of(&world) {
            return Some((breach, Trial::from_world(&world)));
        }
    }
    let trial = Trial::from_world(&world);
    stays_without_leader(&mut world).then_some((Breach::NoLeader, trial))
}

/// Generates the actions of one run: mainly elections, because most failures occur when the leader changes,
/// and one or two kinds of fault. More kinds at once find no more failures and make runs harder to read.
struct FaultInjector {
    rng: Generator,
    interval: Span,
    faults: Chaos,
    /// Odds of forcing an election as the next action: 1 in this number. Zero disables all actions.
    election_odds: u64,
    /// Whether the only fault is disconnecting leaders with unreplicated commands until they are made to
    /// campaign again.
    isolates_leaders: bool,
    /// Whether the only fault is cutting all links to a leader, while its outgoing links keep working.
    cuts_leader_inbound: bool,
    /// Whether the leader's incoming links have already been cut.
    inbound_is_cut: bool,
    commands: u64,
}

impl FaultInjector {
    fn from_seed(seed: u64) -> FaultInjector {
        let mut rng = Generator::new(seed, b"search", 0);
        let kinds = 1 + rng.below(2);
        let faults: Vec<Fault> = (0..kinds).filter_map(|_| choose(&FAULTS, &mut rng)).collect();
        let interval = Span::millis(0, choose(&[20, 60, 200], &mut rng).unwrap_or(60));
        let faults = Chaos::with(seed, &faults, ServerSet::EMPTY).without_clients(interval);
        let election_odds = choose(&[0, 2, 2, 2, 4, 4, 4, 4], &mut rng).unwrap_or(2);
        let cuts_leader_inbound = rng.below(8) == 0;
        let isolates_leaders = !cuts_leader_inbound && rng.below(4) == 0;
        FaultInjector {
            rng,
            interval,
            faults,
            election_odds,
            isolates_leaders,
            cuts_leader_inbound,
            inbound_is_cut: false,
            commands: 0,
        }
    }

    /// Randomizes the timing and options of `setup`.
    ///
    /// Runs that look for a missing leader keep their timing. In half of the others, election timers never
    /// fire on their own and latency is constant, so removing an action does not disturb the rest and the run
    /// shrinks well. In the other half, messages are reordered and duplicated. Independently, half have slow
    /// disks, and at least half have no no-op after an election.
    fn randomize_setup(&mut self, mut setup: Setup) -> Setup {
        if self.cuts_leader_inbound || self.election_odds == 0 {
            return setup;
        }
        if self.rng.below(2) == 0 {
            setup.dials.election_timeout = Span::always(Setup::MAX_DURATION);
            setup.dials.latency = Span::always(Micros::from_millis(10));
            setup.dials.disk = Span::always(Micros::from_millis(2));
        } else {
            setup.dials.latency = Span::millis(1, 60);
            setup.dials.duplicate_ppm = 200_000;
        }
        if self.rng.below(2) == 0 {
            setup.dials.disk = Span::always(Micros::from_millis(40));
        }
        // A no-op in the leader's own term hides how it treats entries of older terms.
        setup.options.noop_on_election &= !self.isolates_leaders && self.rng.below(2) == 0;
        setup
    }

    /// Returns the next actions, which are all applied at the same virtual time.
    fn actions(&mut self, world: &World) -> Vec<Action> {
        if self.election_odds == 0 {
            return Vec::new();
        }
        let servers: Vec<ServerId> = world.members().iter().collect();
        let server = choose(&servers, &mut self.rng);
        if self.isolates_leaders {
            return self.isolate_or_elect(world, server);
        }
        if self.rng.below(5) == 0 {
            return self.propose(world).into_iter().collect();
        }
        if self.rng.below(self.election_odds) == 0 {
            return server.map(|server| Action::Timeout { server }).into_iter().collect();
        }
        if !self.cuts_leader_inbound {
            return self.faults.action(world).into_iter().collect();
        }
        let Some(to) = self.random_leader(world).filter(|_| !self.inbound_is_cut) else { return Vec::new() };
        self.inbound_is_cut = true;
        let others = servers.into_iter().filter(|from| *from != to);
        others.map(|from| Action::Cut { from, to }).collect()
    }

    /// Either disconnects a leader and proposes a command to it, or reconnects `server` and fires its timer.
    fn isolate_or_elect(&mut self, world: &World, server: Option<ServerId>) -> Vec<Action> {
        if self.rng.below(3) == 0 {
            let leader = self.random_leader(world);
            let cut = leader.map(|server| Action::Disconnect { server });
            return cut.into_iter().chain(self.propose_to(leader)).collect();
        }
        let connect = server.filter(|server| world.disconnected().contains(*server));
        let connect = connect.map(|server| Action::Connect { server });
        connect.into_iter().chain(server.map(|server| Action::Timeout { server })).collect()
    }

    /// Returns a proposal to a random server that is in the leader role, if there is one.
    fn propose(&mut self, world: &World) -> Option<Action> {
        let leader = self.random_leader(world);
        self.propose_to(leader)
    }

    fn propose_to(&mut self, leader: Option<ServerId>) -> Option<Action> {
        let server = leader?;
        self.commands += 1;
        Some(Action::Propose { server, command: format!("set x {}", self.commands) })
    }

    fn random_leader(&mut self, world: &World) -> Option<ServerId> {
        let is_leader =
            |server: &&Server| server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
        let leaders: Vec<ServerId> = world.servers().filter(is_leader).map(Server::id).collect();
        choose(&leaders, &mut self.rng)
    }
}

fn choose<T: Copy>(items: &[T], rng: &mut Generator) -> Option<T> {
    // The index is below the length, so it fits in a `usize`.
    items.get(rng.below(items.len() as u64) as usize).copied()
}

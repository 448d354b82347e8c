//! What a seed chooses: which faults its run meets, how often, and when clients ask for something.

use super::breach::Breach;
use super::trial::{Trial, stays_without_leader};
use raftglass_raft::{Role, ServerId, ServerSet};
use raftglass_sim::chaos::{self, Chaos, Fault};
use raftglass_sim::{Action, Generator, Micros, Server, Setup, Span, World};

/// How long a run goes on, in virtual time: a few elections.
const LENGTH: Micros = Micros::from_millis(1000);

/// The faults that are easy to follow on the page. Raft promises to survive all of them.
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

/// Runs what the setup's seed chooses; what it breaks, and all that was done until then.
pub(super) fn run(setup: Setup) -> Option<(Breach, Trial)> {
    let mut trouble = Trouble::of(setup.seed);
    let mut world = World::new(trouble.vary(setup)).ok()?;
    while world.now() < LENGTH {
        let next = world.now().plus(trouble.chance.within(trouble.pace));
        chaos::run_until(&mut world, next.min(LENGTH), |_| {});
        for action in trouble.actions(&world) {
            // What is not possible at this moment is left out.
            let _ = world.act(action);
        }
        if let Some(breach) = Breach::of(&world) {
            return Some((breach, Trial::as_done(&world)));
        }
    }
    let done = Trial::as_done(&world);
    stays_without_leader(&mut world).then_some((Breach::NoLeader, done))
}

/// Who makes the trouble of a run: elections above all, since most goes wrong from one leader to the next, and one or
/// two kinds of faults. More of them at once break no more, and take longer to read.
struct Trouble {
    chance: Generator,
    pace: Span,
    faults: Chaos,
    /// An election begins one time in so many; never if it is 0, and nothing else happens either.
    elections: u64,
    /// Whether leaders are cut off with commands that nobody else has, until they are elected again; nothing else goes wrong.
    strands: bool,
    /// Whether a leader is going to hear nobody any more, though all hear it, and nothing else goes wrong.
    deafens: bool,
    /// Whether it does so already.
    is_deaf: bool,
    commands: u64,
}

impl Trouble {
    fn of(seed: u64) -> Trouble {
        let mut chance = Generator::new(seed, b"search", 0);
        let kinds = 1 + chance.below(2);
        let faults: Vec<Fault> = (0..kinds).filter_map(|_| one(&FAULTS, &mut chance)).collect();
        let pace = Span::millis(0, one(&[20, 60, 200], &mut chance).unwrap_or(60));
        let faults = Chaos::with(seed, &faults, ServerSet::EMPTY).without_clients(pace);
        let elections = one(&[0, 2, 2, 2, 4, 4, 4, 4], &mut chance).unwrap_or(2);
        let deafens = chance.below(8) == 0;
        let strands = !deafens && chance.below(4) == 0;
        Trouble { chance, pace, faults, elections, strands, deafens, is_deaf: false, commands: 0 }
    }

    /// Where leaders are missed, all takes as long as on the page. In half of the other runs no timer ends by itself, and
    /// each message takes equally long: what is left when some actions are left out goes on as before, so that such a run
    /// can be made short. In the other half messages overtake each other, and some come twice. As many runs have slow
    /// disks, and leaders that begin without a no-op.
    fn vary(&mut self, mut setup: Setup) -> Setup {
        if self.deafens || self.elections == 0 {
            return setup;
        }
        if self.chance.below(2) == 0 {
            setup.dials.election_timeout = Span::always(Setup::MAX_DURATION);
            setup.dials.latency = Span::always(Micros::from_millis(10));
            setup.dials.disk = Span::always(Micros::from_millis(2));
        } else {
            setup.dials.latency = Span::millis(1, 60);
            setup.dials.duplicate_ppm = 200_000;
        }
        if self.chance.below(2) == 0 {
            setup.dials.disk = Span::always(Micros::from_millis(40));
        }
        // A no-op of its own hides what a leader does with older entries.
        setup.options.noop_on_election &= !self.strands && self.chance.below(2) == 0;
        setup
    }

    /// What happens next, all at once.
    fn actions(&mut self, world: &World) -> Vec<Action> {
        if self.elections == 0 {
            return Vec::new();
        }
        let servers: Vec<ServerId> = world.members().iter().collect();
        let server = one(&servers, &mut self.chance);
        if self.strands {
            return self.strand_or_elect(world, server);
        }
        if self.chance.below(5) == 0 {
            return self.propose(world).into_iter().collect();
        }
        if self.chance.below(self.elections) == 0 {
            return server.map(|server| Action::Timeout { server }).into_iter().collect();
        }
        if !self.deafens {
            return self.faults.action(world).into_iter().collect();
        }
        let Some(to) = self.leader(world).filter(|_| !self.is_deaf) else { return Vec::new() };
        self.is_deaf = true;
        let others = servers.into_iter().filter(|from| *from != to);
        others.map(|from| Action::Cut { from, to }).collect()
    }

    /// A leader takes a command when nobody hears it any more; or a server is heard again, and wants to lead.
    fn strand_or_elect(&mut self, world: &World, server: Option<ServerId>) -> Vec<Action> {
        if self.chance.below(3) == 0 {
            let leader = self.leader(world);
            let cut = leader.map(|server| Action::Disconnect { server });
            return cut.into_iter().chain(self.propose_to(leader)).collect();
        }
        let connect = server.filter(|server| world.disconnected().contains(*server));
        let connect = connect.map(|server| Action::Connect { server });
        connect.into_iter().chain(server.map(|server| Action::Timeout { server })).collect()
    }

    /// A command for one of those that think they lead.
    fn propose(&mut self, world: &World) -> Option<Action> {
        let leader = self.leader(world);
        self.propose_to(leader)
    }

    fn propose_to(&mut self, leader: Option<ServerId>) -> Option<Action> {
        let server = leader?;
        self.commands += 1;
        Some(Action::Propose { server, command: format!("set x {}", self.commands) })
    }

    fn leader(&mut self, world: &World) -> Option<ServerId> {
        let leads =
            |server: &&Server| server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
        let leaders: Vec<ServerId> = world.servers().filter(leads).map(Server::id).collect();
        one(&leaders, &mut self.chance)
    }
}

fn one<T: Copy>(from: &[T], chance: &mut Generator) -> Option<T> {
    // Below the length, which is a usize.
    from.get(chance.below(from.len() as u64) as usize).copied()
}

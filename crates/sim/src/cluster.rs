//! A service of one's own on the simulated cluster: its tests need no processes, no ports and no real time.

use super::action::{Action, ActionError, Outcome};
use super::chaos::{Dose, Unrest, healing};
use super::client::ClientStep;
use super::happening::HappeningKind;
use super::read::ReadResult;
use super::setup::{Setup, SetupError};
use super::time::Micros;
use super::world::World;
use raftglass_node::node::{
    self, ClientId, NoAnswer, REGISTER, Replicated, RequestTag, Service as _, StateMachine,
};
use raftglass_raft::{Apply, Index, Payload, Role, ServerId};
use std::collections::BTreeMap;
use std::fmt;

/// How long a reader asks, and a client for its name.
const PATIENCE: Micros = Micros::from_millis(20_000);

/// How long one server may take.
const ATTEMPT: Micros = Micros::from_millis(1_000);

/// How long to wait while nobody leads.
const PAUSE: Micros = Micros::from_millis(20);

/// A [`StateMachine`] that is replicated by simulated servers: for tests of a service, with every fault of a [`World`].
///
/// Each server runs the commands that it commits, once, as one over TCP does, and begins again with a new state machine when it is
/// restarted. Time passes only while a client waits, or in [`pass`](Cluster::pass). The same setup and the same calls give the same run.
///
/// ```
/// # mod raftglass { pub use raftglass_node::node; pub use raftglass_sim as sim; }
/// use raftglass::node::StateMachine;
/// use raftglass::sim::{Action, Cluster, Setup};
///
/// #[derive(Default)]
/// struct Counter(u64);
///
/// impl StateMachine for Counter {
///     type Answer = u64;
///
///     fn run(&mut self, _command: &[u8]) -> u64 {
///         self.0 += 1;
///         self.0
///     }
/// }
///
/// let mut cluster = Cluster::new(Setup::new(7, 3), Counter::default)?;
/// let client = cluster.client()?;
/// assert_eq!(cluster.ask(client, "add one")?, 1);
/// let leader = cluster.leader().ok_or("nobody leads")?;
/// cluster.act(Action::Crash { server: leader })?;
/// assert_eq!(cluster.ask(client, "add one")?, 2);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
///
/// # Panics
///
/// Where the service panics, and where two servers answer the same command differently: [`StateMachine::run`] has then used something else than the
/// command and its state.
pub struct Cluster<M: StateMachine> {
    world: World,
    make: Box<dyn Fn(ServerId) -> (M, Index)>,
    /// The services of all servers, and up to which index each had applied the log before it started.
    services: BTreeMap<ServerId, (Replicated<M>, Index)>,
    /// What came of each entry on the first server that applied it.
    outcomes: Vec<(ServerId, node::Outcome<M::Answer>)>,
    /// The answer to each client's newest command that was done.
    done: BTreeMap<ClientId, (u64, M::Answer)>,
    /// What clients were told and have not been asked for.
    told: BTreeMap<ClientId, Result<M::Answer, NoAnswer>>,
    unrest: Option<Unrest>,
    /// The last happening that was looked at.
    seen: u64,
}

impl<M: StateMachine<Answer: PartialEq + fmt::Debug>> Cluster<M> {
    /// A cluster whose servers have just started. `make` makes the state machine of each, at each start.
    ///
    /// # Errors
    /// [`SetupError`] when a value of the setup is out of its bounds.
    pub fn new(setup: Setup, make: impl Fn() -> M + 'static) -> Result<Cluster<M>, SetupError> {
        Cluster::resuming(setup, move |_| (make(), Index::ZERO))
    }

    /// The same for a state machine that keeps its state itself: `make` opens that of a server, and says up to which index it had
    /// applied the log, as [`Node::resume`](node::Node::resume) is told.
    ///
    /// # Errors
    /// As [`new`](Cluster::new).
    pub fn resuming(
        setup: Setup,
        make: impl Fn(ServerId) -> (M, Index) + 'static,
    ) -> Result<Cluster<M>, SetupError> {
        let mut cluster = Cluster {
            world: World::new(setup)?,
            make: Box::new(make),
            services: BTreeMap::new(),
            outcomes: Vec::new(),
            done: BTreeMap::new(),
            told: BTreeMap::new(),
            unrest: None,
            seen: 0,
        };
        cluster.catch_up();
        Ok(cluster)
    }

    /// The simulated cluster: servers, network, disks, and what was done to them.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The server that leads in the newest term.
    #[must_use]
    pub fn leader(&self) -> Option<ServerId> {
        let rafts = self.world.servers().filter_map(|server| server.raft());
        let leaders = rafts.filter(|raft| matches!(raft.role(), Role::Leader(_)));
        leaders.max_by_key(|raft| raft.term()).map(|raft| raft.id())
    }

    /// The state machine of a server that runs.
    #[must_use]
    pub fn machine(&self, server: ServerId) -> Option<&M> {
        self.world.server(server)?.running()?;
        self.services.get(&server).map(|(service, _)| service.machine())
    }

    /// Does something to the cluster, such as a crash, a restart or a partition.
    ///
    /// # Errors
    /// [`ActionError`] when it is not possible now.
    pub fn act(&mut self, action: Action) -> Result<Outcome, ActionError> {
        let outcome = self.world.act(action);
        self.catch_up();
        outcome
    }

    /// Lets time pass.
    pub fn pass(&mut self, time: Micros) {
        self.pass_until(time, |_| false);
    }

    /// Has random faults happen from now on while time passes, only such as Raft survives. They depend on the setup's seed.
    pub fn disturb(&mut self, dose: Dose) {
        self.unrest = Some(Unrest::new(self.world.setup().seed, dose, self.world.now()));
    }

    /// Ends all faults: every server runs and reaches the others.
    pub fn heal(&mut self) {
        self.unrest = None;
        for action in healing(&self.world) {
            // Only a server whose disk cannot be read refuses.
            let _ = self.act(action);
        }
    }

    /// A new client.
    ///
    /// # Errors
    /// [`NoAnswer::NotDone`] if the cluster commits nothing.
    pub fn client(&mut self) -> Result<ClientId, NoAnswer> {
        let until = self.world.now().plus(PATIENCE);
        while self.world.now() < until {
            let command = String::from_utf8_lossy(REGISTER).into_owned();
            let registers = self.leader().map(|server| self.act(Action::Propose { server, command }));
            let Some(Ok(Outcome::Proposed { entry, .. })) = registers else {
                self.pass(PAUSE);
                continue;
            };
            self.pass_until(ATTEMPT, |world| world.committed(entry).is_some());
            if self.world.committed(entry).is_some() {
                return Ok(ClientId(entry.index.0));
            }
        }
        Err(NoAnswer::NotDone(None))
    }

    /// Asks for a command, as often as it takes, and waits for the answer.
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn ask(&mut self, client: ClientId, command: &str) -> Result<M::Answer, NoAnswer> {
        self.send(client, command)?;
        self.answer(client)
    }

    /// The first half of [`ask`](Cluster::ask), for what happens while a command is under way.
    ///
    /// # Errors
    /// [`NoAnswer::Refused`] by [`StateMachine::check`], or if the client still waits for an answer.
    pub fn send(&mut self, client: ClientId, command: &str) -> Result<(), NoAnswer> {
        M::check(command.as_bytes()).map_err(NoAnswer::Refused)?;
        self.told.remove(&client);
        let asked = self.act(Action::Ask { client, command: command.into() });
        asked.map(drop).map_err(|error| NoAnswer::Refused(error.to_string()))
    }

    /// The other half: waits for the answer.
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn answer(&mut self, client: ClientId) -> Result<M::Answer, NoAnswer> {
        let waits = |world: &World| world.clients().iter().any(|it| it.id() == client && it.call().is_some());
        while waits(&self.world) {
            self.pass_until(ATTEMPT, |world| !waits(world));
        }
        self.told.remove(&client).unwrap_or_else(|| Err(NoAnswer::Refused("no request is pending".into())))
    }

    /// Asks a question, which changes nothing. The answer has all that was acknowledged before.
    ///
    /// # Errors
    /// [`NoAnswer`].
    pub fn read(&mut self, question: &str) -> Result<M::Answer, NoAnswer> {
        let until = self.world.now().plus(PATIENCE);
        while self.world.now() < until {
            let leader = self.leader();
            let reads = leader.map(|server| self.act(Action::Read { server, key: question.into() }));
            let (Some(server), Some(Ok(Outcome::Reading { read }))) = (leader, reads) else {
                self.pass(PAUSE);
                continue;
            };
            let result = |world: &World| Some(world.reads().iter().find(|it| it.id == read)?.result.clone());
            self.pass_until(ATTEMPT, |world| result(world) != Some(ReadResult::Pending));
            if let (Some(ReadResult::Answered { .. }), Some(machine)) =
                (result(&self.world), self.machine(server))
            {
                let answer = machine.read(question.as_bytes());
                return answer.ok_or_else(|| NoAnswer::Refused("this service answers no questions".into()));
            }
        }
        Err(NoAnswer::NotDone(None))
    }

    /// Lets time pass until something is so, and at most this long.
    fn pass_until(&mut self, most: Micros, is_over: impl Fn(&World) -> bool) {
        let until = self.world.now().plus(most);
        while self.world.now() < until && !is_over(&self.world) {
            let due = self.unrest.as_ref().map_or(until, |unrest| unrest.due().min(until));
            if self.world.next_event_at().is_some_and(|at| at <= due) {
                self.world.step();
            } else {
                self.world.advance_to(due);
                let fault = self.unrest.as_mut().filter(|unrest| unrest.due() <= due);
                if let Some(action) = fault.and_then(|unrest| unrest.action(&self.world)) {
                    // It may turn out to be impossible.
                    let _ = self.world.act(action);
                }
            }
            self.catch_up();
        }
    }

    /// Does on the services what has happened on the servers: to be called after each event and action.
    fn catch_up(&mut self) {
        let happenings: Vec<HappeningKind> =
            self.world.since(self.seen).map(|happening| happening.what.clone()).collect();
        self.seen = self.world.happened();
        for what in happenings {
            match what {
                HappeningKind::Started { server, .. } => {
                    let (machine, applied) = (self.make)(server);
                    self.services.insert(server, (Replicated::new(machine), applied));
                }
                HappeningKind::Applied { server, apply, .. } => self.apply(server, &apply),
                HappeningKind::Client { tag, step: ClientStep::Answered { .. } } => {
                    let done = self.done.get(&tag.client).filter(|(serial, _)| *serial == tag.serial);
                    let unknown = || NoAnswer::Refused(format!("unknown client {}", tag.client));
                    self.told.insert(tag.client, done.map(|(_, answer)| answer.clone()).ok_or_else(unknown));
                }
                HappeningKind::Client { tag, step: ClientStep::GaveUp { .. } } => {
                    self.told.insert(tag.client, Err(NoAnswer::Maybe));
                }
                _ => {}
            }
        }
    }

    fn apply(&mut self, server: ServerId, apply: &Apply) {
        let Some((service, applied)) = self.services.get_mut(&server) else { return };
        if apply.index <= *applied {
            return service.recall(apply);
        }
        let outcome = service.apply(apply);
        let place = usize::try_from(apply.index.0).unwrap_or(usize::MAX) - 1;
        if let Some((first, expected)) = self.outcomes.get(place) {
            // An answer from before a restart may not be known any more.
            let is_stale = |outcome: &node::Outcome<_>| matches!(outcome, node::Outcome::Stale(_));
            assert!(
                outcome == *expected || is_stale(&outcome) || is_stale(expected),
                "{server} applied entry {} with result {outcome:?}, {first} with {expected:?}: `run` must depend only on the command and the state",
                apply.index
            );
            return;
        }
        self.outcomes.push((server, outcome.clone()));
        if let (Payload::Command(command), node::Outcome::Done(answer)) = (&apply.entry.payload, outcome)
            && let Some((RequestTag { client, serial }, _)) = RequestTag::split(command)
        {
            self.done.insert(client, (serial, answer));
        }
    }
}

impl<M: StateMachine> fmt::Debug for Cluster<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (setup, now) = (self.world.setup(), self.world.now());
        f.debug_struct("Cluster").field("setup", setup).field("now", &now).finish_non_exhaustive()
    }
}

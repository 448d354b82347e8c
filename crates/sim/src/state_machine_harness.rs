//! Test harness that runs a user's state machine on the simulated cluster, without processes, ports or real
//! time.

use super::action::{Action, ActionError, Outcome};
use super::chaos::{Dose, FaultInjector, healing_actions};
use super::client::ClientStep;
use super::notification::NotificationKind;
use super::read::ReadResult;
use super::setup::{Setup, SetupError};
use super::time::Micros;
use super::world::World;
use raftglass_node::node::{
    self, ClientId, NoAnswer, REGISTER, Replicated, RequestTag, Service as _, StateMachine,
};
use raftglass_raft::{Apply, Index, Payload, ServerId};
use std::collections::BTreeMap;
use std::fmt;

/// Total time allowed for a read or for the registration of a client.
const TOTAL_TIMEOUT: Micros = Micros::from_millis(20_000);

/// Time allowed for one attempt on one server.
const ATTEMPT_TIMEOUT: Micros = Micros::from_millis(1_000);

/// Delay before retrying when no leader accepts a request.
const RETRY_DELAY: Micros = Micros::from_millis(20);

/// A [`StateMachine`] replicated on simulated servers, for testing a service under all faults of a [`World`].
///
/// As with the TCP host, each server executes each committed command once, and starts with a new state
/// machine after a restart. Virtual time advances only in calls that wait for a reply, and in
/// [`pass`](Cluster::pass). The same setup and the same calls produce the same run.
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
/// let leader = cluster.leader().ok_or("no leader")?;
/// cluster.act(Action::Crash { server: leader })?;
/// assert_eq!(cluster.ask(client, "add one")?, 2);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
///
/// # Panics
///
/// Panics if the state machine panics, or if two servers return different results for the same command, which
/// means that [`StateMachine::run`] is not deterministic.
pub struct Cluster<M: StateMachine> {
    world: World,
    factory: Box<dyn Fn(ServerId) -> (M, Index)>,
    /// Each server's state machine, and the index that it had already applied when it started.
    services: BTreeMap<ServerId, (Replicated<M>, Index)>,
    /// For each log index from 1, the first server that applied the entry and the result that it got.
    outcomes: Vec<(ServerId, node::Outcome<M::Answer>)>,
    /// Serial number and result of each client's latest executed command.
    latest_results: BTreeMap<ClientId, (u64, M::Answer)>,
    /// Replies that clients have received and that `Cluster::answer` has not returned yet.
    replies: BTreeMap<ClientId, Result<M::Answer, NoAnswer>>,
    injector: Option<FaultInjector>,
    /// Sequence number of the last simulator notification that was processed.
    last_notification: u64,
}

impl<M: StateMachine<Answer: PartialEq + fmt::Debug>> Cluster<M> {
    /// Creates a cluster whose servers have just started. `make` creates a server's state machine each time
    /// the server starts.
    ///
    /// # Errors
    /// Returns [`SetupError`] if a value in `setup` is out of range.
    pub fn new(setup: Setup, make: impl Fn() -> M + 'static) -> Result<Cluster<M>, SetupError> {
        Cluster::resuming(setup, move |_| (make(), Index::ZERO))
    }

    /// Creates a cluster for a state machine that persists its own state. Each time a server starts, `make`
    /// opens its state machine and returns it with the last applied index, as for
    /// [`Node::resume`](node::Node::resume).
    ///
    /// # Errors
    /// Returns [`SetupError`] if a value in `setup` is out of range.
    pub fn resuming(
        setup: Setup,
        make: impl Fn(ServerId) -> (M, Index) + 'static,
    ) -> Result<Cluster<M>, SetupError> {
        let mut cluster = Cluster {
            world: World::new(setup)?,
            factory: Box::new(make),
            services: BTreeMap::new(),
            outcomes: Vec::new(),
            latest_results: BTreeMap::new(),
            replies: BTreeMap::new(),
            injector: None,
            last_notification: 0,
        };
        cluster.process_notifications();
        Ok(cluster)
    }

    /// Returns the underlying simulated cluster: servers, network, disks and the actions applied so far.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the running leader with the highest term, if any.
    #[must_use]
    pub fn leader(&self) -> Option<ServerId> {
        crate::facts::newest_leader(&self.world).map(|(leader, _)| leader)
    }

    /// Returns the state machine of `server`, or `None` if the server is stopped or unknown.
    #[must_use]
    pub fn machine(&self, server: ServerId) -> Option<&M> {
        self.world.server(server)?.running()?;
        self.services.get(&server).map(|(service, _)| service.machine())
    }

    /// Applies an action, such as a crash, a restart or a partition.
    ///
    /// # Errors
    /// Returns [`ActionError`] if the action is not possible in the current state.
    pub fn act(&mut self, action: Action) -> Result<Outcome, ActionError> {
        let outcome = self.world.act(action);
        self.process_notifications();
        outcome
    }

    /// Advances virtual time by `time`.
    pub fn pass(&mut self, time: Micros) {
        self.pass_until(time, |_| false);
    }

    /// Starts injecting random faults that Raft tolerates at the intensity `dose`, until
    /// [`heal`](Cluster::heal) is called. The faults are derived from the setup's seed.
    pub fn disturb(&mut self, dose: Dose) {
        self.injector = Some(FaultInjector::new(self.world.setup().seed, dose, self.world.now()));
    }

    /// Stops injecting faults and repairs the existing ones, so that all servers run and are connected.
    pub fn heal(&mut self) {
        self.injector = None;
        for action in healing_actions(&self.world) {
            // Errors are ignored: healing is best effort.
            let _ = self.act(action);
        }
    }

    /// Registers a new client through the log, and returns its ID.
    ///
    /// # Errors
    /// Returns [`NoAnswer::NotDone`] if the registration is not committed within 20 virtual seconds.
    pub fn client(&mut self) -> Result<ClientId, NoAnswer> {
        let until = self.world.now().plus(TOTAL_TIMEOUT);
        while self.world.now() < until {
            let command = String::from_utf8_lossy(REGISTER).into_owned();
            let proposal = self.leader().map(|server| self.act(Action::Propose { server, command }));
            let Some(Ok(Outcome::Proposed { entry, .. })) = proposal else {
                self.pass(RETRY_DELAY);
                continue;
            };
            self.pass_until(ATTEMPT_TIMEOUT, |world| world.committed(entry).is_some());
            if self.world.committed(entry).is_some() {
                return Ok(ClientId(entry.index.0));
            }
        }
        Err(NoAnswer::NotDone(None))
    }

    /// Sends a command with retries, and advances virtual time until the reply arrives.
    ///
    /// # Errors
    /// Returns the errors of [`send`](Cluster::send) and [`answer`](Cluster::answer).
    pub fn ask(&mut self, client: ClientId, command: &str) -> Result<M::Answer, NoAnswer> {
        self.send(client, command)?;
        self.answer(client)
    }

    /// Sends a command without waiting for the reply, so that a test can inject faults while it is in
    /// progress. [`answer`](Cluster::answer) returns the reply.
    ///
    /// # Errors
    /// Returns [`NoAnswer::Refused`] if [`StateMachine::check`] rejects the command, the command is too long,
    /// or the client has a command outstanding.
    pub fn send(&mut self, client: ClientId, command: &str) -> Result<(), NoAnswer> {
        M::check(command.as_bytes()).map_err(NoAnswer::Refused)?;
        self.replies.remove(&client);
        let sent = self.act(Action::Ask { client, command: command.into() });
        sent.map(drop).map_err(|error| NoAnswer::Refused(error.to_string()))
    }

    /// Advances virtual time until the command passed to [`send`](Cluster::send) completes, and returns its
    /// reply.
    ///
    /// # Errors
    /// Returns [`NoAnswer::Maybe`] if the client gave up, or [`NoAnswer::Refused`] if it is not registered or
    /// has sent no command.
    pub fn answer(&mut self, client: ClientId) -> Result<M::Answer, NoAnswer> {
        let is_waiting = |world: &World| {
            world.clients().iter().any(|other| other.id() == client && other.call().is_some())
        };
        while is_waiting(&self.world) {
            self.pass_until(ATTEMPT_TIMEOUT, |world| !is_waiting(world));
        }
        self.replies.remove(&client).unwrap_or_else(|| Err(NoAnswer::Refused("no request is pending".into())))
    }

    /// Runs a linearizable read-only query on the leader. The result reflects all previously acknowledged
    /// commands.
    ///
    /// # Errors
    /// Returns [`NoAnswer::NotDone`] if no leader serves the read within 20 virtual seconds, or
    /// [`NoAnswer::Refused`] if [`StateMachine::read`] returns `None`.
    pub fn read(&mut self, question: &str) -> Result<M::Answer, NoAnswer> {
        let until = self.world.now().plus(TOTAL_TIMEOUT);
        while self.world.now() < until {
            let leader = self.leader();
            let outcome = leader.map(|server| self.act(Action::Read { server, key: question.into() }));
            let (Some(server), Some(Ok(Outcome::Reading { read }))) = (leader, outcome) else {
                self.pass(RETRY_DELAY);
                continue;
            };
            let result =
                |world: &World| Some(world.reads().iter().find(|other| other.id == read)?.result.clone());
            self.pass_until(ATTEMPT_TIMEOUT, |world| result(world) != Some(ReadResult::Pending));
            if let (Some(ReadResult::Answered { .. }), Some(machine)) =
                (result(&self.world), self.machine(server))
            {
                let answer = machine.read(question.as_bytes());
                return answer.ok_or_else(|| NoAnswer::Refused("this service answers no questions".into()));
            }
        }
        Err(NoAnswer::NotDone(None))
    }

    /// Advances virtual time until `is_done` returns `true` or `timeout` has elapsed.
    fn pass_until(&mut self, timeout: Micros, is_done: impl Fn(&World) -> bool) {
        let until = self.world.now().plus(timeout);
        while self.world.now() < until && !is_done(&self.world) {
            let due = self.injector.as_ref().map_or(until, |injector| injector.due().min(until));
            if self.world.next_event_at().is_some_and(|at| at <= due) {
                self.world.step();
            } else {
                self.world.advance_to(due);
                let fault = self.injector.as_mut().filter(|injector| injector.due() <= due);
                if let Some(action) = fault.and_then(|injector| injector.action(&self.world)) {
                    // A random fault may be rejected.
                    let _ = self.world.act(action);
                }
            }
            self.process_notifications();
        }
    }

    /// Forwards the simulator's new notifications (starts, applied entries, replies) to the state machines
    /// and clients. Must be called after each event and action.
    fn process_notifications(&mut self) {
        let notifications: Vec<NotificationKind> =
            self.world.since(self.last_notification).map(|notification| notification.what.clone()).collect();
        self.last_notification = self.world.notification_count();
        for kind in notifications {
            match kind {
                NotificationKind::Started { server, .. } => {
                    let (machine, applied) = (self.factory)(server);
                    self.services.insert(server, (Replicated::new(machine), applied));
                }
                NotificationKind::Applied { server, apply, .. } => self.apply(server, &apply),
                NotificationKind::Client { tag, step: ClientStep::Answered { .. } } => {
                    let latest =
                        self.latest_results.get(&tag.client).filter(|(serial, _)| *serial == tag.serial);
                    let unknown = || NoAnswer::Refused(format!("unknown client {}", tag.client));
                    self.replies
                        .insert(tag.client, latest.map(|(_, answer)| answer.clone()).ok_or_else(unknown));
                }
                NotificationKind::Client { tag, step: ClientStep::GaveUp { .. } } => {
                    self.replies.insert(tag.client, Err(NoAnswer::Maybe));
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
        let position = usize::try_from(apply.index.0).unwrap_or(usize::MAX) - 1;
        if let Some((first, expected)) = self.outcomes.get(position) {
            // A reply from before a restart may no longer be cached.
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
            self.latest_results.insert(client, (serial, answer));
        }
    }
}

impl<M: StateMachine> fmt::Debug for Cluster<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (setup, now) = (self.world.setup(), self.world.now());
        f.debug_struct("Cluster").field("setup", setup).field("now", &now).finish_non_exhaustive()
    }
}
